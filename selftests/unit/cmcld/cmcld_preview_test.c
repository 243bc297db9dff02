// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A client asks cmcld's socket what a request would do.  The test plays the real-time
 * thread, with real package managers, and the cmcld of the node that coordinates.
 */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>

#include "cmcld_served.h"

static void expect(struct world *world, size_t at, const char *package, const char *action,
		   const char *from, const char *to)
{
	json_t *one = json_array_get(json_object_get(world->answer, "effects"), at);
	json_t *wanted = json_pack("{s:s, s:s, s:s?, s:s?}", "package", package, "action", action,
				   "from", from, "to", to);

	assert_non_null(one);
	assert_true(json_is_string(json_object_get(one, "why")));
	assert_true(json_is_string(json_object_get(one, "text")));
	json_object_del(one, "why");
	json_object_del(one, "text");
	assert_true(json_equal(one, wanted));
	json_decref(wanted);
}

static const char *message(const struct world *world)
{
	return json_string_value(json_object_get(world->answer, "message"));
}

/* ---- tests ---- */

static void a_node_that_leaves(void **state)
{
	struct world *world = *state;

	ask(world, 1, "leave", json_pack("{s:s, s:b, s:b}", "node", "n2", "force", 1, "preview",
					 1));
	assert_int_equal(world->code, 0);
	assert_int_equal(json_array_size(json_object_get(world->answer, "effects")), 1);
	expect(world, 0, "db", "stays_down", "n2", NULL);
	assert_string_equal(message(world), "n2 would leave the cluster; db would go down and "
			    "stay down: n2 is leaving the cluster");
	assert_int_equal(world->copies, 1);
	assert_int_equal(world->acts, 0);
}

static void this_node_leaves(void **state)
{
	struct world *world = *state;

	ask(world, 1, "leave", json_pack("{s:b, s:b}", "force", 1, "preview", 1));
	expect(world, 0, "web", "move", "n1", "n2");
	assert_int_equal(world->acts, 0);
}

static void a_halt_and_its_switch(void **state)
{
	struct world *world = *state;

	ask(world, 1, "preview", json_pack("{s:s, s:{s:s}}", "op", "haltpkg", "args", "package",
					   "web"));
	assert_int_equal(world->code, 0);
	assert_true(json_is_true(json_object_get(world->answer, "preview")));
	expect(world, 0, "web", "disable", NULL, NULL);
	expect(world, 1, "web", "halt", "n1", NULL);
	assert_int_equal(world->acts, 0);
}

static void refused_in_the_same_words(void **state)
{
	struct world *world = *state;

	ask(world, 1, "runpkg", json_pack("{s:s, s:s, s:b}", "package", "db", "node", "n3",
					  "preview", 1));
	assert_int_equal(world->code, EALREADY);
	assert_string_equal(json_string_value(world->answer),
			    "db: the package is running already, node n2");
	assert_int_equal(world->acts, 0);
}

/* n2 coordinates, and answers in two pieces. */
static void take_peer(struct world *world, const struct cmcld_block *block)
{
	static const char *const format[] = {
		"{\"answer\": %lld, \"effects\": [{\"package\": \"a\", \"text\": \"a\"}]}",
		"{\"answer\": %lld, \"effects\": [{\"package\": \"b\", \"text\": \"b\"}]}",
		"{\"answer\": %lld, \"code\": 0, \"text\": \"a and b\"}",
	};
	char text[200];
	size_t i;

	assert_int_equal(block->tag, 2);
	world->peer_got = json_loadb((const char *)block->data, block->size, 0, NULL);
	for (i = 0; i < 3; i++) {
		snprintf(text, sizeof(text), format[i],
			 json_integer_value(json_object_get(world->peer_got, "ask")));
		tell(world, CMCLD_TELL_PEER, 2, text, strlen(text));
	}
}

static void the_coordinator_is_asked(void **state)
{
	struct world *world = *state;
	json_t *expected = json_pack("{s:s, s:{s:b, s:b, s:s}}", "op", "leave", "args", "force",
				     1, "preview", 1, "node", "n1");

	world->take_peer = take_peer;
	ask(world, 2, "leave", json_pack("{s:b, s:b}", "force", 1, "preview", 1));
	assert_int_equal(world->code, 0);
	assert_string_equal(json_string_value(json_object_get(world->peer_got, "op")), "preview");
	assert_true(json_equal(json_object_get(world->peer_got, "args"), expected));
	assert_int_equal(json_array_size(json_object_get(world->answer, "effects")), 2);
	assert_string_equal(message(world), "a and b");
	assert_int_equal(world->copies + world->acts, 0);
	json_decref(expected);
}

static void a_running_cluster_is_formed(void **state)
{
	struct world *world = *state;

	ask(world, 1, "form", json_pack("{s:b}", "preview", 1));
	assert_int_equal(world->code, 0);
	assert_string_equal(message(world), "nothing would change");
	assert_int_equal(world->acts, 0);
}

static void a_member_joins(void **state)
{
	struct world *world = *state;

	ask(world, 1, "join", json_pack("{s:b, s:s}", "preview", 1, "node", "n3"));
	assert_int_equal(world->code, 0);
	assert_string_equal(message(world), "nothing would change");
	assert_int_equal(world->acts, 0);
}

/* Nothing that is meant as a preview may ever act. */
static void what_has_none_does_nothing(void **state)
{
	struct world *world = *state;

	ask(world, 1, "reload", json_pack("{s:b}", "preview", 1));
	assert_int_equal(world->code, EOPNOTSUPP);
	assert_int_equal(world->copies + world->acts, 0);
}

static void nor_does_a_misspelt_one(void **state)
{
	struct world *world = *state;

	ask(world, 1, "haltcl", json_pack("{s:b, s:s}", "force", 1, "preview", "yes"));
	assert_int_equal(world->code, EINVAL);
	assert_int_equal(world->copies + world->acts, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define T(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
		T(a_node_that_leaves),
		T(this_node_leaves),
		T(a_halt_and_its_switch),
		T(refused_in_the_same_words),
		T(the_coordinator_is_asked),
		T(a_running_cluster_is_formed),
		T(a_member_joins),
		T(what_has_none_does_nothing),
		T(nor_does_a_misspelt_one),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
