// SPDX-License-Identifier: GPL-2.0-or-later
/* What the status, a preview and the saved records say of replicas (a) and their primary (b). */
#include <attr/attr_private.h>
#include <pkg/pkg_kept.h>
#include <pkg/pkg_preview.h>
#include <pkg/pkg_yield.h>

#include "pkg_story.h"

static struct attr table;

static void table_tell(void)
{
	for (u16 n = 1; n <= w.nodes; n++) {
		pkg_attributes_take(w.node[n].pkg, &table);
		wake(n);
	}
	wait_ms(50);
}

/* Each node's agent has started its replica. @scores: a digit for each node */
static void agents_report(const char *scores)
{
	for (u16 n = 1; n <= w.nodes; n++) {
		table.slot[n].entry = (struct attr_entry){ .node = n };
		attr_entry_fill(&table.slot[n].entry, "a", CONF_ATTR_ROLE, "replica 1");
		table.slot[10 + n].entry = (struct attr_entry){ .node = n, .durable = true };
		attr_entry_fill(&table.slot[10 + n].entry, "a", "master-a.a",
				(char[]){ scores[n - 1], 0 });
	}
	table_tell();
}

static void replicas_begin(void)
{
	story_begin(3, "Abc");
	memcpy(conf->pool + 1, "a", 2);
	conf->pool_used = 3;
	item_set(A, (struct conf_item){ .tag = CONF_TAG_OCF_PROMOTABLE, .service = 1 });
	item_set(B, (struct conf_item){ .tag = CONF_TAG_PRIMARY_OF, .value = 1 });
	needs(B, A, CONF_SAME_NODE);
	memset(&table, 0, sizeof(table));
	table.open = true;
}

static void replicas_form(const char *scores)
{
	replicas_begin();
	world_form();
	agents_report(scores);
}

static void only_an_instance_of_replicas_has_a_role_and_a_score(void **state)
{
	struct pkg_status one;

	replicas_form("152");
	pkg_status_on(w.node[1].pkg, A, 3, &one);
	assert_int_equal(one.role, CONF_REPLICA_REPLICA);
	assert_int_equal(one.score, 2);
	pkg_status_on(w.node[1].pkg, C, 3, &one);
	assert_int_equal(one.role, CONF_REPLICA_NONE);
	assert_int_equal(one.score, CONF_NO_SCORE);
}

static void only_replicas_and_their_primary_wait_for_the_attributes(void **state)
{
	replicas_begin();
	nodes_set(C, "1");
	world_form();
	table.open = false;
	agents_report("152");
	assert_int_equal(status(B).node, 0);
	assert_int_equal(status(B).waits.result, PKG_E_ATTRIBUTES);
	service_exit(1, C, 0);
	wait_ms(100);
	assert_int_equal(status(C).waits.result, PKG_E_SWITCHING);
	assert_command(DONE, 1, ENABLE, .package = "c", .node = 1);
	assert_places("123 - 1");
}

static void a_primary_waits_for_a_replica_that_still_starts(void **state)
{
	replicas_begin();
	for (u16 n = 1; n <= 3; n++)
		node_boot(n);
	world_view(6);
	wait_ms(100);
	w.start_ns = 500 * MS;
	world_view(14);
	wait_ms(100);
	agents_report("12");
	assert_int_equal(status(B).node, 0);
	agents_report("123");
	assert_int_equal(status(B).node, 0);
	assert_true(pkg_yield_may_promote(w.node[1].pkg, B, 3));
	wait_ms(1000);
	assert_places("123 3 1");
}

static void a_preview_takes_each_running_replica_for_one_that_can_be_promoted(void **state)
{
	struct pkg_preview_room *room = malloc(pkg_preview_size());
	static struct pkg_preview preview;

	replicas_form("152");
	pkg_preview_copy(room, w.node[1].pkg);
	pkg_preview_run(room, &(struct pkg_preview_ask){ PKG_OP_MOVE, .package = "b" }, &preview);
	assert_int_equal(preview.count, 1);
	assert_int_equal(preview.effect[0].to, 3);
	free(room);
}

static void of_equal_scores_the_last_primary_wins_also_in_a_new_cluster(void **state)
{
	static struct pkg_kept kept;

	replicas_form("555");
	assert_command(DONE, 1, MOVE, .package = "b", .node = 3);
	assert_command(DONE, 1, HALT, .package = "b");
	assert_command(DONE, 1, ENABLE, .package = "b");
	assert_places("123 3 1");
	assert_true(pkg_kept_save(w.node[1].pkg, 1, &kept));

	replicas_begin();
	for (u16 n = 1; n <= 3; n++) {
		node_boot(n);
		pkg_kept_recall(w.node[n].pkg, &kept);
	}
	world_view(14);
	wait_ms(300);
	agents_report("555");
	assert_places("123 3 1");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_an_instance_of_replicas_has_a_role_and_a_score),
		cmocka_unit_test(only_replicas_and_their_primary_wait_for_the_attributes),
		cmocka_unit_test(a_primary_waits_for_a_replica_that_still_starts),
		cmocka_unit_test(a_preview_takes_each_running_replica_for_one_that_can_be_promoted),
		cmocka_unit_test(of_equal_scores_the_last_primary_wins_also_in_a_new_cluster),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
