// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Linked into each test program of the copy.  The environment steers it:
 *
 *   NEGATE_CHOSEN   the number of the condition to negate
 *   NEGATE_CPU_MS   SIGPROF ends the process after so much CPU time
 *   NEGATE_REPORT   at the exit, print the numbers of the conditions that were reached
 *   NEGATE_TEST     the only cmocka test to run; "list" prints the names of all
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/time.h>
#include <cmocka.h>

#include "negate.h"

int negate_chosen;
_Bool negate_reached[NEGATE_NUMBERS];

static void report(void)
{
	const char *first = (const char *)negate_reached, *end = first + NEGATE_NUMBERS;

	printf("\nnegate reached:");
	for (const char *at = first; (at = memchr(at, 1, end - at)); at++)
		printf(" %td", at - first);
	printf("\n");
}

static __attribute__((constructor)) void begin(void)
{
	long ms = strtol(getenv("NEGATE_CPU_MS") ?: "0", NULL, 10);
	struct itimerval limit = { .it_value = { ms / 1000, ms % 1000 * 1000 } };

	negate_chosen = (int)strtol(getenv("NEGATE_CHOSEN") ?: "0", NULL, 10);
	setitimer(ITIMER_PROF, &limit, NULL);
	/* Crashes are expected, and need no core dump. */
	prctl(PR_SET_DUMPABLE, 0);
	if (getenv("NEGATE_REPORT"))
		atexit(report);
}

/* The linker's --wrap leads cmocka_run_group_tests() here.  The simulator has no cmocka. */
extern typeof(_cmocka_run_group_tests) __real__cmocka_run_group_tests __attribute__((weak));

int __wrap__cmocka_run_group_tests(const char *group, const struct CMUnitTest *tests, size_t count,
				   CMFixtureFunction setup, CMFixtureFunction teardown)
{
	const char *only = getenv("NEGATE_TEST");
	int failed = 0;

	if (!only)
		return __real__cmocka_run_group_tests(group, tests, count, setup, teardown);
	for (size_t i = 0; i < count; i++) {
		if (!strcmp(only, "list"))
			printf("negate test: %s\n", tests[i].name);
		else if (!strcmp(only, tests[i].name))
			failed += __real__cmocka_run_group_tests(group, &tests[i], 1, setup,
								 teardown);
	}
	return failed;
}
