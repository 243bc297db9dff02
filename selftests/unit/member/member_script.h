/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One node with the real library.  The test plays the other nodes and the arbiter, and so sees
 * each message, each line of the log and their times.  In a whole cluster a wrong one often goes
 * unnoticed, because a repetition or another node makes up for it.
 *
 * Sets of nodes are strings such as "134", in which 0 is the arbiter or nobody.  Node n has the
 * incarnation 100 + n.  The kernel and the disk answer at once, unless the test says otherwise.
 */
#ifndef MEMBER_SCRIPT_H
#define MEMBER_SCRIPT_H

#include "member_sample.h"

#define MS		CORE_NS_PER_MS
#define SCRIPT_NODES	6
#define SCRIPT_TYPES	64
#define SCRIPT_TEXT	2048
#define EPOCH		7	/* of the view that become_member() installs */
#define IDENTITY	5	/* of the arbiter */

/* What the node has done since the same question was last asked, or since forget(). */
#define assert_sent(type, to) \
	assert_string_equal(script_take(s.did.sent[MEMBER_MESSAGE_##type]), to)
#define assert_logged(reason, nodes) \
	assert_string_equal(script_take(s.did.logged[MEMBER_REASON_##reason]), nodes)
#define assert_acted(type, times) \
	assert_int_equal(strlen(script_take(s.did.acted[MEMBER_ACTION_##type])), times)
#define last_sent(type)		(&s.message[MEMBER_MESSAGE_##type])
#define last_logged(reason)	(&s.report[MEMBER_REASON_##reason].report)
#define last_action(type)	(&s.action[MEMBER_ACTION_##type])

#define for_each_node(id, nodes) \
	for (u16 at_##id = 0, id; (id = (nodes)[at_##id] & 15) || (nodes)[at_##id]; at_##id++)

static struct script {
	struct member *member;
	struct member_config config;
	u64 now_ns, timer_ns;
	u64 arbiter, state;			/* of the views that view_of() makes */
	bool grace;				/* the test includes the wait of rule 29 */
	const char *hears[SCRIPT_NODES + 1];	/* by each node's reports */
	int error[SCRIPT_TYPES];		/* the kernel's answer to an action */
	struct core_ages ages;			/* its answer to KERNEL_ACCEPT */
	bool disk_slow;				/* the test calls disk_done() */
	struct {
		char sent[SCRIPT_TYPES][SCRIPT_TEXT];
		char logged[SCRIPT_TYPES][SCRIPT_TEXT];
		char acted[SCRIPT_TYPES][SCRIPT_TEXT];
	} did;
	struct member_message message[MEMBER_MESSAGE_TYPES];
	struct member_action report[MEMBER_REASON_COUNT], action[SCRIPT_TYPES];
} s;

static inline const char *script_take(char *text)
{
	static char taken[SCRIPT_TEXT];

	memcpy(taken, text, SCRIPT_TEXT);
	text[0] = '\0';
	return taken;
}

static inline void script_note(char *text, u16 id)
{
	size_t length = strlen(text);

	if (length + 1 == SCRIPT_TEXT)
		return;
	text[length] = '0' + id;
	text[length + 1] = '\0';
}

static inline void forget(void)
{
	for (int i = 0; i < SCRIPT_TYPES; i++)
		s.did.sent[i][0] = s.did.logged[i][0] = s.did.acted[i][0] = '\0';
}

static inline void script_record(const struct member_action *action)
{
	s.action[action->type] = *action;
	script_note(s.did.acted[action->type], 0);
	if (action->type == MEMBER_ACTION_SET_TIMER) {
		s.timer_ns = action->at_ns;
	} else if (action->type == MEMBER_ACTION_REPORT) {
		s.report[action->report.reason] = *action;
		script_note(s.did.logged[action->report.reason], action->report.node);
	} else if (action->type <= MEMBER_ACTION_SEND_ARBITER) {
		assert_int_equal(member_message_check(action->send.message, CLUSTER), 0);
		s.message[action->send.message->type] = *action->send.message;
		script_note(s.did.sent[action->send.message->type], action->send.to);
	}
}

/* Return: the kernel's or the disk's answer; its type is 0 if there is none. */
static inline struct member_event script_answer(const struct member_action *action)
{
	static const enum member_event_type answers[SCRIPT_TYPES] = {
		[MEMBER_ACTION_KERNEL_PROMISE] = MEMBER_EVENT_KERNEL_PROMISED,
		[MEMBER_ACTION_KERNEL_ARM] = MEMBER_EVENT_KERNEL_ARMED,
		[MEMBER_ACTION_KERNEL_INSTALL] = MEMBER_EVENT_KERNEL_INSTALLED,
		[MEMBER_ACTION_KERNEL_DISARM] = MEMBER_EVENT_KERNEL_DISARMED,
		[MEMBER_ACTION_KERNEL_RESIGN] = MEMBER_EVENT_KERNEL_DISARMED,
	};
	int error = s.error[action->type];

	if (action->type == MEMBER_ACTION_KERNEL_ACCEPT)
		return (struct member_event){ .type = MEMBER_EVENT_KERNEL_ACCEPTED,
					      .accepted = { error, &s.ages } };
	if (action->type == MEMBER_ACTION_DISK_WRITE && !s.disk_slow)
		return (struct member_event){ .type = MEMBER_EVENT_DISK_DONE,
					      .disk = { action->disk.token, error } };
	return (struct member_event){ .type = answers[action->type], .result = error };
}

static inline void step(struct member_event event)
{
	static struct member_actions actions;
	struct member_event queue[32] = { event };
	unsigned int count = 1;

	for (unsigned int done = 0; done < count; done++) {
		queue[done].now_ns = s.now_ns;
		member_step(s.member, &queue[done], &actions);
		assert_int_equal(actions.lost, 0);
		for (u16 i = 0; i < actions.count; i++) {
			script_record(&actions.action[i]);
			assert_true(count < 32);
			queue[count] = script_answer(&actions.action[i]);
			count += queue[count].type != 0;
		}
	}
}

#define tell(what, ...)	step((struct member_event){ .type = MEMBER_EVENT_##what, __VA_ARGS__ })

/* The node gets only the timers that it has asked for, and must not keep the CPU busy. */
static inline void pass(u64 ms)
{
	u64 end_ns = s.now_ns + ms * MS;

	for (u64 timers = 0; s.timer_ns <= end_ns; timers++) {
		assert_true(timers < 20 + ms / 4);
		s.now_ns = s.timer_ns;
		s.timer_ns = MEMBER_NEVER;
		tell(TIMER);
	}
	s.now_ns = end_ns;
}

/* The node sends nothing of this type for @ms, and then one message to each of @to. */
#define assert_sent_after(ms, type, to) do {	\
	pass((ms) - 1);				\
	assert_sent(type, "");			\
	pass(1);				\
	assert_sent(type, to);			\
} while (0)

static inline void disk_done(void)
{
	tell(DISK_DONE, .disk.token = last_action(DISK_WRITE)->disk.token);
}

static inline struct core_view view_of(u64 epoch, const char *members, u16 coordinator)
{
	struct core_view view = { .epoch = epoch, .coordinator = coordinator,
				  .arbiter = s.arbiter, .state = s.state };

	for_each_node(id, members)
		view.member[view.count++] = (struct core_member){ .id = id,
								  .incarnation = 100 + id };
	view.hash = core_view_hash(&view);
	return view;
}

static inline const char *members_of(const struct core_view *view)
{
	static char text[SCRIPT_TEXT];

	text[0] = '\0';
	for (u16 i = 0; view && i < view->count; i++)
		script_note(text, view->member[i].id);
	return text;
}

static inline u64 epoch_now(void)
{
	return member_view(s.member) ? member_view(s.member)->epoch : 0;
}

/* The test may change s.config before it calls start() or become_member(). */
static inline void begin(u16 self)
{
	static struct member member;

	memset(&s, 0, sizeof(s));
	s.member = &member;
	s.now_ns = 100000 * MS;
	s.timer_ns = MEMBER_NEVER;
	s.config = (struct member_config){
		.cluster = CLUSTER, .node_id = self, .incarnation = 100 + self,
		.interval_ns = 100 * MS, .timeout_ns = 1000 * MS, .toc_margin_ns = 100 * MS,
		.node_count = SCRIPT_NODES, .node = { 1, 2, 3, 4, 5, 6 },
	};
}

static inline void start(enum member_start_mode mode, const struct member_disk *disk)
{
	assert_int_equal(member_init(s.member, &s.config, disk), 0);
	tell(START, .start.mode = mode);
}

#endif
