// SPDX-License-Identifier: GPL-2.0-or-later
/* Rules 23 and 24, on node 1 of three. */
#include "core_battery.h"
#include "core_change.h"
#include "core_world.h"

#define TIMEOUT	(3000 * MS)

static void cut(struct world *w, bool is_cut)
{
	for (u16 id = 2; id <= 3; id++) {
		w->cut[1][id] = is_cut;
		w->cut[id][1] = is_cut;
	}
}

static struct world *cut_off(enum core_isolation_mode mode)
{
	struct world *w = world_formed(3);

	assert_int_equal(core_isolation_set(w->node[1], TIMEOUT, mode, w->now_ns), 0);
	cut(w, true);
	while (w->now_ns < core_quorum_lease_ns(w->node[1]) - 200 * MS) {
		assert_false(core_isolation_advance(w->node[1], w->now_ns));
		world_run(w, 1);
	}
	return w;
}

static struct world *isolated(void)
{
	struct world *w = cut_off(CORE_MODE_GATES);

	assert_true(core_isolation_advance(w->node[1], w->now_ns));
	core_isolation_confirm(w->node[1], w->now_ns);
	world_run(w, 10);
	return w;
}

static void ends_with(struct world *w, enum core_verdict verdict)
{
	assert_int_equal(core_check(w->node[1], w->now_ns), verdict);
	world_free(w);
}

static void exclude(struct world *w)
{
	struct core_view view = world_view(2, 1 << 2 | 1 << 3);

	for (u16 id = 2; id <= 3; id++) {
		assert_int_equal(world_accept(w, id, &view, 1), 0);
		assert_int_equal(core_install(w->node[id], &view, w->now_ns), 0);
	}
	cut(w, false);
	world_run(w, 1);
}

static void no_timeout_no_isolation(void **state)
{
	struct world *w = world_formed(3);

	assert_int_equal(core_isolation_set(w->node[1], CORE_NEVER, CORE_MODE_IDLE, w->now_ns),
			 -EINVAL);
	assert_int_equal(core_isolation_set(w->node[1], 0, CORE_MODE_IDLE, w->now_ns), 0);
	cut(w, true);
	world_run(w, 10);
	ends_with(w, CORE_VERDICT_QUORUM_LEASE);
}

static void a_late_confirmation_does_not_count(void **state)
{
	struct world *w = cut_off(CORE_MODE_GATES);

	assert_true(core_isolation_advance(w->node[1], w->now_ns));
	w->now_ns = core_quorum_lease_ns(w->node[1]);
	core_isolation_confirm(w->node[1], w->now_ns);
	ends_with(w, CORE_VERDICT_GATES);
}

static void only_a_lease_opens_the_gates(void **state)
{
	struct world *w = isolated();
	struct core *core = w->node[1];

	assert_int_equal(core_disarm(core, true, w->now_ns), -EBUSY);
	assert_int_equal(core_resign(core, w->now_ns), -EBUSY);
	assert_int_equal(core_isolation_set(core, TIMEOUT, CORE_MODE_IDLE, w->now_ns), -EAGAIN);
	assert_int_equal(core_isolation_set(core, 0, CORE_MODE_GATES, w->now_ns), -EAGAIN);
	assert_int_equal(core_timing_set(core, 100 * MS, 9000 * MS, w->now_ns), -EAGAIN);
	assert_true(core_isolation_advance(core, w->now_ns));
	cut(w, false);
	world_run(w, 2);
	assert_false(core_isolation_advance(core, w->now_ns));
	assert_int_equal(core_deadline_ns(core), core_quorum_lease_ns(core));
	assert_int_equal(world_events(w, 1, CORE_EVENT_ISOLATION), 3);
	ends_with(w, CORE_VERDICT_NONE);
}

static void gates_that_stay_shut_time_out(void **state)
{
	struct world *w = isolated();

	cut(w, false);
	world_run(w, 25);
	ends_with(w, CORE_VERDICT_ISOLATION);
}

static void an_excluded_node_stays_shut(void **state)
{
	struct world *w = isolated();

	exclude(w);
	assert_true(core_isolation_advance(w->node[1], w->now_ns));
	ends_with(w, CORE_VERDICT_EVICTED);
}

static void a_shutdown_ends_the_isolation(void **state)
{
	struct world *w = isolated();

	core_shutdown(w->node[1], w->now_ns, 60000 * MS);
	ends_with(w, CORE_VERDICT_QUORUM_LEASE);
}

static void an_idle_node_needs_a_lease_to_start(void **state)
{
	struct world *w = cut_off(CORE_MODE_IDLE);
	struct core *core = w->node[1];

	assert_int_equal(core_isolation_set(core, TIMEOUT, CORE_MODE_GATES, w->now_ns), -EAGAIN);
	assert_false(core_isolation_advance(core, w->now_ns));
	world_run(w, 35);
	exclude(w);
	assert_int_equal(core_isolation_set(core, TIMEOUT, CORE_MODE_GATES, w->now_ns), -ESTALE);
	assert_int_equal(core_resign(core, w->now_ns), 0);
	ends_with(w, CORE_VERDICT_NONE);
}

static void an_acceptance_leaves_time_to_close(void **state)
{
	struct core_view view = world_view(2, 1 << 1 | 1 << 2);
	struct world *w = world_formed(3);

	assert_int_equal(core_isolation_set(w->node[1], TIMEOUT, CORE_MODE_GATES, w->now_ns), 0);
	w->cut[2][1] = true;
	world_run(w, 9);
	assert_int_equal(world_accept(w, 1, &view, 1), -EAGAIN);
	world_free(w);
	w = isolated();
	assert_int_equal(world_accept(w, 1, &view, 1), 0);
	assert_int_equal(core_install(w->node[1], &view, w->now_ns), -EAGAIN);
	ends_with(w, CORE_VERDICT_NONE);
}

static void a_clock_step_is_waited_out(void **state)
{
	struct world *w = isolated();

	assert_true(core_stood_still(w->node[1], w->now_ns));
	cut(w, false);
	world_run(w, 3);
	assert_false(core_isolation_advance(w->node[1], w->now_ns));
	ends_with(w, CORE_VERDICT_NONE);
}

/* The peers go on returning the last heartbeat from before the step. */
static void a_lease_from_before_a_step_opens_nothing(void **state)
{
	struct world *w = isolated();

	cut(w, false);
	world_run(w, 3);
	assert_int_equal(core_isolation_due_ns(w->node[1], w->now_ns), 0);
	assert_true(core_stood_still(w->node[1], ++w->now_ns));
	assert_true(core_isolation_advance(w->node[1], w->now_ns));
	w->cut[1][2] = w->cut[1][3] = true;
	world_run(w, 2);
	assert_true(core_isolation_advance(w->node[1], w->now_ns));
	ends_with(w, CORE_VERDICT_NONE);
}

static void an_idle_node_starts_nothing_after_a_step(void **state)
{
	struct world *w = world_formed(3);
	struct core *core = w->node[1];

	assert_int_equal(core_isolation_set(core, TIMEOUT, CORE_MODE_IDLE, w->now_ns), 0);
	assert_true(core_stood_still(core, ++w->now_ns));
	assert_int_equal(core_isolation_set(core, TIMEOUT, CORE_MODE_GATES, w->now_ns), -EAGAIN);
	ends_with(w, CORE_VERDICT_NONE);
}

static void a_step_resets_while_the_gates_close(void **state)
{
	struct world *w = cut_off(CORE_MODE_GATES);

	assert_true(core_isolation_advance(w->node[1], w->now_ns));
	assert_false(core_stood_still(w->node[1], w->now_ns));
	ends_with(w, CORE_VERDICT_STOPPED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_timeout_no_isolation),
		cmocka_unit_test(a_clock_step_is_waited_out),
		cmocka_unit_test(a_lease_from_before_a_step_opens_nothing),
		cmocka_unit_test(an_idle_node_starts_nothing_after_a_step),
		cmocka_unit_test(a_step_resets_while_the_gates_close),
		cmocka_unit_test(a_late_confirmation_does_not_count),
		cmocka_unit_test(only_a_lease_opens_the_gates),
		cmocka_unit_test(gates_that_stay_shut_time_out),
		cmocka_unit_test(an_excluded_node_stays_shut),
		cmocka_unit_test(a_shutdown_ends_the_isolation),
		cmocka_unit_test(an_idle_node_needs_a_lease_to_start),
		cmocka_unit_test(an_acceptance_leaves_time_to_close),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
