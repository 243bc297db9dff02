// SPDX-License-Identifier: GPL-2.0-or-later
/* Status as JSON: each field an administrator's command reads. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>

#include "../conf_by_hand.h"
#include "cmcld_json.h"
#include "cmcld_link.h"

struct world {
	struct conf *conf;
	struct cmcld_snapshot *snapshot;
	struct cmcld_paths *paths;
	json_t *status;
};

static void node_fill(struct conf *conf, int i, const char *name)
{
	struct conf_node *node = &conf->cluster.node[i];
	struct conf_interface *interface = &node->interface[0];

	node->id = (u16)(i + 1);
	memcpy(node->name, name, strlen(name) + 1);
	node->interface_count = 1;
	memcpy(interface->name, "eth1", 5);
	interface->address_count = 1;
	interface->address[0].heartbeat = true;
	interface->address[0].address = (struct conf_address){
		.family = 4, .prefix_len = 24, .byte = { 10, 0, 0, (u8)(i + 1) },
	};
}

static void package_fill(struct conf *conf)
{
	struct conf_package *package = package_by_hand(conf, 0);

	conf->package_count = 1;
	memcpy(package->name, "web", 4);
	package->failover_policy = CONF_MIN_PACKAGE_NODE;
	package->failback_policy = CONF_FAILBACK_AUTOMATIC;
	package->node_count = 2;
	package->node[0].id = 1;
	memcpy(package->node[0].name, "n1", 3);
	package->node[1].id = 2;
	memcpy(package->node[1].name, "n2", 3);
	package->service_count = 1;
	memcpy(package->service[0].name, "httpd", 6);
	package->service[0].restart = CONF_RESTART_UNLIMITED;
	package->address_count = 1;
	package->address[0].address = (struct conf_address){
		.family = 4, .byte = { 10, 9, 0, 5 },
	};
}

static void snapshot_fill(struct world *world)
{
	struct cmcld_snapshot *snapshot = world->snapshot;

	snapshot->conf = world->conf;
	snapshot->self = 1;
	snapshot->phase = CMCLD_MEMBER;
	snapshot->view.epoch = 7;
	snapshot->view.coordinator = 1;
	snapshot->node[0].state = CMCLD_NODE_RUNNING;
	snapshot->node[0].incarnation = 0xabc;
	snapshot->node[1].state = CMCLD_NODE_FAILED;
	snapshot->package[0].status = PKG_STATUS_UP;
	snapshot->package[0].state = PKG_RUNNING;
	snapshot->package[0].auto_run = true;
	snapshot->package[0].node = 1;
	snapshot->package[0].restarts[0] = 3;
	snapshot->package[0].disabled[0] = 2;
}

static int setup(void **state)
{
	struct world *world = calloc(1, sizeof(*world));

	world->conf = calloc(1, sizeof(*world->conf));
	world->snapshot = calloc(1, sizeof(*world->snapshot));
	world->paths = calloc(1, sizeof(*world->paths));
	conf_init(world->conf);
	memcpy(world->conf->cluster.name, "demo", 5);
	world->conf->cluster.node_count = 2;
	node_fill(world->conf, 0, "n1");
	node_fill(world->conf, 1, "n2");
	package_fill(world->conf);
	snapshot_fill(world);
	world->paths->self = 1;
	world->paths->count = 1;
	world->paths->path[0] = (struct cmcld_path){
		.peer = 2, .state = "down", .local = "10.0.0.1", .remote = "10.0.0.2",
	};
	world->status = cmcld_json_status(world->snapshot, world->paths, NULL);
	*state = world;
	return 0;
}

static int teardown(void **state)
{
	struct world *world = *state;

	json_decref(world->status);
	free(world->paths);
	free(world->snapshot);
	free(world->conf);
	free(world);
	return 0;
}

static const char *text_of(json_t *object, const char *key)
{
	const char *text = json_string_value(json_object_get(object, key));

	assert_non_null(text);
	return text;
}

static void cluster_is_told(void **state)
{
	struct world *world = *state;
	json_t *cluster = json_object_get(world->status, "cluster");

	assert_string_equal(text_of(cluster, "name"), "demo");
	assert_string_equal(text_of(cluster, "status"), "up");
	assert_string_equal(text_of(cluster, "coordinator"), "n1");
	assert_int_equal(json_integer_value(json_object_get(cluster, "epoch")), 7);
	assert_null(json_object_get(cluster, "quorum_server"));
	assert_string_equal(text_of(world->status, "self"), "n1");
}

static void nodes_are_told(void **state)
{
	struct world *world = *state;
	json_t *nodes = json_object_get(world->status, "nodes");
	json_t *n1 = json_array_get(nodes, 0), *n2 = json_array_get(nodes, 1);
	json_t *path, *interface;

	assert_int_equal(json_array_size(nodes), 2);
	assert_string_equal(text_of(n1, "status"), "up");
	assert_string_equal(text_of(n1, "incarnation"), "0000000000000abc");
	assert_string_equal(text_of(n2, "status"), "down");
	assert_string_equal(text_of(n2, "state"), "failed");
	path = json_array_get(json_object_get(n2, "paths"), 0);
	assert_string_equal(text_of(path, "remote"), "10.0.0.2");
	assert_string_equal(text_of(path, "state"), "down");
	interface = json_array_get(json_object_get(n2, "interfaces"), 0);
	assert_string_equal(text_of(interface, "address"), "10.0.0.2");
	assert_string_equal(text_of(interface, "status"), "down");
}

static const char *own_interface(struct world *world)
{
	json_t *node;

	json_decref(world->status);
	world->status = cmcld_json_status(world->snapshot, world->paths, NULL);
	node = json_array_get(json_object_get(world->status, "nodes"), 0);
	return text_of(json_array_get(json_object_get(node, "interfaces"), 0), "status");
}

/* Silence means nothing when nobody is there to speak: then the link counts. */
static void own_interface_is_told_by_its_link(void **state)
{
	struct world *world = *state;
	const char *link = cmcld_link_status(CMCLD_LINK_DIR, "lo");

	memcpy(world->conf->cluster.node[0].interface[0].name, "lo", 3);
	assert_string_equal(own_interface(world), link);
	world->snapshot->node[1].state = CMCLD_NODE_RUNNING;
	assert_string_equal(own_interface(world), "down");
	world->paths->path[0].state = "up";
	assert_string_equal(own_interface(world), "up");
	world->conf->cluster.subnet[0].path = CONF_NO_PATH;
	assert_string_equal(own_interface(world), link);
}

static void packages_are_told(void **state)
{
	struct world *world = *state;
	json_t *web = json_array_get(json_object_get(world->status, "packages"), 0);
	json_t *service = json_array_get(json_object_get(web, "services"), 0);
	json_t *nodes = json_object_get(web, "nodes");

	assert_string_equal(text_of(web, "status"), "up");
	assert_string_equal(text_of(web, "state"), "running");
	assert_string_equal(text_of(web, "node"), "n1");
	assert_string_equal(text_of(web, "failover_policy"), "min_package_node");
	assert_string_equal(text_of(web, "failback_policy"), "automatic");
	assert_true(json_is_true(json_object_get(web, "auto_run")));
	assert_string_equal(text_of(service, "max_restarts"), "unlimited");
	assert_int_equal(json_integer_value(json_object_get(service, "restarts")), 3);
	assert_true(json_is_true(json_object_get(json_array_get(nodes, 0), "current")));
	assert_true(json_is_true(json_object_get(json_array_get(nodes, 0), "switching")));
	assert_true(json_is_false(json_object_get(json_array_get(nodes, 1), "switching")));
}

/* The web package's address, as told with this list of what is not well. */
static json_t *address_with(struct world *world, const struct cmcld_address *unwell)
{
	json_t *web;

	json_decref(world->status);
	world->snapshot->package[0].run = 7;
	world->snapshot->addresses.count = 1;
	world->snapshot->addresses.entry[0] = *unwell;
	world->snapshot->addresses.entry[0].address = world->conf->package[0].address[0].address;
	world->status = cmcld_json_status(world->snapshot, world->paths, NULL);
	assert_non_null(world->status);
	web = json_array_get(json_object_get(world->status, "packages"), 0);
	return json_array_get(json_object_get(web, "addresses"), 0);
}

static void addresses_are_told_as_they_are(void **state)
{
	struct cmcld_address unwell = { .node = 1, .run = 7, .state = ASSIST_ADDRESS_MISSING,
					.text = "no interface" };
	json_t *address = address_with(*state, &unwell);

	assert_string_equal(text_of(address, "status"), "missing");
	assert_string_equal(text_of(address, "why"), "no interface");
	unwell.state = ASSIST_ADDRESS_CONFLICT;
	memcpy(unwell.text, "02:00:00:aa:bb:cc", 18);
	address = address_with(*state, &unwell);
	assert_string_equal(text_of(address, "status"), "conflict");
	assert_string_equal(text_of(address, "why"),
			    "another host, hardware address 02:00:00:aa:bb:cc, has it, too");
	unwell.holder = 2;
	assert_string_equal(text_of(address_with(*state, &unwell), "why"),
			    "n2, hardware address 02:00:00:aa:bb:cc, has it, too");
	unwell.state = ASSIST_ADDRESS_CLOSED;
	address = address_with(*state, &unwell);
	assert_string_equal(text_of(address, "status"), "closed");
	assert_true(json_is_false(json_object_get(address, "closed_long")));
	unwell.state = ASSIST_ADDRESS_SOURCE_FAILED;
	memcpy(unwell.text, "busy", 5);
	address = address_with(*state, &unwell);
	assert_string_equal(text_of(address, "status"), "up");
	assert_string_equal(text_of(address, "source_error"), "busy");
	unwell.state = ASSIST_ADDRESS_CONFLICT;
	/* Of an earlier run, or of another node than the owner: no longer true. */
	unwell.run = 6;
	assert_string_equal(text_of(address_with(*state, &unwell), "status"), "up");
	unwell.run = 7;
	unwell.node = 2;
	assert_string_equal(text_of(address_with(*state, &unwell), "status"), "up");
}

static void halted_states_are_told_apart(void **state)
{
	struct world *world = *state;
	json_t *web;

	json_decref(world->status);
	world->snapshot->package[0].state = PKG_HALTED;
	world->snapshot->package[0].failed = true;
	world->snapshot->package[0].node = 0;
	world->status = cmcld_json_status(world->snapshot, world->paths, NULL);
	web = json_array_get(json_object_get(world->status, "packages"), 0);
	assert_string_equal(text_of(web, "state"), "failed");
	assert_true(json_is_null(json_object_get(web, "node")));
}

static void failing_service_is_told(void **state)
{
	struct world *world = *state;
	struct pkg_status *status = &world->snapshot->package[0];
	json_t *web, *service;

	json_decref(world->status);
	status->status = PKG_STATUS_RESTARTING;
	status->why = PKG_WHY_CLUSTER_START;
	status->failing = 1;
	status->fact = (struct pkg_fact){ .service = 1, .status = 1 << 8 };
	world->status = cmcld_json_status(world->snapshot, world->paths, NULL);
	web = json_array_get(json_object_get(world->status, "packages"), 0);
	service = json_array_get(json_object_get(web, "services"), 0);
	assert_string_equal(text_of(web, "status"), "restarting");
	assert_string_equal(text_of(service, "status"), "restarting");
	assert_string_equal(text_of(web, "reason"), "cluster started");
	assert_non_null(strstr(text_of(web, "why"), "httpd ended with status 1 after 0.0 s"));
	assert_true(json_is_false(json_object_get(service, "failed")));
	json_decref(world->status);
	status->why = PKG_WHY_SERVICE;
	world->status = cmcld_json_status(world->snapshot, world->paths, NULL);
	web = json_array_get(json_object_get(world->status, "packages"), 0);
	service = json_array_get(json_object_get(web, "services"), 0);
	assert_true(json_is_true(json_object_get(service, "failed")));
}

static void no_text_hides_a_package(void **state)
{
	struct world *world = *state;
	struct conf *conf = world->conf;
	json_t *web;

	json_decref(world->status);
	memcpy(conf->pool + conf->pool_used, "/B\xfcro", 6);
	conf->package[0].description = conf->package[0].run_script = conf->pool_used;
	conf->pool_used += 6;
	world->status = cmcld_json_status(world->snapshot, world->paths, NULL);
	web = json_array_get(json_object_get(world->status, "packages"), 0);
	assert_string_equal(text_of(web, "description"), "/B\ufffdro");
	assert_string_equal(text_of(web, "run_script"), "/B\ufffdro");
}

static void holds_are_told(void **state)
{
	struct world *world = *state;
	json_t *hold;

	json_decref(world->status);
	world->snapshot->hold_count = 1;
	world->snapshot->hold[0] = (struct hold_status){
		.thing = { HOLD_TAPE, "S1\xff", "tape0", "backup" }, .state = HOLD_HELD, .node = 2,
	};
	world->status = cmcld_json_status(world->snapshot, world->paths, NULL);
	hold = json_array_get(json_object_get(world->status, "holds"), 0);
	assert_string_equal(text_of(hold, "kind"), "tape");
	assert_string_equal(text_of(hold, "id"), "S1\ufffd");
	assert_string_equal(text_of(hold, "name"), "tape0");
	assert_string_equal(text_of(hold, "node"), "n2");
	assert_string_equal(text_of(hold, "for"), "backup");
	assert_string_equal(text_of(hold, "state"), "held");
}

/* Return: the initials of the packages in the answer to a request for @names, which it takes. */
static const char *listed(struct world *world, json_t *names)
{
	json_auto_t *args = json_pack("{s:o*}", "packages", names);
	static char initials[8];
	json_t *package;
	size_t at;

	json_decref(world->status);
	world->status = cmcld_json_status(world->snapshot, world->paths, args);
	memset(initials, 0, sizeof(initials));
	json_array_foreach(json_object_get(world->status, "packages"), at, package)
		initials[at] = *text_of(package, "name");
	return initials;
}

static void named_packages_come_with_those_tied_to_them(void **state)
{
	struct world *world = *state;
	struct conf *conf = world->conf;

	for (; conf->package_count < 5; conf->package_count++)
		package_by_hand(conf, conf->package_count)->name[0] =
			(char)('a' + conf->package_count - 1);
	conf->package[1].placement.dependency_count = 1;
	conf->package[1].placement.dependency[0].package = 2;
	conf->package[4].placement.after_count = 1;
	conf->package[4].placement.after[0].package = 2;
	assert_string_equal(listed(world, NULL), "wabcd");
	assert_string_equal(listed(world, json_array()), "");
	assert_string_equal(listed(world, json_pack("[s,s,i]", "web", "typo", 7)), "w");
	assert_string_equal(listed(world, json_pack("[s]", "d")), "abd");
	conf->cluster.placement.capacities.count = 1;
	assert_string_equal(listed(world, json_pack("[s]", "c")), "wabcd");
}

static void places_are_those_of_the_whole_status(void **state)
{
	struct world *world = *state;
	json_auto_t *args = json_pack("{s:b}", "places", true);
	json_auto_t *places = cmcld_json_status(world->snapshot, world->paths, args);
	json_t *whole = json_array_get(json_object_get(world->status, "packages"), 0), *value;
	json_t *brief = json_array_get(json_object_get(places, "packages"), 0);
	const char *key;

	assert_int_equal(json_object_size(brief), 3);
	json_object_foreach(brief, key, value)
		assert_true(json_equal(value, json_object_get(whole, key)));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(cluster_is_told, setup, teardown),
		cmocka_unit_test_setup_teardown(nodes_are_told, setup, teardown),
		cmocka_unit_test_setup_teardown(own_interface_is_told_by_its_link, setup,
						teardown),
		cmocka_unit_test_setup_teardown(packages_are_told, setup, teardown),
		cmocka_unit_test_setup_teardown(addresses_are_told_as_they_are, setup, teardown),
		cmocka_unit_test_setup_teardown(failing_service_is_told, setup, teardown),
		cmocka_unit_test_setup_teardown(halted_states_are_told_apart, setup, teardown),
		cmocka_unit_test_setup_teardown(no_text_hides_a_package, setup, teardown),
		cmocka_unit_test_setup_teardown(named_packages_come_with_those_tied_to_them, setup,
						teardown),
		cmocka_unit_test_setup_teardown(places_are_those_of_the_whole_status, setup,
						teardown),
		cmocka_unit_test_setup_teardown(holds_are_told, setup, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
