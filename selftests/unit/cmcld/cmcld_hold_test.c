// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A volume group between whole cmclds: one has it, the others are told who, and it is free
 * when its holder is dead or has released it.
 */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmcld_demo_nodes.h"

static const char parameters[] =
	"MEMBER_TIMEOUT 4000000\n"
	"AUTO_START_TIMEOUT 30000000\n";

static struct cmcld_request request_of(enum cmcld_op op, const char *purpose)
{
	struct cmcld_request request = { .op = op };

	request.thing = (struct hold_thing){ .kind = HOLD_VG, .id = "uuid", .name = "data" };
	snprintf(request.thing.purpose, sizeof(request.thing.purpose), "%s", purpose);
	return request;
}

static void hold(int i, int code, const char *purpose)
{
	const struct cmcld_request request = request_of(CMCLD_OP_HOLD, purpose);

	ask(i, &request);
	wait_done(i, code);
}

static void release(int i, int code)
{
	const struct cmcld_request request = request_of(CMCLD_OP_RELEASE, "");

	ask(i, &request);
	wait_done(i, code);
}

/* As node @i knows. */
static struct hold_status known(int i)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);
	struct hold_status status = { };

	if (snapshot && snapshot->hold_count)
		status = snapshot->hold[0];
	cmcld_snapshot_put(node[i].publisher);
	return status;
}

/* The node that was asked to form the cluster is in it a moment before the others. */
static void wait_member(int i)
{
	u64 until = base_clock_ns() + PATIENCE_NS;
	u64 epoch = 0;

	while (!epoch && base_clock_ns() < until) {
		const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(node[i].publisher);

		epoch = snapshot ? snapshot->view.epoch : 0;
		cmcld_snapshot_put(node[i].publisher);
		hear();
	}
	assert_int_not_equal(epoch, 0);
}

static void nobody_outside_a_cluster(void **state)
{
	const struct cmcld_request form = { .op = CMCLD_OP_FORM };
	int i;

	for (i = 1; i <= NODES; i++)
		node_start(i);
	hold(2, ENOTCONN, "package db");
	ask(1, &form);
	wait_done(1, 0);
	for (i = 1; i <= NODES; i++)
		wait_member(i);
}

static void one_node_has_it(void **state)
{
	hold(2, 0, "package db");
	assert_string_equal(node[2].text, "volume group data is held by node n2");
	assert_int_equal(known(2).node, 2);
	hold(3, EBUSY, "me");
	assert_string_equal(node[3].text, "volume group data is held by node n2 for package db");
	release(3, EPERM);
	hold(2, 0, "package web");
	hold(1, EBUSY, "me");
	assert_non_null(strstr(node[1].text, "for package web"));
	release(2, 0);
	release(2, EALREADY);
	hold(3, 0, "me");
}

static void a_holder_does_not_leave(void **state)
{
	const struct cmcld_request leave = { .op = CMCLD_OP_LEAVE, .force = true };

	ask(3, &leave);
	wait_done(3, EBUSY);
	assert_non_null(strstr(node[3].text, "cmvgchange -a n data on n3"));
	assert_false(node[3].left);
	hold(1, EBUSY, "me");
}

static void the_dead_have_nothing(void **state)
{
	const struct cmcld_request request = request_of(CMCLD_OP_HOLD, "package db");
	u64 until = base_clock_ns() + PATIENCE_NS;

	ask(2, &request);
	wait_done(2, EBUSY);
	node_stop(3);
	/* Refused for as long as its death has not been noticed. */
	do {
		ask(2, &request);
		while (!node[2].done && base_clock_ns() < until)
			hear();
	} while (node[2].code == EBUSY && base_clock_ns() < until);
	assert_true(node[2].done);
	assert_int_equal(node[2].code, 0);
	assert_int_equal(node[2].former, 3);
	assert_int_equal(known(2).node, 2);
	release(2, 0);
}

static int setup(void **state)
{
	conf = demo_conf(parameters, 147, (const char *const[]){ NULL });
	return conf ? nodes_setup() : -1;
}

static int teardown(void **state)
{
	if (conf)
		nodes_teardown();
	free(conf);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nobody_outside_a_cluster),
		cmocka_unit_test(one_node_has_it),
		cmocka_unit_test(a_holder_does_not_leave),
		cmocka_unit_test(the_dead_have_nothing),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
