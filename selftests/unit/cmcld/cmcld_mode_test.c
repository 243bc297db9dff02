// SPDX-License-Identifier: GPL-2.0-or-later
/* Whole cmclds: an idle node begins nothing while the kernel keeps it in that mode (rule 24). */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmcld_demo_nodes.h"

#define LOCKED(expression) ({					\
	pthread_mutex_lock(&fake_lock);				\
	bool result_ = (expression);				\
	pthread_mutex_unlock(&fake_lock);			\
	result_; })

#define AWAIT(condition) do {					\
	u64 until_ns = base_clock_ns() + PATIENCE_NS;		\
	while (!LOCKED(condition)) {				\
		assert_true(base_clock_ns() < until_ns);	\
		hear();						\
	}							\
} while (0)

static bool is_idle(int i)
{
	return fake_node[i]->core->isolation.mode == CORE_MODE_IDLE;
}

static void hold_is_refused_and_start_waits(void **state)
{
	const struct hold_thing thing = { .kind = HOLD_VG, .id = "uuid", .name = "data" };

	for (int i = 1; i <= NODES; i++)
		node_start(i);
	for (int i = 1; i <= NODES; i++)
		ask(i, &(struct cmcld_request){ .op = CMCLD_OP_FORM });
	for (int i = 1; i <= NODES; i++)
		wait_done(i, 0);
	AWAIT(is_idle(2));

	LOCKED(fake_node[2]->keeps_mode = true);
	ask(2, &(struct cmcld_request){ .op = CMCLD_OP_HOLD, .thing = thing });
	wait_done(2, EAGAIN);
	ask(1, &(struct cmcld_request){ .op = CMCLD_OP_RUN_PACKAGE, .package = "web", .node = 2 });
	AWAIT(fake_node[2]->modes_refused > 5);
	assert_int_equal(node[2].assistant.running, 0);

	LOCKED(fake_node[2]->keeps_mode = false);
	wait_done(1, 0);
	assert_int_not_equal(node[2].assistant.running, 0);
	assert_false(LOCKED(is_idle(2)));

	ask(1, &(struct cmcld_request){ .op = CMCLD_OP_HALT_PACKAGE, .package = "web" });
	wait_done(1, 0);
	AWAIT(is_idle(2));
}

static int setup(void **state)
{
	const char *const packages[] = {
		"package_name web\nauto_run no\nservice_name web\nservice_cmd /bin/true\n", NULL,
	};

	conf = demo_conf("MEMBER_TIMEOUT 4s\nISOLATION_TIMEOUT 5min\n", 146, packages);
	return nodes_setup();
}

static int teardown(void **state)
{
	nodes_teardown();
	free(conf);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(hold_is_refused_and_start_waits) };

	return cmocka_run_group_tests(tests, setup, teardown);
}
