// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_crm_cluster.h"

#include "cmservice_crm.h"
#include "cmservice_crm_store.h"
#include "cmservice_replica.h"
#include "cmservice_tools.h"

#include <stdio.h>
#include <stdlib.h>
#include <strings.h>
#include <sys/utsname.h>

#define STATUS_NS	(10 * BASE_NS_PER_S)

static const struct replica_view *const view = &replica_view;

/* ---- nodes ---- */

static bool runs_on(const json_t *status, const char *node)
{
	const json_t *package = base_json_named(json_object_get(status, "packages"),
						service_package());
	const json_t *instance = base_json_named(json_object_get(package, "instances"), node);

	return (instance || base_json_is(package, "node", node)) &&
	       base_json_is(instance ?: package, "status", "up");
}

static bool status_read(const char *socket)
{
	const struct ipc_call call = { .op = "status", .timeout_ns = STATUS_NS };
	json_auto_t *status = NULL;
	json_t *nodes, *node;
	size_t at;

	if (ipc_call_path(socket, &call, &status))
		return false;
	nodes = json_object_get(status, "nodes");
	json_array_foreach(nodes, at, node) {
		const char *name = base_json_text(node, "name");

		json_object_set(node, "node", json_object_get(node, "name"));
		replica_view.self |= (u64)base_json_is(status, "self", name) << at;
		replica_view.members |= (u64)base_json_is(node, "status", "up") << at;
		replica_view.running |= (u64)runs_on(status, name) << at;
	}
	replica_view.count = (u16)json_array_size(nodes);
	replica_view.table = utf8_pack("{s:O}", "instances", nodes);
	return replica_view.table;
}

int crm_view_read(void)
{
	bool has_replicas = crm_is_replica() && !crm_is_check();
	char socket[BASE_PATH_MAX];

	service_tools_path("cmcld.sock", socket);
	if (view->table || (has_replicas ? replica_view_read(socket, 0) : status_read(socket)))
		return 0;
	return crm_fail(CRM_EX_DISCONNECT, "cmcld does not answer, or has no attributes");
}

int crm_node_id(u64 set)
{
	return set ? (int)base_json_int(replica_instance((u16)__builtin_ctzll(set)), "id") : 0;
}

int crm_node_choose(const char **node)
{
	const char *named = crm_given['N'];
	struct utsname host;
	int code;

	*node = crm_variable("SG_NODE");
	if (!named || !strcasecmp(named, *node) ||
	    (!crm_is_replica() && !uname(&host) && !strcasecmp(named, host.nodename)))
		return 0;
	code = crm_view_read();
	*node = replica_node(replica_named(named));
	return code ?: *node ? 0 : crm_fail(CRM_EX_NOSUCH, "the package has no such node");
}

int crm_node_run(void)
{
	bool asks = crm_given['p'] || crm_given['l'] || crm_given['i'] || crm_given['q'];
	int code = asks ? crm_view_read() : crm_given['n'] ? 0 : crm_unsupported();

	if (code)
		return code;
	if (crm_given['p']) {
		for (u64 set = view->members; set; set &= set - 1)
			printf("%s%s", set == view->members ? "" : " ", replica_node(set));
		putchar('\n');
	} else if (crm_given['l']) {
		for (u16 i = 0; i < view->count; i++)
			printf("%d %s %s\n", crm_node_id(1ULL << i), replica_node(1ULL << i),
			       view->members >> i & 1 ? "member" : "lost");
	} else if (crm_given['i']) {
		printf("%d\n", crm_node_id(view->self));
	} else if (crm_given['q']) {
		code = view->members & view->self ? 0 : CRM_EX_QUORUM;
		printf("%d\n", !code);
	} else {
		puts(crm_variable("SG_NODE"));
	}
	return code;
}

/* ---- resources ---- */

static const char *resource(void)
{
	return crm_variable("OCF_RESOURCE_INSTANCE");
}

/* The agent can read the values back.  Placement goes by the weights of the package. */
static int utilization_run(void)
{
	const char *value, *key = crm_given['g'] ?: crm_given['p'] ?: crm_given['d'];
	char name[256];

	if (!key || !crm_given['p'] != !crm_given['v'])
		return crm_unsupported();
	base_str_print(name, sizeof(name), "utilization:%s:%s", resource(), key);
	if (!crm_given['g'])
		return crm_local_put(name, crm_given['v']);
	value = base_json_text(crm_local_values(), name);
	return *value && puts(value) < 0;
}

static int parameter_print(void)
{
	char name[128];

	base_str_print(name, sizeof(name), "OCF_RESKEY_%s%s", crm_given['m'] ? "CRM_meta_" : "",
		       crm_given['g']);
	for (char *dash; (dash = strchr(name, '-')); )
		*dash = '_';
	return getenv(name) && puts(crm_variable(name)) >= 0 ? 0 : CRM_EX_NOSUCH;
}

static int locate(void)
{
	int code = crm_view_read();

	for (u64 set = view->running; set; set &= set - 1)
		printf("resource %s is running on: %s%s\n", resource(), replica_node(set),
		       set & -set & view->promoted ? " Master" : "");
	return code;
}

int crm_resource_run(void)
{
	struct attribute ban = { .name = REPLICA_BANNED, .value = "yes", .transient = true };

	if (crm_given['r'] && strcmp(crm_given['r'], resource()))
		return crm_refuse(CRM_EX_NOSUCH, "an agent can ask only for its own resource");
	if (crm_given['z'])
		return utilization_run();
	if (crm_given['B'] && crm_is_replica())
		return crm_node_choose(&ban.node) ?: crm_store_put(ban);
	if (crm_given['F'] && !crm_given['N'])
		return !crm_is_check() && service_tools_failure_save();
	if (crm_given['g'])
		return parameter_print();
	return crm_given['W'] ? locate() : crm_unsupported();
}

/* Agents search this with grep, so the order of the attributes matters. */
int crm_mon_run(void)
{
	const char *other_role = crm_is_replica() ? "Unpromoted" : "Started";
	int code = crm_view_read();

	if (code)
		return code;
	if (!crm_given['X'] || (*crm_given['X'] && strcmp(crm_given['X'], "xml")))
		crm_refuse(0, "the answer is always XML");
	puts("<pacemaker-result>\n  <nodes>");
	for (u16 i = 0; i < view->count; i++)
		printf("    <node name=\"%s\" id=\"%d\" online=\"%s\"/>\n", replica_node(1ULL << i),
		       crm_node_id(1ULL << i), view->members >> i & 1 ? "true" : "false");
	puts("  </nodes>\n  <resources>");
	for (u64 set = view->running; set; set &= set - 1)
		printf("    <resource id=\"%s\" resource_agent=\"ocf:%s:%s\" role=\"%s\" "
		       "active=\"true\" orphaned=\"false\" failed=\"false\">\n"
		       "      <node name=\"%s\"/>\n    </resource>\n", resource(),
		       crm_variable("OCF_RESOURCE_PROVIDER"), crm_variable("OCF_RESOURCE_TYPE"),
		       set & -set & view->promoted ? "Promoted" : other_role, replica_node(set));
	puts("  </resources>\n</pacemaker-result>");
	return 0;
}
