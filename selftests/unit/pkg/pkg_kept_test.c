// SPDX-License-Identifier: GPL-2.0-or-later
/* What a new cluster takes from its members' files.  The world fails a start beside another run. */
#include <pkg/pkg_kept.h>

#include "pkg_world_setup.h"

#define ALL	0xe
#define LONG_NS	(3 * WAIT_NS)
#define CLUSTER	0x1234

/* @size 0: the node has no file. */
static struct disk {
	size_t size;
	struct pkg_kept kept;
} disk[4], backup;

static void save(u16 n)
{
	pkg_told(w.node[n].pkg, w.node[n].applied);
	disk[n].size = pkg_kept_save(w.node[n].pkg, CLUSTER, &disk[n].kept);
	assert_int_not_equal(disk[n].size, 0);
}

static void save_members(void)
{
	for (u16 n = 1; n <= 3; n++)
		if (w.node[n].member)
			save(n);
}

/* db runs on node 2, although a new cluster would start it on node 1. */
static void begin(u32 seed)
{
	world_begin(3, seed);
	nodes_configure();
	package_add("db");
	package_add("web");
	world_form();
	assert_int_equal(ask(1, PKG_OP_MOVE, "db", 2), PKG_DONE);
	save_members();
}

/* Every cmcld starts anew; only what is detached runs on.  A size of 1 is an unstamped file. */
static void form(u32 members, bool detached)
{
	static struct pkg_kept loaded[4];
	static struct pkg_saved saved[4][PACKAGES];

	w.log_count = 0;
	w.open_count = 0;
	for (u16 n = 1; n <= 3; n++) {
		struct node *node = &w.node[n];

		node->member = false;
		node->applied = 0;
		node->incarnation = ++w.incarnations;
		node->truth[1].is = NOTHING;
		if (!detached)
			node->truth[0].is = NOTHING;
		pkg_init(node->pkg, n, node->incarnation, WAIT_NS);
		pkg_configure(node->pkg, conf);
		if (pkg_kept_load(&loaded[n], CLUSTER, &disk[n].kept.file, disk[n].size))
			pkg_kept_recall(node->pkg, &loaded[n]);
		else
			assert_true(pkg_detach_recall(node->pkg, saved[n], !disk[n].size ? 0 :
						      pkg_kept_detached(&disk[n].kept, saved[n])));
		assist_up(n);
	}
	w.lose_percent = 20;
	world_view(members);
	world_run(10 * LONG_NS);
	w.lose_percent = 0;
}

static void detach(enum pkg_detach stage)
{
	pkg_detach_set(w.node[2].pkg, stage);
	feed(2, &(struct pkg_event){ .type = PKG_TIMER });
	world_run(LONG_NS);
	save_members();
}

static void maintenance(bool on)
{
	struct pkg_event event = { .type = PKG_ADMIN, .admin = {
		.id = w.now_ns, .op = on ? PKG_OP_ENABLE : PKG_OP_DISABLE, .package = "db",
		.manual.maintenance = true } };

	feed(3, &event);
	world_run(LONG_NS);
	assert_int_equal(w.result, PKG_DONE);
	save_members();
}

static void the_coordinator_has_lost_its_file_or_has_an_old_one(void **state)
{
	for (u32 seed = 1; seed <= 6; seed++) {
		begin(seed);
		backup = disk[1];
		detach(PKG_DETACH_WANTED);
		disk[1] = backup;
		if (seed % 2)
			disk[1].size = 0;
		if (seed % 3 == 0)
			disk[3].size = 1;
		form(0xa, true);
		assert_int_equal(status(0).status, PKG_STATUS_DETACHED);
		assert_int_equal(status(1).status, PKG_STATUS_UP);
		world_view(ALL);
		world_run(LONG_NS);
		assert_int_equal(status(0).status, PKG_STATUS_UP);
		assert_int_equal(w.node[2].starts[0], 1);
	}
}

static void what_really_runs_beats_a_newer_file(void **state)
{
	begin(1);
	detach(PKG_DETACH_WANTED);
	backup = disk[2];
	detach(PKG_DETACH_NO);
	disk[2] = backup;
	form(ALL, true);
	assert_int_equal(status(0).node, 2);
	assert_int_equal(w.node[2].halts[0], 0);
}

static void an_old_file_brings_nothing_back(void **state)
{
	for (u16 stale = 1; stale <= 3; stale += 2) {
		begin(stale);
		maintenance(true);
		detach(PKG_DETACH_WANTED);
		backup = disk[stale];
		detach(PKG_DETACH_NO);
		maintenance(false);
		disk[stale] = backup;
		form(0xa, false);
		assert_int_equal(status(0).status, PKG_STATUS_UP);
		assert_false(status(0).maintenance);
	}
}

static void maintenance_outlives_the_cluster(void **state)
{
	for (int halted = 0; halted <= 1; halted++) {
		begin(1);
		backup = disk[1];
		if (halted)
			assert_int_equal(ask(1, PKG_OP_HALT, "db", 0), PKG_DONE);
		maintenance(true);
		disk[1] = backup;
		for (int again = 0; again < 2; again++) {
			form(ALL, false);
			assert_true(status(0).maintenance);
			assert_int_equal(status(0).state, PKG_HALTED);
			assert_int_equal(status(1).status, PKG_STATUS_UP);
			save_members();
		}
		maintenance(false);
		assert_int_equal(status(0).state, halted ? PKG_HALTED : PKG_RUNNING);
	}
}

/* Only node 3 has a file: "detached", as the encoder of c6d6d4b writes db on node 2. */
static void the_file_of_the_release_before_counts(void **state)
{
	static const struct pkg_saved old = { {
		[0] = 1, [1] = 2, [2] = 2, [4] = 1, [5] = 2, [9] = 7, [13] = 2, [17] = 2,
		[117] = 100, [118] = 98, [191] = 2, [195] = 6,
	} };

	begin(1);
	disk[1].size = 0;
	disk[3] = (struct disk){ .size = 1, .kept = { .count = 1, .file.record = { old } } };
	form(0xa, true);
	assert_int_equal(status(0).status, PKG_STATUS_DETACHED);
	assert_int_equal(status(0).node, 2);
}

static void order(enum pkg_op op, const char *name, u16 node)
{
	assert_int_equal(ask(2, op, name, node), PKG_DONE);
	world_run(LONG_NS);
	save_members();
}

static void reset_all(void)
{
	form(ALL, false);
	save_members();
}

static void the_newest_order_outlives_the_cluster(void **state)
{
	for (u16 stale = 1; stale <= 3; stale += 2) {
		begin(stale);
		backup = disk[stale];
		order(PKG_OP_HALT, "db", 0);
		order(PKG_OP_DISABLE, "web", 2);
		order(PKG_OP_STANDBY, "", 1);
		disk[stale] = backup;
		for (int again = 0; again < 2; again++) {
			reset_all();
			assert_int_equal(status(0).status, PKG_STATUS_DOWN);
			assert_int_equal(status(1).node, 3);
			assert_int_equal(status(1).left, 1);
			assert_int_equal(w.node[1].starts[1], 1);
		}
		backup = disk[stale];
		order(PKG_OP_RUN, "db", 3);
		order(PKG_OP_ENABLE, "web", 2);
		order(PKG_OP_RESUME, "", 1);
		disk[stale] = backup;
		reset_all();
		assert_int_equal(status(0).node, 1);
		assert_false(switched_off(1, 2));
	}
}

static void what_a_failure_has_disabled_is_forgotten(void **state)
{
	begin(1);
	order(PKG_OP_DISABLE, "web", 2);
	service_exit(1, 1, 0);
	world_run(LONG_NS);
	assert_true(switched_off(1, 1));
	save_members();
	reset_all();
	assert_int_equal(status(1).node, 1);
	assert_true(switched_off(1, 2));
}

static void instances_stay_as_they_were_left(void **state)
{
	world_begin(3, 1);
	package_add("db")->type = CONF_MULTI_NODE;
	world_form();
	order(PKG_OP_HALT, "db", 0);
	reset_all();
	assert_int_equal(status(0).status, PKG_STATUS_DOWN);
	assert_false(status(0).auto_run || switched_off(0, 1));
	order(PKG_OP_RUN, "db", 2);
	reset_all();
	for (u16 n = 1; n <= 3; n++)
		assert_int_equal(w.node[n].truth[0].is, n == 2 ? UP : NOTHING);
	order(PKG_OP_ENABLE, "db", 0);
	reset_all();
	assert_int_equal(status(0).status, PKG_STATUS_UP);
}

static void a_damaged_or_foreign_file_is_refused(void **state)
{
	u8 *bytes = (u8 *)&disk[1].kept.file;

	begin(1);
	maintenance(true);
	assert_true(pkg_kept_load(&backup.kept, CLUSTER, bytes, disk[1].size));
	assert_false(pkg_kept_load(&backup.kept, CLUSTER + 1, bytes, disk[1].size));
	for (size_t at = 0; at < disk[1].size; at++) {
		assert_false(pkg_kept_load(&backup.kept, CLUSTER, bytes, at));
		bytes[at] ^= 4;
		assert_false(pkg_kept_load(&backup.kept, CLUSTER, bytes, disk[1].size));
		bytes[at] ^= 4;
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_coordinator_has_lost_its_file_or_has_an_old_one),
		cmocka_unit_test(what_really_runs_beats_a_newer_file),
		cmocka_unit_test(an_old_file_brings_nothing_back),
		cmocka_unit_test(maintenance_outlives_the_cluster),
		cmocka_unit_test(the_file_of_the_release_before_counts),
		cmocka_unit_test(the_newest_order_outlives_the_cluster),
		cmocka_unit_test(what_a_failure_has_disabled_is_forgotten),
		cmocka_unit_test(instances_stay_as_they_were_left),
		cmocka_unit_test(a_damaged_or_foreign_file_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
