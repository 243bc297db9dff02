// SPDX-License-Identifier: GPL-2.0-or-later
/* An error is shown for the failure that it belongs to, and for no later one. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmcld_errors.h"

static struct cmcld_errors errors;

#define current(...) cmcld_errors_current(&errors, "web", &(struct pkg_status){ __VA_ARGS__ })

static void it_belongs_to_one_run_and_to_a_failure(void **state)
{
	cmcld_errors_set(&errors, "web", 1, 5, "denied");
	assert_string_equal(current(.run = 5, .why = PKG_WHY_RUN_RESTART)->text, "denied");
	assert_non_null(current(.run = 6, .why = PKG_WHY_SERVICE, .state = PKG_STARTING));
	assert_non_null(current(.run = 5, .state = PKG_RUNNING, .failing = 1));
	assert_null(current(.run = 5, .state = PKG_RUNNING, .why = PKG_WHY_SERVICE));
	assert_null(current(.run = 6, .why = PKG_WHY_SERVICE));
	assert_null(current(.run = 5, .why = PKG_WHY_ADMIN));
	assert_null(current(.run = 5, .why = PKG_WHY_SERVICE, .instance = 2));
	cmcld_errors_set(&errors, "web", 1, 5, "");
	assert_null(current(.run = 5, .why = PKG_WHY_SERVICE));
}

static void it_explains_a_disabled_node_until_the_next_run_there(void **state)
{
	struct pkg_status status = { .run = 6, .node = 2, .disabled = { 1 } };

	cmcld_errors_set(&errors, "web", 1, 5, "denied");
	cmcld_errors_follow(&errors, "web", &status);
	assert_non_null(cmcld_errors_on(&errors, "web", &status, 1));
	assert_null(cmcld_errors_on(&errors, "web", &(struct pkg_status){ .run = 6 }, 1));
	status.barred[0] = 1;
	assert_null(cmcld_errors_on(&errors, "web", &status, 1));
	status.barred[0] = 0;
	cmcld_errors_follow(&errors, "web", &(struct pkg_status){ .run = 7, .node = 1 });
	assert_null(cmcld_errors_on(&errors, "web", &status, 1));
}

static void it_ends_when_another_node_has_overcome_it(void **state)
{
	struct pkg_status status = { .run = 4, .node = 1, .state = PKG_STARTING };

	errors.count = 0;
	status.disabled[0] = 6;
	cmcld_errors_set(&errors, "web", 1, 1, "unknown directive");
	cmcld_errors_set(&errors, "web", 2, 2, "unknown directive");
	cmcld_errors_set(&errors, "web", 3, 3, "disk is full");
	cmcld_errors_follow(&errors, "web", &status);
	assert_non_null(cmcld_errors_on(&errors, "web", &status, 2));
	status.state = PKG_RUNNING;
	assert_null(cmcld_errors_on(&errors, "web", &status, 2));
	assert_non_null(cmcld_errors_on(&errors, "web", &status, 3));

	/* The repair on node 1 says nothing about a failure after it. */
	cmcld_errors_set(&errors, "web", 2, 5, "unknown directive");
	status.run = 6;
	cmcld_errors_follow(&errors, "web", &status);
	assert_non_null(cmcld_errors_on(&errors, "web", &status, 2));
	errors.count = 0;
}

static void an_awaited_probe_is_no_error_and_ends_with_its_start(void **state)
{
	struct pkg_status status = { .run = 6, .node = 1, .state = PKG_STARTING };

	cmcld_errors_set(&errors, "web", 1, 5, "denied");
	cmcld_errors_await(&errors, "web", 1, 6, "refused");
	cmcld_errors_follow(&errors, "web", &status);
	assert_string_equal(cmcld_errors_awaited(&errors, "web", &status), "refused");
	assert_string_equal(current(.run = 5, .why = PKG_WHY_SERVICE)->text, "denied");
	assert_null(current(.run = 6, .why = PKG_WHY_SERVICE));
	status.run = 7;
	assert_null(cmcld_errors_awaited(&errors, "web", &status));
	status.run = 6;
	cmcld_errors_follow(&errors, "web", &(struct pkg_status){ .run = 6, .node = 1 });
	assert_null(cmcld_errors_awaited(&errors, "web", &status));
}

static void the_oldest_makes_room(void **state)
{
	for (u16 node = 1; node <= CMCLD_ERRORS_MAX + 1; node++)
		cmcld_errors_set(&errors, "web", node, node, "denied");
	cmcld_errors_await(&errors, "web", 1, 99, "refused");
	assert_null(current(.run = 1, .why = PKG_WHY_SERVICE));
	assert_non_null(current(.run = 2, .why = PKG_WHY_SERVICE));
	assert_non_null(current(.run = CMCLD_ERRORS_MAX + 1, .why = PKG_WHY_SERVICE));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_belongs_to_one_run_and_to_a_failure),
		cmocka_unit_test(it_explains_a_disabled_node_until_the_next_run_there),
		cmocka_unit_test(it_ends_when_another_node_has_overcome_it),
		cmocka_unit_test(an_awaited_probe_is_no_error_and_ends_with_its_start),
		cmocka_unit_test(the_oldest_makes_room),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
