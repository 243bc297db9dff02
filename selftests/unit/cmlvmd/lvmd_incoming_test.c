// SPDX-License-Identifier: GPL-2.0-or-later
/* n2 receives a guest whose group n1 holds. */
#include "lvmd_state.h"

#include <poll.h>

static int ask_pg(const char *op)
{
	return ask(op, json_pack("{s:s}", "vg", "pg"));
}

static struct fake_hold *start_on_n2(void)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(ask_pg("receive"), -EPERM);
	assert_int_equal(activate_vg("pg"), 0);
	daemon_kill();
	remove_all(in_top("dm/pg"));
	node_set("n2");
	daemon_start();
	return hold_of(get_line(in_top("vg/pg/uuid")));
}

static void stays_until_its_discard(void **state)
{
	const struct fake_hold *hold = start_on_n2();

	assert_int_equal(ask_pg("receive"), 0);
	assert_int_equal(ask_pg("receive"), 0);
	daemon_kill();
	daemon_start();
	poll(NULL, 0, 500);
	assert_non_null(strstr(get_line(in_top("dm/pg/data")), "Writeable"));
	assert_null(not_up("n1"));
	assert_int_equal(ask_pg("discard"), 0);
	assert_int_equal(ask_pg("discard"), 0);
	assert_int_equal(devices_of("pg"), 0);
	assert_string_equal(hold->node, "n1");
	assert_int_equal(fake_keys(&scsi->lun[0], key_of("n1")), 1);
}

static void is_reloaded_under_the_hold(void **state)
{
	struct fake_hold *hold = start_on_n2();
	char *log;

	assert_int_equal(ask_pg("receive"), 0);
	put_file(in_top("dm/pg/data"), "1 1 Writeable\n");
	assert_int_equal(activate_vg("pg"), -EBUSY);
	put_file(in_top("vg/pg/lvs"), "data linear\nbig linear\n");
	hold->dead = true;
	assert_int_equal(activate_vg("pg"), 0);
	assert_true(growing_log_read(in_top("log"), &log) > 0);
	assert_non_null(strstr(log, "--refresh"));
	free(log);
	assert_int_equal(access(in_top("dm/pg/wal"), F_OK), -1);
	assert_int_equal(ask_pg("discard"), 0);
	assert_null(not_up("n2"));
}

static void refuses_volumes_with_metadata(void **state)
{
	start_on_n2();
	put_file(in_top("vg/pg/lvs"), "data thin\n");
	assert_int_equal(ask_pg("receive"), -EOPNOTSUPP);
	assert_int_equal(devices_of("pg"), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(stays_until_its_discard, setup),
		cmocka_unit_test_setup(is_reloaded_under_the_hold, setup),
		cmocka_unit_test_setup(refuses_volumes_with_metadata, setup),
	};

	return cmocka_run_group_tests(tests, world_make, world_remove);
}
