// SPDX-License-Identifier: GPL-2.0-or-later
/* Packages and their services: cmcld's status. */
#include "cmomd_class.h"

static const struct omd_field package_fields[] = {
	{ "name", "string", "name of the package" },
	{ "description", "string", "as in its file" },
	{ "type", "string", "failover, multi_node, system_multi_node" },
	{ "status", "string", "up, down, restarting, starting, halting, failing, start_wait, "
	  "relocate_wait, halt_wait, fail_wait, partially_down, detached, unknown" },
	{ "state", "string", "running, halted, failed, starting, halting, halt_aborted, "
	  "maintenance, detached, unknown" },
	{ "node", "string", "where it is, or null" },
	{ "auto_run", "boolean", "it starts and moves by itself" },
	{ "failover_policy", "string", "as in its file" },
	{ "failback_policy", "string", "as in its file" },
	{ "reason", "string", "why it is so, in short" },
	{ "why", "string", "the same in a sentence" },
	{ "run", "integer", "number of the run" },
	{ "last_halt_failed", "string", "node on which its halt failed, or null" },
	{ "services", "array", "see class service" },
	{ "addresses", "array", "subnet, address, status, why" },
	{ "storage", "array", "kind, name, status, directory" },
	{ "nodes", "array", "where it may run: name, order, switching, current, storage" },
	{ "waits", "string", "why it does not start or halt now" },
	{ "outside", "string", "which of its services is active outside the cluster, and where" },
	{ "caused_by", "string", "the package that caused its last halt" },
	{ "priority", "integer", "as in its file" },
	{ "dependencies", "array", "name, package, condition, location, satisfied" },
	{ "weights", "array", "name, value" },
	{ "instances", "array", "of a multi-node package: name (of the node), status, state, why" },
	{ }
};

static void package_list(const struct omd_view *view, json_t *items)
{
	omd_list_copy(json_object_get(view->status, "packages"), items);
}

const struct omd_class omd_class_package = {
	.name = "package", .text = "packages, running or not",
	.sources = OMD_CMCLD, .key = { "name" }, .fields = package_fields, .list = package_list,
};

static const struct omd_field service_fields[] = {
	{ "package", "string", "whose service it is" },
	{ "name", "string", "name of the service" },
	{ "status", "string", "up, down, restarting, unknown" },
	{ "node", "string", "where it is, or null" },
	{ "max_restarts", "integer", "a number, or \"unlimited\"" },
	{ "restarts", "integer", "how often it was restarted in this run" },
	{ }
};

static void services_of(const json_t *package, json_t *items)
{
	json_t *service;
	size_t i;

	json_array_foreach(json_object_get(package, "services"), i, service) {
		json_t *item = omd_object_with("package", json_object_get(package, "name"),
					       service);

		json_object_set(item, "node", json_object_get(package, "node"));
		json_array_append_new(items, item);
	}
}

static void service_list(const struct omd_view *view, json_t *items)
{
	const json_t *package;
	size_t i;

	json_array_foreach(json_object_get(view->status, "packages"), i, package)
		services_of(package, items);
}

const struct omd_class omd_class_service = {
	.name = "service", .text = "services of the packages",
	.sources = OMD_CMCLD, .key = { "package", "name" }, .fields = service_fields,
	.list = service_list,
};
