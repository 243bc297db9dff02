// SPDX-License-Identifier: GPL-2.0-or-later
/* What cmvgchange asks of cmlvmd, and what it says of the answers. */
#include "cmd_asks.h"

#define run(...) command_run(cmvgchange_main, (char *[]){ "cmvgchange", ##__VA_ARGS__, NULL })

static void op_any(struct ipc_request *request, json_t *args, void *arg)
{
	const char *vg = json_string_value(json_object_get(args, "vg"));
	char *text = json_dumps(args, JSON_COMPACT | JSON_SORT_KEYS);

	if (!strcmp(vg, "busy"))
		ipc_reply_error(request, EBUSY, "busy is held by n2 for package db");
	else
		ipc_reply_result(request, json_pack("{s:s}", "message", text));
	free(text);
}

static void op_status(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_pack(
		"{s:[{s:s,s:b,s:b,s:s,s:s,s:s,s:s,s:i},"
		"{s:s,s:b,s:b,s:n,s:n,s:n,s:s,s:i}]}", "vgs",
		"name", "vg_db", "aware", 1, "active", 1, "mode", "exclusive", "holder", "n1",
		"for", "package db", "reservation", "held", "missing", 1,
		"name", "vg_root", "aware", 0, "active", 0, "mode", "holder", "for",
		"reservation", "none", "missing", 0));
}

static int serve(void **state)
{
	static const struct ipc_op ops[] = {
		{ "activate", IPC_ROLE_MONITOR, op_any },
		{ "deactivate", IPC_ROLE_MONITOR, op_any },
		{ "repair", IPC_ROLE_MONITOR, op_any },
		{ "aware", IPC_ROLE_MONITOR, op_any },
		{ "status", IPC_ROLE_MONITOR, op_status },
		{ }
	};

	return daemon_play("cmlvmd.sock", ops);
}

static void requests(void **state)
{
	assert_int_equal(run("-v", "-c", "y", "vg_db"), 0);
	assert_string_equal(out, "{\"aware\":true,\"vg\":\"vg_db\"}\n");
	assert_int_equal(run("-v", "-c", "n", "vg_db"), 0);
	assert_string_equal(out, "{\"aware\":false,\"vg\":\"vg_db\"}\n");
	assert_int_equal(run("-v", "-a", "e", "vg_db"), 0);
	assert_non_null(strstr(out, "(cmvgchange)\",\"mode\":\"exclusive\",\"vg\":\"vg_db\"}"));
	assert_int_equal(run("-v", "-a", "r", "vg_db"), 0);
	assert_non_null(strstr(out, "\"mode\":\"read_only\""));
	assert_int_equal(run("-v", "-a", "n", "vg_db"), 0);
	assert_string_equal(out, "{\"force\":false,\"vg\":\"vg_db\"}\n");
	assert_int_equal(run("-a", "n", "vg_db"), 0);
	assert_string_equal(out, "");
}

static void mirrors(void **state)
{
	assert_int_equal(run("-v", "-a", "e", "-f", "vg_db"), 0);
	assert_non_null(strstr(out, "{\"accept_stale\":true,"));
	assert_int_equal(run("-v", "-a", "e", "-x", "/dev/sdb", "/dev/md/db"), 0);
	assert_non_null(strstr(out, "{\"discard\":[\"/dev/sdb\"],"));
	assert_int_equal(run("-v", "-r", "vg_db"), 0);
	assert_string_equal(out, "{\"vg\":\"vg_db\"}\n");
	assert_int_equal(run("-v", "-r", "vg_db", "/dev/sdc"), 0);
	assert_string_equal(out, "{\"disks\":[\"/dev/sdc\"],\"vg\":\"vg_db\"}\n");
	assert_int_equal(run("-a", "n", "-f", "vg_db"), 2);
	assert_int_equal(run("-a", "e", "-f", "vg_db", "vg_web"), 2);
	assert_int_equal(run("-a", "e", "-x", "sdb", "vg_db"), 2);
	assert_int_equal(run("-r", "vg_db", "vg_web"), 2);
	assert_int_equal(run("-r"), 2);
}

static void refusals(void **state)
{
	assert_int_equal(run("-a", "e", "busy", "vg_db"), 1);
	assert_string_equal(err, "cmvgchange: busy is held by n2 for package db\n");
	assert_int_equal(run("-a", "y", "vg_db"), 2);
	assert_int_equal(run("-a", "e"), 2);
	assert_int_equal(run("-l", "-c", "y", "vg_db"), 2);
	assert_int_equal(run("vg_db"), 2);
}

static void list(void **state)
{
	assert_int_equal(run("-l"), 0);
	assert_non_null(strstr(out, "\nvg_db                cluster    exclusive  held     "));
	assert_non_null(strstr(out, " n1           package db\n"));
	assert_non_null(strstr(out, "1 of its disks are missing"));
	assert_non_null(strstr(out, "\nvg_root              ordinary   inactive"));
	assert_int_equal(run("-l", "vg_db"), 0);
	assert_null(strstr(out, "vg_root"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(requests),
		cmocka_unit_test(mirrors),
		cmocka_unit_test(refusals),
		cmocka_unit_test(list),
	};

	return cmocka_run_group_tests(tests, serve, daemon_stop);
}
