// SPDX-License-Identifier: GPL-2.0-or-later
/* Rule 35, on node 1 of three. */
#include "core_world.h"

#define TIMEOUT		(60000 * MS)
#define CLOSING_NS	(200 * MS)

static void cut(struct world *w, u16 peer, bool is_cut)
{
	w->cut[1][peer] = w->cut[peer][1] = is_cut;
}

static struct world *formed(enum core_isolation_mode mode)
{
	struct world *w = world_formed(3);

	assert_int_equal(core_isolation_set(w->node[1], TIMEOUT, mode, w->now_ns), 0);
	return w;
}

/* Node 3 has been silent, but node 2 keeps up the lease. */
static struct world *partly_cut(enum core_isolation_mode mode)
{
	struct world *w = formed(mode);

	cut(w, 3, true);
	world_run(w, 5);
	assert_false(core_isolation_advance(w->node[1], w->now_ns));
	return w;
}

static struct world *closing(void)
{
	struct world *w = formed(CORE_MODE_PURGE);

	cut(w, 2, true);
	cut(w, 3, true);
	while (!core_isolation_advance(w->node[1], w->now_ns))
		world_run(w, 1);
	return w;
}

static void exclude(struct world *w)
{
	struct core_view view = world_view(2, 1 << 2 | 1 << 3);

	for (u16 id = 2; id <= 3; id++) {
		assert_int_equal(world_accept(w, id, &view, 1), 0);
		assert_int_equal(core_install(w->node[id], &view, w->now_ns), 0);
	}
	cut(w, 2, false);
	world_send(w, 2, 1, 0);
}

static void shut(struct world *w)
{
	assert_true(core_isolation_advance(w->node[1], w->now_ns));
	core_isolation_confirm(w->node[1], w->now_ns);
	assert_int_equal(w->node[1]->isolation.state, CORE_ISOLATION_PURGING);
}

static void ends_with(struct world *w, enum core_verdict verdict)
{
	assert_int_equal(core_check(w->node[1], w->now_ns), verdict);
	world_free(w);
}

static void ends_at(struct world *w, u64 end_ns, enum core_verdict verdict)
{
	while (w->now_ns < end_ns - 1) {
		assert_int_equal(core_pet(w->node[1], w->now_ns), 0);
		w->now_ns += end_ns - w->now_ns > 100 * MS ? 100 * MS : end_ns - w->now_ns - 1;
	}
	assert_int_equal(core_check(w->node[1], w->now_ns++), CORE_VERDICT_NONE);
	ends_with(w, verdict);
}

static void a_purge_ends_only_behind_shut_gates(void **state)
{
	struct world *w = partly_cut(CORE_MODE_PURGE);
	struct core *core = w->node[1];

	assert_int_equal(core_purge_end(core, w->now_ns), -EBUSY);
	exclude(w);
	assert_int_equal(world_send(w, 1, 2, 0), -1);
	assert_int_equal(core_disarm(core, true, w->now_ns), -EBUSY);
	assert_int_equal(core_isolation_set(core, TIMEOUT, CORE_MODE_IDLE, w->now_ns), -ESTALE);
	assert_int_equal(core_resign(core, w->now_ns), -EINPROGRESS);
	assert_true(core_isolation_advance(core, w->now_ns));
	assert_int_equal(core_purge_end(core, w->now_ns), -EBUSY);
	shut(w);
	assert_true(core_isolation_advance(core, w->now_ns));
	assert_int_equal(core_purge_end(core, w->now_ns), 0);
	assert_false(core_isolation_advance(core, w->now_ns));
	assert_int_equal(core_deadline_ns(core), CORE_NEVER);
	assert_int_equal(world_send(w, 1, 2, 0), -1);
	assert_int_equal(core_arm(core, w->now_ns), -EBUSY);
	ends_with(w, CORE_VERDICT_NONE);
}

static void a_node_that_gives_up_purges(void **state)
{
	struct world *w = closing();

	core_isolation_confirm(w->node[1], w->now_ns);
	assert_int_equal(core_purge_end(w->node[1], w->now_ns), -EBUSY);
	assert_int_equal(core_resign(w->node[1], w->now_ns), -EINPROGRESS);
	assert_int_equal(core_purge_end(w->node[1], w->now_ns), 0);
	ends_with(w, CORE_VERDICT_NONE);
}

static void other_modes_reset(void **state)
{
	struct world *w = partly_cut(CORE_MODE_GATES);

	assert_int_equal(core_resign(w->node[1], w->now_ns), -EBUSY);
	exclude(w);
	ends_with(w, CORE_VERDICT_EVICTED);
}

static void an_exclusion_without_a_recent_silence_resets(void **state)
{
	struct world *w = partly_cut(CORE_MODE_PURGE);

	cut(w, 3, false);
	world_run(w, 13);
	assert_int_equal(core_resign(w->node[1], w->now_ns), -EBUSY);
	exclude(w);
	ends_with(w, CORE_VERDICT_EVICTED);
}

static void an_exclusion_during_a_shutdown_resets(void **state)
{
	struct world *w = partly_cut(CORE_MODE_PURGE);

	core_shutdown(w->node[1], w->now_ns, TIMEOUT);
	exclude(w);
	ends_with(w, CORE_VERDICT_EVICTED);
}

static void the_gates_get_a_fifth_of_the_timeout(void **state)
{
	struct world *w = partly_cut(CORE_MODE_PURGE);

	exclude(w);
	ends_at(w, w->now_ns + CLOSING_NS, CORE_VERDICT_GATES);
}

static void the_gates_shut_within_the_lease(void **state)
{
	struct world *w = closing();

	world_run(w, 1);
	exclude(w);
	assert_true(core_purge_begun(w->node[1]));
	assert_true(core_quorum_lease_ns(w->node[1]) < w->now_ns + CLOSING_NS);
	ends_at(w, core_quorum_lease_ns(w->node[1]), CORE_VERDICT_GATES);
}

static void a_late_purge_resets(void **state)
{
	struct world *w = partly_cut(CORE_MODE_PURGE);
	u64 end_ns = w->now_ns + CORE_PURGE_NS;

	exclude(w);
	shut(w);
	/* More heartbeats of the new view do not prolong it. */
	world_run(w, 5);
	ends_at(w, end_ns, CORE_VERDICT_PURGE);
}

static void the_safety_timer_stays_armed(void **state)
{
	struct world *w = partly_cut(CORE_MODE_PURGE);

	exclude(w);
	shut(w);
	core_detached(w->node[1], w->now_ns);
	world_run(w, 5);
	assert_int_equal(core_purge_end(w->node[1], w->now_ns), -ETIME);
	ends_with(w, CORE_VERDICT_DETACHED);
}

static void gates_that_leak_end_the_purge(void **state)
{
	struct world *w = partly_cut(CORE_MODE_PURGE);

	exclude(w);
	shut(w);
	world_run(w, 2);
	core_isolation_revoke(w->node[1]);
	assert_int_equal(core_purge_end(w->node[1], w->now_ns), -ETIME);
	ends_with(w, CORE_VERDICT_GATES);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_purge_ends_only_behind_shut_gates),
		cmocka_unit_test(a_node_that_gives_up_purges),
		cmocka_unit_test(other_modes_reset),
		cmocka_unit_test(an_exclusion_without_a_recent_silence_resets),
		cmocka_unit_test(an_exclusion_during_a_shutdown_resets),
		cmocka_unit_test(the_gates_get_a_fifth_of_the_timeout),
		cmocka_unit_test(the_gates_shut_within_the_lease),
		cmocka_unit_test(a_late_purge_resets),
		cmocka_unit_test(the_safety_timer_stays_armed),
		cmocka_unit_test(gates_that_leak_end_the_purge),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
