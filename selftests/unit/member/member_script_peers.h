/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the other nodes and the arbiter of member_script.h can do. */
#ifndef MEMBER_SCRIPT_PEERS_H
#define MEMBER_SCRIPT_PEERS_H

#include "member_script.h"

/* The arguments after @sender are designated initializers of struct member_message. */
#define receive(what, sender, ...) \
	deliver(&(struct member_message){ .type = MEMBER_MESSAGE_##what, .from = sender, \
					  __VA_ARGS__ })

/* The arguments after @node are designated initializers of struct member_event. */
#define heartbeat(node, ...) \
	tell(PEER_HEARD, .peer.id = node, .peer.incarnation = 100 + (node), __VA_ARGS__)

static inline void deliver(struct member_message *message)
{
	message->cluster = CLUSTER;
	message->epoch = epoch_now();
	if (message->from && !message->incarnation)
		message->incarnation = 100 + message->from;
	assert_int_equal(member_message_check(message, CLUSTER), 0);
	/* The grace would hide the shorter waits of the other rules. */
	if (!s.grace)
		s.member->grace.since_ns = 0;
	tell(MESSAGE, .message = message);
}

/* @epoch: of the view that these nodes have installed */
static inline void hear(const char *nodes, u64 epoch)
{
	for_each_node(id, nodes)
		if (id != s.config.node_id)
			heartbeat(id, .peer.installed_epoch = epoch);
}

/* The kernel reports a silence after half of the timeout. */
static inline void lose(const char *nodes)
{
	for_each_node(id, nodes)
		tell(PEER_SILENT, .peer.id = id, .peer.age_ns = s.config.timeout_ns / 2);
}

static inline struct member_heard heard_by(u16 node)
{
	struct member_heard heard = { 0 };

	for_each_node(id, s.hears[node] ?: "")
		if (id != node)
			heard.peer[heard.count++] = (struct core_member){ .id = id,
									  .incarnation = 100 + id };
	return heard;
}

/* Each of @nodes reports that it hears @heard. */
static inline void report(const char *nodes, const char *heard)
{
	for_each_node(id, nodes) {
		s.hears[id] = heard;
		if (id != s.config.node_id)
			receive(HEARD, id, .heard = heard_by(id));
	}
}

static inline struct member_commit commit_of(u64 epoch, const char *members, u16 coordinator)
{
	return (struct member_commit){ .ballot = { 20, coordinator },
				       .view = view_of(epoch, members, coordinator) };
}

static inline void hold(const char *nodes, u64 sequence, u64 committed)
{
	for_each_node(id, nodes)
		if (id != s.config.node_id)
			receive(HELD, id, .held = { epoch_now(), sequence, committed });
}

/* The node is a member of this view, which has been quiet for a second. */
static inline void become_member(const char *members, u16 coordinator)
{
	u16 other = (members[0] & 15) == s.config.node_id ? members[1] & 15 : members[0] & 15;

	start(MEMBER_START_JOIN, NULL);
	hear(members, EPOCH);
	receive(COMMIT, other, .commit = commit_of(EPOCH, members, coordinator));
	assert_string_equal(members_of(member_view(s.member)), members);
	report(members, members);
	hold(members, 0, 0);
	pass(1000);
	forget();
}

/* @proposer begins a ballot for the next epoch. */
static inline void prepare(u16 proposer, u64 counter)
{
	receive(PREPARE, proposer, .prepare = {
		{ counter, proposer }, epoch_now() + 1,
		{ .ballot = { 20, proposer }, .view = *member_view(s.member) } });
}

static inline void propose(u16 proposer, u64 counter, const char *members)
{
	receive(ACCEPT, proposer, .accept = {
		.ballot = { counter, proposer },
		.view = view_of(epoch_now() + 1, members, proposer) });
}

/* The answer of @node to the last PREPARE, for the test to complete and deliver. */
static inline struct member_message *promise_of(u16 node)
{
	static struct member_message message;

	message = (struct member_message){ .type = MEMBER_MESSAGE_PROMISE, .from = node };
	message.promise.ballot = last_sent(PREPARE)->prepare.ballot;
	message.promise.epoch = last_sent(PREPARE)->prepare.epoch;
	message.promise.state = s.state;
	message.promise.heard = heard_by(node);
	return &message;
}

static inline void promise(const char *nodes)
{
	for_each_node(id, nodes)
		deliver(promise_of(id));
}

/* The same for the last ACCEPT. */
static inline struct member_message *acceptance_of(u16 node)
{
	static struct member_message message;

	message = (struct member_message){ .type = MEMBER_MESSAGE_ACCEPTED, .from = node };
	message.accepted.ballot = last_sent(ACCEPT)->accept.ballot;
	message.accepted.epoch = last_sent(ACCEPT)->accept.view.epoch;
	message.accepted.hash = last_sent(ACCEPT)->accept.view.hash;
	return &message;
}

static inline void accept_value(const char *nodes)
{
	for_each_node(id, nodes)
		deliver(acceptance_of(id));
}

#define assert_proposed(members) \
	assert_string_equal(members_of(&last_sent(ACCEPT)->accept.view), members)

/* The real arbiter answers the last request of this type. */
#define arbiter_answers(arbiter, type)	arbiter_answers_to(arbiter, last_sent(ARBITER_##type))

static inline void arbiter_answers_to(struct arbiter_state *arbiter,
				      const struct member_message *request)
{
	struct member_message answer;
	bool sync;

	assert_int_equal(arbiter_step(arbiter, request, &answer, &sync), 0);
	tell(MESSAGE, .message = &answer);
}

static inline void arbiter_connect(struct arbiter_state *arbiter, u64 identity)
{
	assert_int_equal(arbiter_init(arbiter, CLUSTER, identity), 0);
	tell(ARBITER_UP);
	assert_sent(ARBITER_QUERY, "0");
	arbiter_answers(arbiter, QUERY);
}

/* The node is the coordinator, and orders a record. */
static inline void update(u32 key, u8 value)
{
	tell(UPDATE, .epoch = epoch_now(), .update = {
		.sequence = member_view(s.member)->state, .key = key,
		.length = 1, .value = { value } });
}

/* @node sends the committed records from @after + 1 to @through; each key is its sequence. */
static inline void send_records(u16 node, u64 after, u64 through)
{
	struct member_message message = { .type = MEMBER_MESSAGE_RECORDS, .from = node,
					  .records = { EPOCH, after, through, through } };

	while (after++ < through)
		message.records.record[message.records.count++] =
			(struct member_record){ .sequence = after, .key = after, .length = 1 };
	deliver(&message);
}

#endif
