// SPDX-License-Identifier: GPL-2.0-or-later
/* Which frames leave an isolated node. */
#include "core_gates.h"
#include "core_world.h"

#define OWN4		"0a000001"
#define PACKAGE4	"0a000064"
#define OWN6		"fd000000000000000000000000000001"
#define PACKAGE6	"fd000000000000000000000000000064"
#define TCP		"06"
#define UDP		"11"
#define ICMP6		"3a"
#define IP4(next, from)	"08004500000000004000ff" next "0000" from "0a000002"
#define IP6(next, from)	"86dd600000000000" next "ff" from PACKAGE6
#define ARP(from)	"08060001080006040002020000000001" from "0200000000020a000002"
#define ASK4(from, to)	"08060001080006040001020000000001" from "000000000000" to
#define ASK6(from, sum)	IP6(ICMP6, from) "8700" sum "00000000fe800000000000000000000000000002"

static const struct core_gate_rules rules = {
	.heartbeat_port = 0x14b4,
	.server_port = 0x04d6,
	.port_count = 1, .port = { 0x14b6 },
	.address_count = 2, .address = { { 4, { 10, 0, 0, 1 } }, { 16, { 0xfd, [15] = 1 } } },
};

/* From the type on, and no longer than the decision needs. */
static const char *const passing[] = {
	IP4(UDP, OWN4) "14b414b4", IP4(TCP, OWN4) "14b6c000", IP4(TCP, OWN4) "c00014b6",
	IP6(UDP, OWN6) "14b414b4", IP6(TCP, OWN6) "c00014b6", IP4(TCP, OWN4) "c00004d6",
	"88a8000781000009" IP4(UDP, OWN4) "14b414b4",
	IP4(UDP, "00000000") "00440043", IP4(UDP, OWN4) "00440043", IP6(UDP, OWN6) "02220223",
	ARP(OWN4), IP6(ICMP6, OWN6) "87000000", IP6(ICMP6, OWN6) "8800000000000000" OWN6,
	IP6("00", OWN6) ICMP6 "000502000001008f000000",
	"88090101", "888e0101", "88b60101", "00264242",
};

static const char *const stopped[] = {
	IP4(UDP, PACKAGE4) "14b414b4", IP4(TCP, PACKAGE4) "14b6c000",
	IP6(TCP, PACKAGE6) "14b6c000", IP4(UDP, PACKAGE4) "00440043",
	IP4(TCP, OWN4) "c0000cbc", IP4(UDP, OWN4) "14b40801", IP4(UDP, OWN4) "14b614b6",
	IP4(UDP, OWN4) "00430044", IP4(TCP, "00000000") "14b6c000", IP4("01", OWN4) "14b414b4",
	"080045000000000000b9ff" UDP "0000" OWN4 "0a00000214b414b4",
	ARP(PACKAGE4), ARP("00000000"), IP6(ICMP6, PACKAGE6) "87000000",
	IP6(ICMP6, OWN6) "8800000000000000" PACKAGE6, IP6(ICMP6, OWN6) "86000000",
	IP6("00", OWN6) ICMP6 "ff0502000001008f000000",
	IP4(TCP, OWN4) "04d60cbc", IP4(UDP, OWN4) "c00004d6",
	"89060000", "88a20000", "0026aaaa", "8100000181000001",
};

static u8 digit(char c)
{
	return c <= '9' ? c - '0' : c - 'a' + 10;
}

/* In memory of the exact size, for the sanitizers. */
static u8 *frame_make(const char *hex, size_t size)
{
	u8 *frame = calloc(1, size);

	for (size_t at = 12; at < size; at++)
		frame[at] = digit(hex[2 * at - 24]) << 4 | digit(hex[2 * at - 23]);
	return frame;
}

/* No shorter part of a frame passes. */
static void frame_check(const char *hex, bool passes)
{
	size_t whole = 12 + strlen(hex) / 2;

	for (size_t size = 1; size <= whole; size++) {
		u8 *frame = frame_make(hex, size);

		assert_int_equal(core_gate_passes(&rules, frame, size), passes && size == whole);
		free(frame);
	}
}

static void the_cluster_and_its_links_pass(void **state)
{
	for (size_t i = 0; i < sizeof(passing) / sizeof(passing[0]); i++)
		frame_check(passing[i], true);
}

static void packages_and_storage_do_not(void **state)
{
	for (size_t i = 0; i < sizeof(stopped) / sizeof(stopped[0]); i++)
		frame_check(stopped[i], false);
}

/* @after is NULL for a frame that is no query. */
static void query_check(const char *before, const char *after)
{
	size_t size = 12 + strlen(before) / 2;
	u8 *frame = frame_make(before, size), *wanted = frame_make(after ?: before, size);
	struct core_gate_query query;

	assert_false(core_gate_query_find(frame, size - 1, &query));
	assert_int_equal(core_gate_query_find(frame, size, &query), !!after);
	if (after)
		core_gate_query_sign(frame, &query, rules.address[query.size == 16].bytes);
	assert_int_equal(memcmp(frame, wanted, size), 0);
	assert_int_equal(core_gate_passes(&rules, frame, size), !!after);
	free(frame);
	free(wanted);
}

static void only_queries_get_another_sender(void **state)
{
	query_check(ASK4(PACKAGE4, "0a000002"), ASK4(OWN4, "0a000002"));
	query_check("81000009" ASK4(PACKAGE4, "0a000002"), "81000009" ASK4(OWN4, "0a000002"));
	query_check(ASK6(PACKAGE6, "1000"), ASK6(OWN6, "1063"));
	query_check(ASK6(PACKAGE6, "fff0"), ASK6(OWN6, "0054"));
	query_check(ASK4(PACKAGE4, PACKAGE4), NULL);
	query_check(ARP(PACKAGE4), NULL);
	query_check(IP6(ICMP6, PACKAGE6) "8800000000000000" OWN6, NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_cluster_and_its_links_pass),
		cmocka_unit_test(packages_and_storage_do_not),
		cmocka_unit_test(only_queries_get_another_sender),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
