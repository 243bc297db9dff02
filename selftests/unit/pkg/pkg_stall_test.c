// SPDX-License-Identifier: GPL-2.0-or-later
/* A halt that hangs on storage resets its node if that lets the package move, and only then. */
#include "pkg_world_setup.h"

enum { WEB };

/* What the other nodes find when they are asked to read the disks. */
static enum { READ, FAIL, HANG, CANNOT_TELL } others;
static bool checking[NODES + 1];

static void note_check(u16 node, const struct pkg_action *action)
{
	checking[node] |= action->type == PKG_STORAGE_CHECK;
}

static void checks_end(void)
{
	struct pkg_event event = { .type = PKG_STORAGE_NEWS };

	event.storage.state = others == READ ? PKG_STORAGE_OK :
			      others == FAIL ? PKG_STORAGE_LOST : PKG_STORAGE_UNKNOWN;
	for (u16 n = 1; n <= w.nodes && others != HANG; n++) {
		if (!checking[n])
			continue;
		checking[n] = false;
		feed(n, &event);
	}
}

static void stall(u16 node, u16 package, bool stalled)
{
	const struct pkg_event event = { .type = PKG_STALL_CHANGE, .stall = {
		.package = package, .run = status(package).run, .silent = stalled,
		.stalled = stalled } };

	feed(node, &event);
}

/* cmsrvassistd's next answer of this type is withheld. */
static struct mail *answer_hangs(enum mail_type type)
{
	for (int ms = 0; ms < 2000; ms++) {
		for (u32 i = 0; i < w.mail_count; i++) {
			if (!w.mail[i].used || w.mail[i].type != type ||
			    w.mail[i].due_ns == UINT64_MAX)
				continue;
			w.mail[i].due_ns = UINT64_MAX;
			return &w.mail[i];
		}
		world_run(MS);
	}
	fail_msg("nothing is started or halted");
	return NULL;
}

static void hang_for(u16 node, int seconds)
{
	for (int second = 0; second < seconds && w.node[node].alive; second++) {
		stall(node, WEB, true);
		checks_end();
		world_run(1000 * MS);
	}
	if (w.node[node].toc) {
		world_notice();
		world_run(3000 * MS);
	}
}

static void hang(u16 node)
{
	hang_for(node, 30);
}

static void web_runs(u16 nodes, u16 coordinator)
{
	world_begin(nodes, 5);
	w.leader = coordinator;
	w.watch = note_check;
	others = READ;
	memset(checking, 0, sizeof(checking));
	package_add("web");
	world_form();
}

static struct mail *web_fails_and_hangs(void)
{
	u16 node = status(WEB).node;
	struct mail *halted;

	need(node, WEB, PKG_NEED_RESOURCE, false);
	halted = answer_hangs(MAIL_HALTED);
	hang(node);
	return halted;
}

static void assert_waits(enum pkg_stall because)
{
	assert_false(w.node[1].toc);
	assert_int_equal(status(WEB).state, PKG_HALTING);
	assert_int_equal(status(WEB).stall, because);
	assert_int_equal(w.node[2].starts[WEB], 0);
}

static void assert_moved(void)
{
	assert_true(w.node[1].toc);
	assert_int_equal(status(WEB).state, PKG_RUNNING);
	assert_int_equal(status(WEB).node, 2);
	assert_int_equal(status(WEB).stall, PKG_STALL_RESET);
}

static void moves_after_a_reset(void **state)
{
	for (u16 coordinator = 1; coordinator <= 3; coordinator++) {
		web_runs(3, coordinator);
		web_fails_and_hangs();
		assert_moved();
		assert_int_equal(status(WEB).why, PKG_WHY_RESOURCE);
		assert_int_equal(status(WEB).fact.node, 1);
		assert_false(switched_off(WEB, 1));
	}
}

static void waits_for_the_quorum(void **state)
{
	web_runs(2, 2);
	pkg_arbiter_set(w.node[2].pkg, false);
	web_fails_and_hangs();
	assert_waits(PKG_STALL_NEEDED);
	pkg_arbiter_set(w.node[2].pkg, true);
	hang(1);
	assert_moved();
}

static void goes_on_when_the_storage_returns(void **state)
{
	struct mail *halted;

	web_runs(2, 2);
	pkg_arbiter_set(w.node[2].pkg, false);
	halted = web_fails_and_hangs();
	stall(1, WEB, false);
	world_run(2000 * MS);
	checks_end();
	pkg_arbiter_set(w.node[2].pkg, true);
	world_run(2000 * MS);
	assert_waits(PKG_STALL_NONE);
	halted->due_ns = w.now_ns;
	world_run(2000 * MS);
	assert_false(w.node[1].toc);
	assert_int_equal(status(WEB).node, 2);
}

static void waits_for_a_node(void **state)
{
	web_runs(2, 1);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 2), PKG_DONE);
	web_fails_and_hangs();
	assert_waits(PKG_STALL_NO_NODE);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 0), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_ENABLE, "web", 2), PKG_DONE);
	hang(1);
	assert_waits(PKG_STALL_DISABLED);
	assert_int_equal(ask(2, PKG_OP_ENABLE, "web", 0), PKG_DONE);
	hang(1);
	assert_moved();
}

/* The array returns to the standby first, and to the owner a moment later. */
static void dead_for_all(void **state)
{
	for (int how = FAIL; how <= HANG; how++) {
		web_runs(2, 2);
		others = how;
		web_fails_and_hangs();
		assert_waits(PKG_STALL_NO_NODE);
		others = READ;
		hang_for(1, 15);
		assert_waits(PKG_STALL_NO_NODE);
		hang(1);
		assert_moved();
	}
}

static void witness_shortens_the_wait(void **state)
{
	for (int how = READ; how <= CANNOT_TELL; how += CANNOT_TELL) {
		web_runs(2, 2);
		others = how;
		need(1, WEB, PKG_NEED_RESOURCE, false);
		answer_hangs(MAIL_HALTED);
		hang_for(1, 10);
		assert_int_equal(w.node[1].toc, how == READ);
		if (how != READ)
			hang(1);
		assert_moved();
	}
}

/* A halt script that needs its files. */
static void halt_fails_without_its_disks(void **state)
{
	for (int quorum = 0; quorum < 2; quorum++) {
		web_runs(2, 2);
		pkg_arbiter_set(w.node[2].pkg, quorum);
		w.halt_outcome[WEB] = PKG_NO_RESTART;
		for (int second = 0; second < 15; second++) {
			feed(1, &(struct pkg_event){ .type = PKG_STORAGE_NEWS, .storage = {
				WEB, w.node[1].truth[WEB].run, PKG_STORAGE_LOST, false } });
			checks_end();
			world_run(1000 * MS);
		}
		assert_int_equal(w.node[1].toc, quorum);
		if (quorum)
			world_notice();
		world_run(3000 * MS);
		assert_int_equal(status(WEB).state, quorum ? PKG_RUNNING : PKG_HALT_FAILED);
		assert_int_equal(status(WEB).why, PKG_WHY_HALT_SCRIPT);
	}
}

static void halt_by_hand_ends(void **state)
{
	web_runs(3, 3);
	admin(2, 77, PKG_OP_HALT, "web", 0);
	answer_hangs(MAIL_HALTED);
	hang(1);
	assert_true(w.node[1].toc);
	assert_int_equal(w.result_id, 77);
	assert_int_equal(w.result, PKG_DONE);
	assert_int_equal(status(WEB).state, PKG_HALTED);
}

static void leaving_node_is_reset(void **state)
{
	web_runs(3, 3);
	admin(1, 77, PKG_OP_LEAVE, "", 0);
	answer_hangs(MAIL_HALTED);
	hang(1);
	assert_moved();
}

static void halting_cluster_waits(void **state)
{
	web_runs(3, 3);
	admin(2, 77, PKG_OP_HALT_CLUSTER, "", 0);
	answer_hangs(MAIL_HALTED);
	hang(1);
	assert_waits(PKG_STALL_NO_NODE);
}

static void undo_of_a_start(void **state)
{
	web_runs(3, 3);
	assert_int_equal(ask(1, PKG_OP_HALT, "web", 0), PKG_DONE);
	admin(2, 77, PKG_OP_ENABLE, "web", 0);
	answer_hangs(MAIL_STARTED);
	hang(1);
	assert_moved();
}

static void running_package_resets_nothing(void **state)
{
	web_runs(3, 3);
	hang(1);
	assert_false(w.node[1].toc);
	assert_int_equal(status(WEB).state, PKG_RUNNING);
}

/* Storage that dies wherever the package runs. */
static void resets_have_an_end(void **state)
{
	u16 resets = 0;

	web_runs(2, 1);
	while (status(WEB).state == PKG_RUNNING && resets < 10) {
		u16 node = status(WEB).node;

		web_fails_and_hangs();
		if (!w.node[node].toc)
			break;
		resets++;
		node_boot(node);
		world_view(members_now() | 1U << node);
		world_run(3000 * MS);
	}
	assert_int_equal(resets, 2);
	assert_int_equal(status(WEB).stall, PKG_STALL_NO_NODE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(moves_after_a_reset),
		cmocka_unit_test(waits_for_the_quorum),
		cmocka_unit_test(goes_on_when_the_storage_returns),
		cmocka_unit_test(waits_for_a_node),
		cmocka_unit_test(dead_for_all),
		cmocka_unit_test(witness_shortens_the_wait),
		cmocka_unit_test(halt_fails_without_its_disks),
		cmocka_unit_test(halt_by_hand_ends),
		cmocka_unit_test(leaving_node_is_reset),
		cmocka_unit_test(halting_cluster_waits),
		cmocka_unit_test(undo_of_a_start),
		cmocka_unit_test(running_package_resets_nothing),
		cmocka_unit_test(resets_have_an_end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
