// SPDX-License-Identifier: GPL-2.0-or-later
/* The alerts' thread and the other nodes: who is the sender, and the copies of its book. */
#include "cmclconfd_sender.h"

#include <stdlib.h>
#include <status/redact.h>
#include <status/reports.h>

#define CONNECT_NS	(1200 * BASE_NS_PER_MS)
#define OPEN_NS		(4 * BASE_NS_PER_S)
#define ANSWER_NS	(9 * BASE_NS_PER_S)
#define AGAIN_NS	(10 * BASE_NS_PER_S)
/* Each may be the status of a thousand packages. */
#define REPORTS_AT_ONCE	12

void clconfd_sender_call(const struct clconfd_sender *sender, struct clconfd_call *call,
			 const char *node, const char *op, json_t *args)
{
	clconfd_call_read(call, json_object_get(sender->peers, node));
	call->op = op;
	call->args = args ?: json_object();
	call->connect_ns = CONNECT_NS;
	call->open_timeout_ns = OPEN_NS;
	call->timeout_ns = ANSWER_NS;
}

json_t *clconfd_sender_ask(const struct clconfd_sender *sender, const json_t *nodes,
			   const char *op, const json_t *args)
{
	struct clconfd_call *calls = calloc(CONF_NODES_MAX, sizeof(*calls));
	json_t *answers = json_object();
	unsigned int count = 0;

	if (!calls)
		return answers;
	for (; count < json_array_size(nodes) && count < CONF_NODES_MAX; count++)
		clconfd_sender_call(sender, &calls[count],
				    json_string_value(json_array_get(nodes, count)), op,
				    json_copy((json_t *)args));
	clconfd_call_run_all(sender->daemon, calls, count);
	for (unsigned int i = 0; i < count; i++) {
		if (!calls[i].error)
			utf8_object_set_new(answers, calls[i].node, redact(NULL, calls[i].result));
		clconfd_call_clear(&calls[i]);
	}
	free(calls);
	return answers;
}

static void question_read(const struct clconfd_sender *sender, struct clconfd_call *call,
			  const json_t *question)
{
	const char *node = base_json_text(question, "node"), *op = base_json_text(question, "op");

	if (base_json_is(question, "daemon", "cmclconfd"))
		clconfd_sender_call(sender, call, node, op, NULL);
	else
		clconfd_sender_call(sender, call, node, base_json_text(question, "daemon"),
				    utf8_pack("{s:s, s:{}}", "op", op, "args"));
}

static json_t *report_fetch(const void *arg, const json_t *question)
{
	const struct clconfd_sender *sender = arg;
	struct clconfd_call call;
	json_t *answer;

	question_read(sender, &call, question);
	clconfd_call_run(sender->daemon, &call);
	answer = redact(NULL, call.result);
	clconfd_call_clear(&call);
	/* The packages are judged by this node's own status. */
	if (base_json_is(question, "daemon", "cmcld"))
		json_object_del(answer, "packages");
	return answer;
}

json_t *clconfd_sender_reports(const struct clconfd_sender *sender)
{
	return reports_collect(sender->status, REPORTS_AT_ONCE, report_fetch, sender);
}

/* ---- who sends ---- */

static const char *first_with(json_t *answers, const char *flag)
{
	const char *node;
	json_t *answer;

	json_object_foreach(answers, node, answer)
		if (base_json_flag(answer, flag))
			return node;
	return NULL;
}

static bool is_self(const struct clconfd_sender *sender, const char *node)
{
	return node && !strcmp(node, sender->daemon->options.node);
}

/* A sender whose node was halted finishes its deliveries first. A failed node is not asked. */
static bool leader_goes_on(const struct clconfd_sender *sender)
{
	const json_t *node = base_json_named(json_object_get(sender->status, "nodes"),
					     sender->leader);
	json_auto_t *one = utf8_pack("[s]", sender->leader), *answers = NULL;

	if (!base_json_has(sender->nodes, sender->leader) && !base_json_is(node, "state", "halted"))
		return false;
	answers = clconfd_sender_ask(sender, one, "alert-state", NULL);
	return first_with(answers, "sender");
}

static void take_over(struct clconfd_sender *sender)
{
	json_auto_t *answers = NULL;
	const char *node, *id = base_json_text(sender->settings, "id");
	json_t *answer, *newest = NULL;

	clconfd_alert_announce(CLCONFD_DUTY_SENDER, reports_is_member(sender->status));
	answers = clconfd_sender_ask(sender, sender->nodes, "alert-get", NULL);
	json_object_foreach(answers, node, answer) {
		json_t *book = json_object_get(answer, "book");

		if (alert_book_fits(book, id) && alert_book_is_newer(book, newest))
			newest = book;
	}
	sender->book = newest ? json_incref(newest) : alert_book_new(id);
	sender->cache.due_ns = 0;
	base_log(BASE_LOG_INFO, "This node sends the cluster's alerts now");
}

void clconfd_sender_elect(struct clconfd_sender *sender)
{
	json_auto_t *answers = NULL;
	const char *leader;

	if (leader_goes_on(sender))
		return;
	answers = clconfd_sender_ask(sender, sender->nodes, "alert-state", NULL);
	leader = first_with(answers, "sender");
	base_str_print(sender->leader, sizeof(sender->leader), "%s", leader ?: "");
	if (!leader && is_self(sender, first_with(answers, "ready")))
		take_over(sender);
}

void clconfd_sender_resign(struct clconfd_sender *sender)
{
	if (sender->book)
		base_log(BASE_LOG_INFO, "This node no longer sends the cluster's alerts");
	json_decref(sender->book);
	json_decref(sender->shared);
	sender->book = sender->shared = NULL;
	sender->elect_ns = 0;
	alert_watch_clear(&sender->watch);
}

/* Members share their book only with members, so they do not notice a sender outside. */
static bool is_superseded(const struct clconfd_sender *sender, json_t *answers)
{
	return sender->ready && !sender->flights && !reports_is_member(sender->status) &&
	       first_with(answers, "member");
}

static bool follows_sender(const struct clconfd_sender *sender, json_t *answers)
{
	const char *first = first_with(answers, "sender");

	return first && !is_self(sender, first) &&
	       json_object_get(answers, sender->daemon->options.node);
}

/* Another sender may still replace the book with its own. */
static bool has_stored(const struct clconfd_sender *sender, const json_t *answers, const char *node)
{
	const json_t *answer = json_object_get(answers, node);

	return answer && (is_self(sender, node) || !base_json_flag(answer, "sender"));
}

/*
 * After a split, the sender that yields must store nothing: the next one would inherit its outbox.
 * This node is always asked, because the order of the answers decides between two senders.
 */
static void put(struct clconfd_sender *sender, const json_t *wanted)
{
	json_auto_t *args = utf8_pack("{s:O}", "book", sender->shared);
	json_auto_t *nodes = json_array(), *reached = json_array(), *states = NULL, *answers = NULL;
	const char *name;
	json_t *node;
	size_t at;

	json_array_foreach(sender->nodes, at, node)
		if (base_json_has(wanted, json_string_value(node)) ||
		    is_self(sender, json_string_value(node)))
			json_array_append(nodes, node);
	states = clconfd_sender_ask(sender, nodes, "alert-state", NULL);
	if (follows_sender(sender, states))
		return clconfd_sender_resign(sender);
	json_object_foreach(states, name, node)
		json_array_append_new(reached, utf8_string(name));
	answers = clconfd_sender_ask(sender, reached, "alert-put", args);
	json_decref(sender->missed);
	sender->missed = json_array();
	json_array_foreach(nodes, at, node)
		if (!has_stored(sender, answers, json_string_value(node)))
			json_array_append(sender->missed, node);
	sender->again_ns = base_clock_ns() + AGAIN_NS;
	if (is_superseded(sender, answers))
		clconfd_sender_resign(sender);
}

void clconfd_sender_share(struct clconfd_sender *sender, bool delivers)
{
	json_int_t epoch = base_json_int(json_object_get(sender->status, "cluster"), "epoch");
	json_t *book = sender->book;

	if (!book)
		return;
	/* So a node that joins gets the book, too. */
	if (epoch > base_json_int(book, "epoch"))
		json_object_set_new(book, "epoch", json_integer(epoch));
	if (json_equal(book, sender->shared)) {
		/* A node that was out of reach may be telling the same. */
		if (json_array_size(sender->missed) &&
		    (delivers || base_clock_ns() >= sender->again_ns))
			put(sender, sender->missed);
		return;
	}
	json_object_set_new(book, "serial", json_integer(base_json_int(book, "serial") + 1));
	json_decref(sender->shared);
	sender->shared = json_deep_copy(book);
	put(sender, sender->nodes);
}
