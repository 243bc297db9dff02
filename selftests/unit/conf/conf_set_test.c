// SPDX-License-Identifier: GPL-2.0-or-later
/* What --set and --unset make of a file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <conf/conf_set.h>

#define NODES	"node_name a\nnode_name b\n"
#define ONE	"service_name a\n  ocf_param x=1\n  ocf_param xy=2\n"
#define TWO	"service_name b\n  service_restart 1\n"
#define HOST(name, address) "NODE_NAME " name "\nNETWORK_INTERFACE e\nHEARTBEAT_IP " address "\n"

/* A @file in capitals is the cluster's. A @result without a line feed is a part of the refusal. */
static const struct {
	const char *file;
	struct conf_setting setting;
	const char *result;
} cases[] = {
	{ "priority 1\n" ONE, { .text = "PRIORITY=2" }, "PRIORITY \"2\"\n" ONE },
	{ "pev_ab 1\n", { .text = "pev_b=a:\"=\\ #" }, "pev_ab 1\npev_b \"a:\\\"=\\\\ #\"\n" },
	{ NODES, { .text = "node_name=c" }, "node_name \"c\"\n" },
	{ NODES, { "node_name=c", .again = true }, NODES "node_name \"c\"\n" },
	{ NODES, { .text = "node_name+=a" }, NODES },
	{ NODES, { "node_name=a", .unset = true }, "node_name b\n" },
	{ NODES, { "vg", .unset = true }, NODES },
	{ ONE TWO, { .text = "a:service_restart=2" }, ONE "service_restart \"2\"\n" TWO },
	{ ONE, { .text = "ocf_param=x=3" },
	  "service_name a\nocf_param \"x=3\"\n  ocf_param xy=2\n" },
	{ ONE "ocf_agent o\n" TWO, { .text = "ocf_param=z=3" },
	  ONE "ocf_agent o\nocf_param \"z=3\"\n" TWO },
	{ ONE "ocf_agent o\n" TWO "ocf_agent o\n", { .text = "ocf_param=z=3" }, "one of: a, b" },
	{ ONE, { "ocf_param=xy", .unset = true }, "service_name a\n  ocf_param x=1\n" },
	{ ONE TWO, { "service_name=a", .unset = true }, TWO },
	{ TWO, { .text = "service_name=c" }, "service_name \"c\"\n  service_restart 1\n" },
	{ "m/PORT 1\nm/EXPORT 2\n", { .text = "port=3" }, "port \"3\"\nm/EXPORT 2\n" },
	{ "ip_subnet fd::/64\nip_subnet fe::/64\n", { .text = "fd:::ip_address+=fd::1" },
	  "ip_subnet fd::/64\nip_address \"fd::1\"\nip_subnet fe::/64\n" },
	{ HOST("a", "1") HOST("b", "2"), { .text = "b:e:HEARTBEAT_IP=3" },
	  HOST("a", "1") HOST("b", "\"3\"") },
	{ HOST("a", "1") HOST("b", "2"), { "NODE_NAME=a", .unset = true }, HOST("b", "2") },
	{ HOST("a", "1") HOST("b", "2"), { .text = "HEARTBEAT_IP=3" }, "one of: a:e, b:e" },
	{ HOST("a", "1"), { .text = "priority=3" }, "add the package's name" },
	{ ONE TWO, { .text = "service_restart=2" }, "one of: a, b" },
	{ ONE TWO, { .text = "service_name=c" }, "several such blocks" },
	{ NODES, { .text = "fs_type=xfs" }, "below fs_name, and there is none" },
	{ NODES, { .text = "priority" }, "KEYWORD=VALUE" },
	{ NODES, { .text = "priority=" }, "--unset" },
	{ NODES, { .text = "priority+=1" }, "one value" },
	{ NODES, { .text = "email_id+=a@b" }, "whole list" },
	{ NODES, { .text = "pev_a=1\nvg x" }, "line break" },
	{ NODES, { .text = "package_name=q" }, "cannot be renamed" },
	{ NODES, { "priorty", .unset = true }, "no such keyword" },
};

static void settings_change_their_lines(void **state)
{
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char text[400], reason[400];
		struct conf_out out = conf_out_start(text, sizeof(text));
		struct conf_out why = conf_out_start(reason, sizeof(reason));

		if (!conf_set(cases[i].file, *cases[i].file >= 'a', &cases[i].setting, &out, &why))
			assert_string_equal(text, cases[i].result);
		else if (!strstr(reason, cases[i].result))
			fail_msg("%s: %s", cases[i].setting.text, reason);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(settings_change_their_lines) };

	cmocka_set_message_output(CM_OUTPUT_TAP);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
