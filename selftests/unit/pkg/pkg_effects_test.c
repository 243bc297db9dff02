// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The effects that a preview lists, word for word, also for a cluster that does not run.
 * pkg_preview_test.c compares only their sum with what then happens.
 */
#include <pkg/pkg_kept.h>
#include <pkg/pkg_preview.h>

#include "pkg_story.h"

static struct pkg_preview preview;
static struct pkg_preview_room *room;

/* The arguments after @what are designated initializers of struct pkg_preview_ask. */
#define assert_effects(text, what, ...) assert_string_equal( \
	effects_of(&(struct pkg_preview_ask){ .op = PKG_OP_##what, __VA_ARGS__ }), text)

/* Such as "move a 1>2; halt b@3 3>0", where b@3 is an instance. */
static const char *effects(void)
{
	static char text[1024];
	FILE *out = fmemopen(text, sizeof(text), "w");

	text[0] = '\0';
	for (const struct pkg_effect *e = preview.effect; e < preview.effect + preview.count; e++) {
		fprintf(out, "%s%s %c", e > preview.effect ? "; " : "", pkg_effect_name(e->type),
			'a' + e->package);
		if (e->instance)
			fprintf(out, "@%u", e->instance);
		if (e->from || e->to)
			fprintf(out, " %u>%u", e->from, e->to);
	}
	fclose(out);
	return text;
}

static const char *effects_of(const struct pkg_preview_ask *wish)
{
	room = room ?: malloc(pkg_preview_size());
	wait_ms(20);
	pkg_preview_copy(room, w.node[w.view.coordinator].pkg);
	pkg_preview_run(room, wish, &preview);
	return effects();
}

static void assert_refusal(enum pkg_result result, u16 package, u16 node)
{
	assert_int_equal(preview.end.result, result);
	assert_int_equal(preview.end.package, package);
	assert_int_equal(preview.end.node, node);
}

static void each_switch_is_an_effect_of_its_own(void **state)
{
	story_form(2, "aB");
	assert_effects("", ENABLE, .package = "a");
	assert_effects("disable a", DISABLE, .package = "a");
	assert_effects("disable a 2>0", DISABLE, .package = "a", .node = 2);
	assert_effects("maintenance_on a", ENABLE, .package = "a", .manual.maintenance = true);
	assert_effects("disable a; halt a 1>0", HALT, .package = "a");
	assert_int_equal(preview.stranded, A);
	assert_effects("halt b@2 2>0", HALT, .package = "b", .node = 2);
	assert_int_equal(preview.stranded, PKG_NOBODY);
	assert_command(DONE, 1, HALT, .package = "a");
	assert_command(DONE, 1, DISABLE, .package = "a", .node = 1);
	assert_effects("enable a 0>1", ENABLE, .package = "a", .node = 1);
	assert_int_equal(preview.stranded, PKG_NOBODY);
	assert_effects("enable a; start a 0>2", ENABLE, .package = "a");
	assert_command(DONE, 1, DISABLE, .package = "a", .node = 2);
	assert_effects("enable a; stays_down a", ENABLE, .package = "a");
	assert_command(DONE, 1, ENABLE, .package = "a");
	assert_effects("disable a", DISABLE, .package = "a");
	assert_command(DONE, 1, ENABLE, .package = "a", .manual.maintenance = true);
	assert_effects("maintenance_off a; stays_down a", DISABLE, .package = "a",
		       .manual.maintenance = true);
}

static void dependents_restart_move_or_stay_down(void **state)
{
	story_begin(2, "abcD");
	needs(B, A, CONF_ANY_NODE);
	nodes_set(B, "2");
	nodes_set(C, "1");
	world_form();
	assert_effects("move a 1>2; restart b 2>2", MOVE, .package = "a");
	assert_effects("restart a 1>1; restart b 2>2", MOVE, .package = "a",
		       .manual.restart = true);
	assert_effects("disable a; halt a 1>0; stays_down b 2>0", HALT, .package = "a");
	assert_effects("move a 1>2; restart b 2>2; stays_down c 1>0; halt d@1 1>0", LEAVE,
		       .node = 1, .force = true);
	assert_int_equal(preview.stranded, C);
	assert_effects("move a 1>2; restart b 2>2; stays_down c 1>0; halt d@1 1>0", STANDBY,
		       .node = 1, .force = true);
	assert_effects("halt a 1>0; halt b 2>0; halt c 1>0; halt d@1 1>0; halt d@2 2>0",
		       HALT_CLUSTER, .force = true);
	assert_command(DONE, 1, STANDBY, .node = 1, .force = true);
	assert_effects("start c 0>1; start d@1 0>1", RESUME, .node = 1);
	node_lose(1);
	assert_effects("start c 0>1; start d@1 0>1", RESUME, .node = 1);
}

static void a_refusal_names_the_package_in_the_way(void **state)
{
	story_begin(3, "abc");
	needs(C, B, CONF_SAME_NODE);
	nodes_set(A, "3");
	nodes_set(C, "13");
	world_form();
	assert_effects("", MOVE, .package = "b", .node = 2);
	assert_refusal(PKG_E_NODE, C, 2);
	assert_effects("", RUN, .package = "b");
	assert_refusal(PKG_E_RUNNING, B, 1);
	assert_effects("", HALT_CLUSTER);
	assert_refusal(PKG_E_HAS_PACKAGES, A, 0);
	assert_effects("", OPEN_CLUSTER);
	assert_refusal(PKG_DONE, PKG_NOBODY, 0);
	halt_fail(A, 3);
	assert_effects("", LEAVE, .node = 3, .force = true);
	assert_refusal(PKG_E_HALT_FAILED, A, 3);
	assert_effects("", STANDBY, .node = 3, .force = true);
	assert_refusal(PKG_E_HALT_FAILED, A, 3);
	assert_effects("", HALT_CLUSTER, .force = true);
	assert_refusal(PKG_E_HALT_FAILED, A, 3);
	assert_effects("", LEAVE, .node = 2);
	assert_refusal(PKG_DONE, PKG_NOBODY, 0);
	assert_effects("", DISABLE, .package = "a", .node = 3, .join = true);
	assert_refusal(PKG_DONE, PKG_NOBODY, 0);
	assert_effects("enable a; start a 0>3", RUN, .package = "a", .node = 3);
	assert_effects("enable a; start a 0>3", ENABLE, .package = "a");
}

static void what_is_under_way_is_finished_first_and_is_no_effect(void **state)
{
	story_form(3, "ab");
	w.halt_ns = 500 * MS;
	request(1, HALT, .package = "a");
	assert_effects("enable a; start a 0>1", RUN, .package = "a");
	assert_effects("disable b", DISABLE, .package = "b");
	wait_ms(600);
	w.node[1].member = false;
	w.node[1].dies_ns = w.now_ns + WAIT_NS - MS;
	world_notice();
	assert_effects("enable a; start a 0>2", RUN, .package = "a");
	assert_effects("disable b 2>0; move b 1>3", DISABLE, .package = "b", .node = 2);
}

static void form_offline(const char *nodes)
{
	u16 ids[NODES], count = 0;

	for (; *nodes; nodes++)
		ids[count++] = *nodes - '0';
	room = room ?: malloc(pkg_preview_size());
	pkg_preview_form(room, conf, ids, count);
}

static const char *opened(void)
{
	pkg_preview_run(room, &(struct pkg_preview_ask){ .op = PKG_OP_OPEN_CLUSTER }, &preview);
	return effects();
}

static void a_new_cluster_says_why_a_package_would_stay_down(void **state)
{
	struct pkg_status then;

	story_begin(3, "abcD");
	nodes_set(A, "3");
	needs(B, A, CONF_ANY_NODE);
	conf->package[C].failover_policy = CONF_SITE_PREFERRED_MANUAL;
	for (u16 i = 0; i < 3; i++)
		conf->cluster.node[i].placement.site_number = 1 + i;
	form_offline("12");
	assert_string_equal(opened(), "stays_down a; stays_down b; start c 0>1; start d@1 0>1; "
			    "start d@2 0>2");
	assert_int_equal(pkg_preview_place(room, A, 3), PKG_E_NODE_DOWN);
	assert_int_equal(pkg_preview_obstacle(room, A, 3).result, PKG_E_NODE_DOWN);
	assert_int_equal(pkg_preview_obstacle(room, B, 1).result, PKG_E_DEPENDENCY);
	assert_int_equal(pkg_preview_obstacle(room, C, 1).result, PKG_DONE);
	assert_int_equal(pkg_preview_obstacle(room, C, 2).result, PKG_E_SITE);
	pkg_preview_status(room, C, 0, &then);
	assert_int_equal(then.node, 1);
}

static void assume(u16 package, struct pkg_status assumed)
{
	assumed.auto_run = true;
	assumed.state = assumed.node ? PKG_RUNNING : PKG_HALTED;
	pkg_preview_assume(room, package, &assumed);
}

static void an_assumed_failure_moves_only_the_watched_packages_of_its_node(void **state)
{
	story_begin(3, "abcD");
	form_offline("12");
	assume(A, (struct pkg_status){ .node = 1 });
	assume(B, (struct pkg_status){ .node = 1, .maintenance = true });
	assume(C, (struct pkg_status){ .node = 2 });
	assume(D, (struct pkg_status){ .node = 1, .instance = 1 });
	assume(D, (struct pkg_status){ .instance = 2 });
	for (u16 p = A; p <= C; p++)
		pkg_preview_unfit(room, p, 1, PKG_WHY_SUBNET);
	pkg_preview_unfit(room, D, 1, PKG_WHY_NONE);
	pkg_preview_settle(room, &preview);
	assert_string_equal(effects(), "move a 1>2; start d@2 0>2");

	story_begin(3, "ab");
	form_offline("12");
	assume(A, (struct pkg_status){ .node = 3 });
	assume(B, (struct pkg_status){ .node = 1, .status = PKG_STATUS_DETACHED });
	pkg_preview_unfit(room, B, 1, PKG_WHY_SUBNET);
	pkg_preview_settle(room, &preview);
	assert_string_equal(effects(), "move a 3>1");
}

static void a_new_cluster_begins_with_the_saved_orders(void **state)
{
	static struct pkg_kept kept;

	story_form(3, "abC");
	assert_command(DONE, 1, HALT, .package = "a");
	assert_command(DONE, 1, DISABLE, .package = "b", .node = 1);
	assert_command(DONE, 1, HALT, .package = "c", .node = 2);
	assert_command(DONE, 1, STANDBY, .node = 3);
	assert_true(pkg_kept_save(w.node[1].pkg, 1, &kept));
	form_offline("123");
	pkg_preview_recall(room, &kept);
	assert_string_equal(opened(), "start b 0>2; start c@1 0>1");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_switch_is_an_effect_of_its_own),
		cmocka_unit_test(dependents_restart_move_or_stay_down),
		cmocka_unit_test(a_refusal_names_the_package_in_the_way),
		cmocka_unit_test(what_is_under_way_is_finished_first_and_is_no_effect),
		cmocka_unit_test(a_new_cluster_says_why_a_package_would_stay_down),
		cmocka_unit_test(an_assumed_failure_moves_only_the_watched_packages_of_its_node),
		cmocka_unit_test(a_new_cluster_begins_with_the_saved_orders),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
