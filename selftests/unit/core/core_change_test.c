// SPDX-License-Identifier: GPL-2.0-or-later
#include "core_change.h"
#include "core_world.h"

static void a_new_safety_timeout_renews_but_never_revives(void **state)
{
	struct world *w = world_formed(3);
	struct core *core = w->node[1];

	assert_int_equal(core_safety_set(core, 499 * MS, w->now_ns), -EINVAL);
	assert_int_equal(core_safety_set(core, 20000 * MS, w->now_ns), 0);
	assert_int_equal(core_safety_lease_ns(core), w->now_ns + 20000 * MS);
	assert_int_equal(core_safety_set(core, 500 * MS, w->now_ns), 0);
	assert_int_equal(core_safety_lease_ns(core), w->now_ns + 500 * MS);
	assert_int_equal(core_safety_set(core, 20000 * MS, w->now_ns + 500 * MS), -ETIME);
	assert_int_equal(core_check(core, w->now_ns + 500 * MS), CORE_VERDICT_SAFETY_LEASE);
	world_free(w);
}

static void the_lease_follows_the_timeout(void **state)
{
	struct world *w = world_formed(3);
	struct core *core = w->node[1];
	u64 end_ns = core_quorum_lease_ns(core);

	assert_int_equal(core_timing_set(core, 200 * MS, 1000 * MS, w->now_ns), -EINVAL);
	assert_int_equal(core_timing_set(core, 100 * MS, 3000 * MS, w->now_ns), 0);
	assert_int_equal(core_quorum_lease_ns(core), end_ns + 2000 * MS);
	assert_int_equal(core_timing_set(core, 100 * MS, 800 * MS, w->now_ns), 0);
	assert_int_equal(core_quorum_lease_ns(core), end_ns - 200 * MS);
	assert_int_equal(core_timing_set(core, 100 * MS, 3000 * MS, end_ns), -ETIME);
	assert_int_equal(core_check(core, end_ns), CORE_VERDICT_QUORUM_LEASE);
	world_free(w);
}

static void a_shorter_timeout_waits_for_fresh_heartbeats(void **state)
{
	struct world *w = world_formed(3);
	struct core *core = w->node[1];

	assert_int_equal(core_timing_set(core, 100 * MS, 4000 * MS, w->now_ns), 0);
	/* The lease is too old. */
	w->now_ns += 600 * MS;
	assert_int_equal(core_timing_set(core, 100 * MS, 1000 * MS, w->now_ns), -EAGAIN);
	/* The lease is fresh, but node 3 would be silent. */
	w->cut[3][1] = true;
	world_run(w, 6);
	assert_int_equal(core_timing_set(core, 100 * MS, 1000 * MS, w->now_ns), -EAGAIN);
	w->cut[3][1] = false;
	world_run(w, 3);
	assert_int_equal(core_timing_set(core, 100 * MS, 1000 * MS, w->now_ns), 0);
	world_run(w, 3);
	assert_int_equal(world_events(w, 1, CORE_EVENT_PEER_SILENT), 0);
	world_free(w);
}

static void a_path_that_returns_is_no_replay(void **state)
{
	struct world *w = world_formed(2);
	u8 buf[CORE_HB_SIZE];

	assert_int_equal(core_peer_set(w->node[2], 1, 3), 0);
	for (int turn = 0; turn < 2; turn++) {
		assert_int_equal(core_peer_set(w->node[1], 2, 3), 0);
		assert_int_equal(world_send(w, 1, 2, 2), CORE_DROP_NONE);
		assert_int_equal(core_peer_set(w->node[1], 2, 1), 0);
		assert_int_equal(core_transmit(w->node[1], 2, 2, w->now_ns, buf), -ENOENT);
		assert_int_equal(w->node[1]->peer[2].path[0].state, CORE_PATH_UP);
	}
	world_free(w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_safety_timeout_renews_but_never_revives),
		cmocka_unit_test(the_lease_follows_the_timeout),
		cmocka_unit_test(a_shorter_timeout_waits_for_fresh_heartbeats),
		cmocka_unit_test(a_path_that_returns_is_no_replay),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
