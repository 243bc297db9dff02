// SPDX-License-Identifier: GPL-2.0-or-later
/* Who has what another one has already, and what it costs to find out. */
#include "conf_case.h"

#include <time.h>

static char text[16384];

static struct conf_case *addresses(unsigned int packages)
{
	static const char cluster[] =
		"CLUSTER_NAME any\nNODE_NAME n1\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.0.0.1/8\n";
	struct conf_case *run = case_new();

	assert_int_equal(conf_parse_cluster(run->conf, cluster, strlen(cluster), 0, run->report),
			 0);
	for (unsigned int i = 0; i < packages; i++) {
		int used = snprintf(text, sizeof(text),
				    "package_name p%u\nip_subnet 10.0.0.0\n", i);

		for (unsigned int j = 0; j < CONF_PKG_ADDRESSES_MAX; j++)
			used += snprintf(text + used, sizeof(text) - (size_t)used,
					 "ip_address 10.%u.%u.%u\n", 1 + i / 100, i % 100, 1 + j);
		assert_int_equal(conf_parse_package(run->conf, text, (size_t)used, 1,
						    run->report), 0);
	}
	return run;
}

static double seconds(void)
{
	struct timespec now;

	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
	return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* The least of several, as others use the processor's caches, too. */
static double cost(unsigned int packages)
{
	struct conf_case *run = addresses(packages);
	double least = 1e9;

	for (int i = 0; i < 5; i++) {
		double begin = seconds(), took;

		assert_int_equal(conf_check(run->conf, run->report), 0);
		took = seconds() - begin;
		least = took < least ? took : least;
	}
	case_free(run);
	return least;
}

/* Six times the addresses: some seven times the work, and not 36 times. */
static void test_cost_of_many_addresses(void **state)
{
	double few = cost(50), many = cost(CONF_PACKAGES_USUAL);

	if (many > 15 * few)
		fail_msg("50 packages: %f s, 300: %f s", few, many);
}

/* Every holder but the first is named, with the first. */
static void test_each_is_found(void **state)
{
	struct conf_case *run = addresses(CONF_PACKAGES_USUAL);
	struct conf_package *package = run->conf->package;
	char line[CONF_ERROR_TEXT_MAX];

	package[7].address[63].address = package[299].address[0].address;
	package[100].address[5].address = package[299].address[0].address;
	package[200].address[1].address =
		run->conf->cluster.node[0].interface[0].address[0].address;
	assert_int_equal(conf_check(run->conf, run->report), -EINVAL);
	assert_int_equal(run->report->errors, 3);
	for (u16 i = 0; i < 3; i++) {
		static const char *const holder[] = { "package p7;", "node n1;" };

		conf_print_error(run->report, &run->report->error[i], line, sizeof(line));
		if (!strstr(line, "ip_address") ||
		    (!strstr(line, holder[0]) && !strstr(line, holder[1])))
			fail_msg("%s", line);
	}
	case_free(run);
}

/* A quorum server that is given by name: what the name was looked up to counts. */
static void test_quorum_server_by_name(void **state)
{
	static const char cluster[] =
		"CLUSTER_NAME any\nQS_HOST arbiter\nQS_ADDR arbiter-2\nNODE_NAME n1\n"
		"NETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.0.0.1/8\n";
	struct conf_case *run = addresses(2);
	struct conf_qs *qs = &run->conf->cluster.qs;

	assert_int_equal(conf_parse_cluster(run->conf, cluster, strlen(cluster), 0, run->report),
			 0);
	assert_int_equal(conf_check(run->conf, run->report), 0);
	qs->host_address = run->conf->package[0].address[3].address;
	qs->addr_address = run->conf->package[1].address[4].address;
	assert_int_equal(conf_check(run->conf, run->report), -EINVAL);
	assert_int_equal(run->report->errors, 2);
	for (u16 i = 0; i < 2; i++)
		assert_string_equal(run->report->error[i].allowed,
				    "it is the address of the quorum server");
	case_free(run);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_cost_of_many_addresses),
		cmocka_unit_test(test_each_is_found),
		cmocka_unit_test(test_quorum_server_by_name),
	};

	return cmocka_run_group_tests_name("unique", tests, NULL, NULL);
}
