// SPDX-License-Identifier: GPL-2.0-or-later
/* Which sender of alerts gives up its role when it stores its book.  The nodes are n1 and n2. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmclconfd_sender.h"

/* What each node answers, by its name. */
static json_t *states;
static unsigned int stored;

void clconfd_alert_announce(enum clconfd_duty duty, bool member)
{
}

int clconfd_call_read(struct clconfd_call *call, const json_t *node)
{
	*call = (struct clconfd_call){ 0 };
	base_str_print(call->node, sizeof(call->node), "%s", json_string_value(node));
	return 0;
}

void clconfd_call_run(const struct clconfd *daemon, struct clconfd_call *call)
{
	call->result = json_incref(json_object_get(states, call->node));
	call->error = call->result ? 0 : ETIMEDOUT;
	stored += call->result && !strcmp(call->op, "alert-put");
}

void clconfd_call_run_all(const struct clconfd *daemon, struct clconfd_call *calls,
			  unsigned int count)
{
	for (unsigned int i = 0; i < count; i++)
		clconfd_call_run(daemon, &calls[i]);
}

void clconfd_call_clear(struct clconfd_call *call)
{
	json_decref(call->args);
	json_decref(call->result);
}

static void share(struct clconfd_sender *sender)
{
	clconfd_sender_share(sender, clconfd_flights_are_due(sender));
}

static bool stays_sender(bool member, bool other_member, bool other_sender)
{
	static const struct clconfd daemon = { .options.node = "n1" };
	json_auto_t *status = json_pack("{s:{s:s}}", "cluster", "status", member ? "up" : "down");
	json_auto_t *peers = json_pack("{s:s, s:s}", "n1", "n1", "n2", "n2");
	json_auto_t *nodes = json_pack("[s, s]", "n1", "n2");
	struct clconfd_sender sender = {
		.daemon = &daemon, .status = status, .peers = peers, .nodes = nodes,
		.book = json_object(), .ready = true,
	};
	bool stays;

	states = json_pack("{s:{s:b, s:b}, s:{s:b, s:b}}", "n1", "member", member, "sender", true,
			   "n2", "member", other_member, "sender", other_sender);
	share(&sender);
	stays = sender.book;
	clconfd_sender_resign(&sender);
	json_decref(sender.missed);
	json_decref(states);
	return stays;
}

static void the_first_of_two_equal_senders_stays(void **state)
{
	assert_true(stays_sender(true, true, true));
	assert_true(stays_sender(false, false, true));
}

static void a_sender_outside_yields_to_a_new_cluster(void **state)
{
	assert_false(stays_sender(false, true, true));
	assert_false(stays_sender(false, true, false));
}

/* @self and the other node have both become senders, and have composed a message meanwhile. */
static void split_end(struct clconfd_sender *sender, struct clconfd *daemon, const char *self)
{
	*daemon = (struct clconfd){ .options.node = self };
	*sender = (struct clconfd_sender){
		.daemon = daemon, .status = json_pack("{s:{s:s}}", "cluster", "status", "up"),
		.peers = json_pack("{s:s, s:s}", "n1", "n1", "n2", "n2"),
		.nodes = json_pack("[s, s]", "n1", "n2"), .ready = true,
		.book = json_pack("{s:[{s:{}}]}", "outbox", ALERT_MAIL),
	};
	states = json_pack("{s:{s:b}}", self, "sender", true);
	share(sender);
	assert_non_null(sender->book);
	json_decref(states);
	states = json_pack("{s:{s:b}, s:{s:b}}", "n1", "sender", true, "n2", "sender", true);
	stored = 0;
}

static void split_free(struct clconfd_sender *sender)
{
	clconfd_sender_resign(sender);
	json_decref(sender->status);
	json_decref(sender->peers);
	json_decref(sender->nodes);
	json_decref(sender->missed);
	json_decref(states);
}

static void the_second_sender_yields_before_it_delivers_or_stores(void **state)
{
	struct clconfd_sender sender;
	static struct clconfd daemon;

	split_end(&sender, &daemon, "n2");
	share(&sender);
	assert_null(sender.book);
	assert_int_equal(stored, 0);
	split_free(&sender);
}

static void the_first_sender_stores_until_the_second_has_yielded(void **state)
{
	struct clconfd_sender sender;
	static struct clconfd daemon;

	split_end(&sender, &daemon, "n1");
	share(&sender);
	json_object_clear(json_object_get(states, "n2"));
	share(&sender);
	assert_int_equal(stored, 4);
	share(&sender);
	assert_int_equal(stored, 4);
	assert_non_null(sender.book);
	split_free(&sender);
}

/* Each question to a node whose cmclconfd hangs would stop the thread for seconds. */
static void a_delivery_under_way_asks_no_missed_node(void **state)
{
	struct clconfd_sender sender;
	static struct clconfd daemon;

	split_end(&sender, &daemon, "n1");
	json_object_del(states, "n2");
	sem_init(&sender.wake, 0, 0);
	clconfd_flights_start(&sender);
	sem_wait(&sender.wake);
	share(&sender);
	assert_int_equal(stored, 0);
	clconfd_flights_collect(&sender);
	split_free(&sender);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_first_of_two_equal_senders_stays),
		cmocka_unit_test(a_sender_outside_yields_to_a_new_cluster),
		cmocka_unit_test(the_second_sender_yields_before_it_delivers_or_stores),
		cmocka_unit_test(the_first_sender_stores_until_the_second_has_yielded),
		cmocka_unit_test(a_delivery_under_way_asks_no_missed_node),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
