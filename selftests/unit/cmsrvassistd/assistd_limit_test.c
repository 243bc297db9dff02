// SPDX-License-Identifier: GPL-2.0-or-later
/* More services than a process may usually open files; and when it may not open them. */
#include "assistd_world_files.h"

#define FEW		30	/* of descriptors: less than there are services */

static void services_add(struct assist_message *m, const char *command)
{
	static char name[CONF_SERVICES_MAX][16];

	for (int i = 0; i < CONF_SERVICES_MAX; i++) {
		snprintf(name[i], sizeof(name[i]), "s%d", i);
		/* Without descriptors the daemon cannot find the processes for SIGTERM. */
		service_add(m, name[i], command, 1000000);
	}
}

static void world_limit(rlim_t soft, rlim_t hard)
{
	daemon_files = (struct rlimit){ .rlim_cur = soft, .rlim_max = hard };
	world_need();
	ready(5);
}

static void soft_limit_is_no_limit(void **state)
{
	struct assist_message m;
	char command[200];

	world_limit(FEW, 1000);
	snprintf(command, sizeof(command), "ulimit -Sn >> %s/soft; exec sleep 1000", top);
	package_init(&m, ASSIST_START, 1);
	services_add(&m, command);
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	/* What services get is what the daemon was given. */
	wait_file("soft", "30\n30\n30\n");
	assert_false(file_has("soft", "1000"));
}

static void lack_moves_the_package(void **state)
{
	struct assist_message m;

	world_limit(FEW, FEW);
	package_init(&m, ASSIST_START, 1);
	services_add(&m, "exec sleep 1000");
	put(&m);
	expect(ASSIST_STARTED, PKG_RESTART);
	assert_int_equal(got.head.clean, 1);
	/* PKG_RESTART would reset the node. */
	m.head.run = 2;
	m.package.fail_fast = true;
	put(&m);
	expect(ASSIST_STARTED, PKG_UNABLE);
	assert_int_equal(got.head.clean, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(soft_limit_is_no_limit, world_up, world_down),
		cmocka_unit_test_setup_teardown(lack_moves_the_package, world_up, world_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
