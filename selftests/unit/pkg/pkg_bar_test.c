// SPDX-License-Identifier: GPL-2.0-or-later
/* failure_timeout */
#include "pkg_world_setup.h"
#include <pkg/base/pkg_table.h>

#define S	CORE_NS_PER_S

static struct conf_package *begin(u16 nodes, u64 timeout_ns)
{
	struct conf_package *web;

	world_begin(nodes, 3);
	web = package_add("web");
	web->failure_timeout_ns = timeout_ns;
	return web;
}

static void fail_on(u16 node)
{
	assert_int_equal(w.node[node].truth[0].is, UP);
	service_exit(node, 0, 0);
	world_run(200 * MS);
}

/* The nodes on which switching is disabled after so many more seconds, as digits. */
static int barred_after(u32 seconds)
{
	int digits = 0;

	world_skip(seconds * S);
	world_run(200 * MS);
	for (u16 n = 1; n <= w.nodes; n++)
		if (switched_off(0, n))
			digits = 10 * digits + n;
	return digits;
}

static void each_node_has_its_own_time(void **state)
{
	begin(3, 60 * S);
	world_form();
	assert_int_equal(ask(1, PKG_OP_MOVE, "web", 2), PKG_DONE);
	fail_on(2);
	assert_int_equal(barred_after(30), 2);
	fail_on(1);
	assert_int_equal(status(0).expiring[0], 3);
	assert_int_equal(barred_after(28), 12);
	assert_int_equal(barred_after(4), 1);
	assert_true(status(0).expired);
	assert_int_equal(barred_after(24), 1);
	assert_int_equal(barred_after(6), 0);
	assert_int_equal(status(0).node, 3);
}

static void package_without_a_node_starts_again(void **state)
{
	begin(1, 10 * S);
	w.start_outcome[0] = PKG_RESTART;
	world_form();
	assert_int_equal(barred_after(9), 1);
	assert_int_equal(barred_after(3), 0);
	assert_int_equal(w.node[1].truth[0].is, UP);
}

static void instance_starts_again(void **state)
{
	begin(3, 10 * S)->type = CONF_MULTI_NODE;
	world_form();
	fail_on(2);
	assert_int_equal(status(0).expiring[0], 2);
	assert_int_equal(barred_after(8), 2);
	assert_int_equal(barred_after(4), 0);
	assert_int_equal(w.node[2].truth[0].is, UP);
}

static void never_without_the_keyword(void **state)
{
	struct conf_package *web = begin(3, 0);

	world_form();
	fail_on(1);
	assert_int_equal(barred_after(1000), 1);
	for (u32 round = 0; round < 3; round++) {
		web->failure_timeout_ns = round == 1 ? 0 : 10 * S;
		for (u16 n = 1; n <= 3; n++)
			pkg_configure(w.node[n].pkg, conf);
		if (!round)
			fail_on(2);
		assert_int_equal(barred_after(round ? 100 : 0), 12);
	}
}

static void never_what_an_administrator_has_disabled(void **state)
{
	begin(4, 10 * S);
	world_form();
	/* Before the failure, after it, and without one. */
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 1), PKG_DONE);
	fail_on(1);
	fail_on(2);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 2), PKG_DONE);
	assert_int_equal(ask(1, PKG_OP_DISABLE, "web", 4), PKG_DONE);
	fail_on(3);
	assert_int_equal(barred_after(100), 124);
}

static void never_after_a_failed_halt(void **state)
{
	begin(3, 10 * S);
	world_form();
	fail_on(1);
	w.halt_outcome[0] = PKG_NO_RESTART;
	fail_on(2);
	assert_int_equal(barred_after(100), 12);
	assert_int_equal(ask(1, PKG_OP_HALT, "web", 0), PKG_DONE);
	assert_int_equal(barred_after(100), 2);
	assert_false(status(0).auto_run);

	begin(3, 10 * S)->node_fail_fast = true;
	world_form();
	world_run(2000 * MS);
	w.halt_outcome[0] = PKG_TIMEOUT;
	fail_on(1);
	assert_true(w.node[1].toc);
	world_notice();
	assert_int_equal(barred_after(100), 1);
}

static void policy_set(enum conf_recovery_policy policy)
{
	conf->package[0].recovery_policy = policy;
	for (u16 n = 1; n <= w.nodes; n++)
		pkg_configure(w.node[n].pkg, conf);
	world_run(200 * MS);
}

static void automatic_recovery_also_enables_what_manual_has_left(void **state)
{
	begin(3, 60 * S)->recovery_policy = CONF_RECOVERY_MANUAL;
	world_form();
	assert_int_equal(ask(2, PKG_OP_DISABLE, "web", 3), PKG_DONE);
	w.halt_outcome[0] = PKG_NO_RESTART;
	fail_on(1);
	assert_int_equal(ask(2, PKG_OP_ENABLE, "web", 0), PKG_DONE);
	assert_int_equal(barred_after(100), 13);
	policy_set(CONF_RECOVERY_AUTOMATIC);
	assert_int_equal(barred_after(100), 3);
}

static void fail_fast_and_a_new_coordinator(void **state)
{
	begin(3, 60 * S)->service[0].fail_fast = true;
	world_form();
	world_run(2000 * MS);
	fail_on(1);
	assert_true(w.node[1].toc);
	world_skip(20 * S);
	world_notice();
	assert_int_equal(barred_after(38), 1);
	assert_int_equal(barred_after(4), 0);
}

static void record_has_room_for_24(void **state)
{
	struct pkg_record in = { .version = 1, .name = "web", .expired = true }, out;
	u8 data[PKG_RECORD_MAX];

	for (u16 i = 0; i < 30; i++) {
		pkg_bit_set(in.disabled, 8 * i + 5, true);
		pkg_bit_set(in.expiring, 8 * i + 5, i % 3);
	}
	assert_true(pkg_record_decode(&out, data, (u16)pkg_record_encode(&in, data)));
	memset(in.expiring + PKG_EXPIRING_MAX, 0, PKG_NODE_BYTES - PKG_EXPIRING_MAX);
	assert_memory_equal(out.expiring, in.expiring, PKG_NODE_BYTES);
	assert_memory_equal(out.disabled, in.disabled, PKG_NODE_BYTES);
	assert_true(out.expired);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_node_has_its_own_time),
		cmocka_unit_test(package_without_a_node_starts_again),
		cmocka_unit_test(instance_starts_again),
		cmocka_unit_test(never_without_the_keyword),
		cmocka_unit_test(never_what_an_administrator_has_disabled),
		cmocka_unit_test(never_after_a_failed_halt),
		cmocka_unit_test(automatic_recovery_also_enables_what_manual_has_left),
		cmocka_unit_test(fail_fast_and_a_new_coordinator),
		cmocka_unit_test(record_has_room_for_24),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
