// SPDX-License-Identifier: GPL-2.0-or-later
/* Which subnets form a heartbeat path, and which number it has. */
#include "conf_case.h"

#include <conf/conf_check.h>
#include <conf/conf_path.h>
#include <conf/conf_step.h>

/* A digit begins a node. Each letter is a heartbeat subnet of it; capitals are IPv6. */
static struct conf_case *make(const char *nodes, const char *more)
{
	char text[8192], node = 0;
	FILE *out = fmemopen(text, sizeof(text), "w");

	fprintf(out, "== cluster\nCLUSTER_NAME x\nQS_HOST 192.0.2.1\n%s", more);
	for (const char *at = nodes; *at; at++) {
		if (*at >= 'a')
			fprintf(out, "NETWORK_INTERFACE %c\nHEARTBEAT_IP 10.0.%d.%c/24\n", *at, *at,
				node);
		else if (*at >= 'A')
			fprintf(out, "NETWORK_INTERFACE %c\nHEARTBEAT_IP fd00:%d::%c/64\n", *at,
				*at, node);
		else if (*at != ' ')
			fprintf(out, "NODE_NAME n%c\n", node = *at);
	}
	fclose(out);
	return case_run(text);
}

/* @paths: each has the subnet of each node, or "-". A node that loads the file finds the same. */
static void expect(const struct conf *made, const char *paths)
{
	static u8 binary[CONF_BINARY_MAX];
	static struct conf conf;
	int size = conf_encode(made, binary, sizeof(binary));
	char text[128] = "", *at = text;

	assert_int_equal(conf_decode(&conf, binary, (size_t)size, NULL), 0);
	for (u8 path = 0; path < conf_path_count(&conf); path++) {
		*at++ = ' ';
		for (u16 n = 0; n < conf.cluster.node_count; n++, at++) {
			const struct conf_node *node = &conf.cluster.node[n];

			*at = '-';
			for (u8 i = 0; i < node->interface_count; i++)
				if (conf_node_path_address(&conf, node, path) ==
				    &node->interface[i].address[0].address)
					*at = node->interface[i].name[0];
		}
	}
	assert_string_equal(text + 1, paths);
}

static void subnets_are_joined_in_the_order_of_the_lines(void **state)
{
	static const struct {
		const char *nodes, *more, *paths;
		bool routed;
		u32 errors;
	} rows[] = {
		{ "1ab 2ba", "", "aa bb", false, 0 },
		{ "1ab 2ab 3a", "", "aaa bb-", false, 0 },
		{ "1a 2b 3c", "", "abc", true, 0 },
		{ "1ab 2ab 3dc", "", "aad bbc", true, 0 },
		{ "1ax 2xb", "", "ab xx", true, 0 },
		{ "1aA 2Bb", "", "ab AB", true, 0 },
		{ "1ac 2bc 3bd", "", "abb ccd", true, 0 },
		{ "1ab 2cd", "SUBNET 10.0.100.0\n", "bd ac", true, 0 },
		{ "1abcdefgh 2ijklmnop", "", "ai bj ck dl em fn go hp", true, 0 },
		{ "1ab 2ab 3c", "", "aac bb-", true, 1 },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct conf_case *run = make(rows[i].nodes, rows[i].more);

		expect(run->conf, rows[i].paths);
		assert_int_equal(conf_has_routed_path(run->conf), rows[i].routed);
		conf_check_new(run->conf, NULL, run->report);
		assert_int_equal(run->report->errors, rows[i].errors);
		case_free(run);
	}
}

static void a_running_cluster_keeps_its_numbers(void **state)
{
	static const struct {
		const char *old, *new, *paths;
		u8 kept;
	} rows[] = {
		{ "1ab 2ab", "3dc 1ba 2ba", "aac bbd", 3 },
		{ "1ab 2cd 3ef", "2dc 3fe", "ce df", 3 },
		{ "1a 2b", "1ca 2db", "ab cd", 1 },
		{ "1ab 2cd", "1be 2df", "ef bd", 2 },
		{ "1ab 2cd", "1ab 2ce", "ac be", 1 },
		{ "1ab 2cd", "1ab 2dc", "bc ad", 0 },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct conf_case *old = make(rows[i].old, ""), *new = make(rows[i].new, "");

		conf_ids_keep(new->conf, old->conf);
		assert_int_equal(conf_check(new->conf, new->report), 0);
		conf_paths_keep(new->conf, old->conf);
		assert_int_equal(conf_check(new->conf, new->report), 0);
		expect(new->conf, rows[i].paths);
		assert_int_equal(conf_step_paths_kept(old->conf, new->conf), rows[i].kept);
		assert_int_equal(!conf_step_refusal(old->conf, new->conf), !!rows[i].kept);
		case_free(old);
		case_free(new);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(subnets_are_joined_in_the_order_of_the_lines),
		cmocka_unit_test(a_running_cluster_keeps_its_numbers),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
