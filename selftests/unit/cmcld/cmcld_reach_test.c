// SPDX-License-Identifier: GPL-2.0-or-later
/* The addresses that agents get. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "cmcld_json_reach.h"

#define NODE(name, data, first, second) \
	"NODE_NAME " name "\nNETWORK_INTERFACE eth0\nSTATIONARY_IP " data "/24\n" \
	"NETWORK_INTERFACE eth1\nHEARTBEAT_IP " first "/24\n" \
	"NETWORK_INTERFACE eth2\nHEARTBEAT_IP " second "/24\n"

/* n3 is behind routers. */
static const char cluster_file[] = "CLUSTER_NAME demo\n"
	NODE("n1", "10.0.0.1", "10.0.1.1", "10.0.2.1")
	NODE("n2", "10.0.0.2", "10.0.1.2", "10.0.2.2")
	NODE("n3", "10.1.0.3", "10.1.1.3", "10.1.2.3");
static const char package_file[] = "package_name db\nnode_name *\n"
	"ip_subnet 10.0.0.0\nip_subnet_node n1\nip_subnet_node n2\n"
	"ip_address 10.0.0.80\nip_address 10.0.0.81\n"
	"ip_subnet 10.1.0.0\nip_subnet_node n3\nip_address 10.1.0.80\n";
static struct conf conf;

static int configure(void **state)
{
	static struct conf_report report;

	conf_init(&conf);
	conf_parse_cluster(&conf, cluster_file, strlen(cluster_file), 0, &report);
	conf_parse_package(&conf, package_file, strlen(package_file), 1, &report);
	for (u16 i = 0; i < conf.cluster.node_count; i++)
		conf.cluster.node[i].id = (u16)(i + 1);
	return report.errors || conf_check(&conf, &report);
}

static void expect(json_t *list, const char *wanted)
{
	char *text = json_dumps(list, JSON_COMPACT);

	assert_string_equal(text, wanted);
	free(text);
	json_decref(list);
}

static void heartbeat_addresses_come_first(void **state)
{
	expect(cmcld_json_reach_node(&conf, 1, 2), "[\"10.0.1.2\",\"10.0.2.2\",\"10.0.0.2\"]");
}

static void only_heartbeat_networks_are_routed(void **state)
{
	expect(cmcld_json_reach_node(&conf, 1, 3), "[\"10.1.1.3\",\"10.1.2.3\"]");
}

static void package_has_the_addresses_of_this_node(void **state)
{
	expect(cmcld_json_reach_package(&conf, 1, conf.package), "[\"10.0.0.80\",\"10.0.0.81\"]");
	expect(cmcld_json_reach_package(&conf, 3, conf.package), "[\"10.1.0.80\"]");
	expect(cmcld_json_reach_package(&conf, 3, NULL), "[]");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(heartbeat_addresses_come_first),
		cmocka_unit_test(only_heartbeat_networks_are_routed),
		cmocka_unit_test(package_has_the_addresses_of_this_node),
	};

	return cmocka_run_group_tests(tests, configure, NULL);
}
