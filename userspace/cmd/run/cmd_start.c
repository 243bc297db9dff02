// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_start.h"

#include <base/base_json.h>

#include "cmd_cluster.h"
#include "cmd_packages.h"
#include "cmd_view.h"
#include "cmd_wait.h"
#include "cmd_workdir.h"

/**
 * struct start - of a failover package, or of one instance
 * @node: where; NULL: the cluster chooses
 * @before: its status before the first request
 */
struct start {
	const char *name, *node;
	bool instance;
	const json_t *before;
};

static int enable(const char *name, const char *node)
{
	return cluster_call("modpkg", utf8_pack("{s:s,s:s*,s:b}", "package", name, "node", node,
						"enable", true), NULL);
}

static bool always(const void *arg)
{
	return true;
}

static json_t *run_args(const struct start *start)
{
	return utf8_pack("{s:s,s:s*}", "package", start->name, "node", start->node);
}

/* With AUTO_RUN the cluster may have begun the start already. */
static int run(const struct start *start)
{
	return cluster_call_unless(always, NULL, "runpkg", run_args(start), NULL);
}

static bool is_changing(const json_t *part)
{
	return view_is(part, "state", "starting") || view_is(part, "state", "halting") ||
	       view_is(part, "status", "relocate_wait");
}

/* A package also waits while the cluster starts what it needs, or makes room for it. */
static bool is_on_its_way(const json_t *status, const json_t *part)
{
	const json_t *other;
	size_t at;

	if (!view_is(part, "status", "start_wait"))
		return is_changing(part);
	json_array_foreach(json_object_get(status, "packages"), at, other)
		if (is_changing(other) && (json_object_get(part, "dependencies") ||
					   json_object_get(part, "start_after") ||
					   json_object_get(part, "weights")))
			return true;
	return false;
}

/*
 * It may fail from node to node, and a service with a wrong argument exits just after its start.
 * Return: its status, once that has lasted; NULL after a message.
 */
static json_t *at_rest(const struct start *start)
{
	struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);
	json_int_t seen = base_json_int(start->before, "run");
	u64 changed_ns = 0;

	for (;;) {
		json_auto_t *status = NULL;
		json_t *part;

		if (cluster_call("status", cluster_only(start->name), &status))
			return NULL;
		part = view_find(status, "packages", start->name);
		part = start->instance ? view_find(part, "instances", start->node) : part;
		if (is_on_its_way(status, part) || base_json_int(part, "run") != seen)
			changed_ns = cmd_wait_elapsed_ns(&wait);
		else if (cmd_wait_elapsed_ns(&wait) >= changed_ns + CMD_WAIT_EXIT_NS)
			return part ? json_incref(part) : json_object();
		seen = base_json_int(part, "run");
		cmd_wait_more(&wait, "%s is %s", start->name, view_text(part, "status"));
	}
}

/* If the cluster has not tried it, the request starts it, or says what is in the way. */
static int await(const struct start *start)
{
	json_auto_t *part = at_rest(start);

	if (part && !view_is(part, "state", "running") &&
	    base_json_int(part, "run") == base_json_int(start->before, "run")) {
		if (run(start))
			return CMD_FAILED;
		json_decref(part);
		part = at_rest(start);
	}
	cmd_progress_end();
	if (!part)
		return CMD_FAILED;
	if (!view_is(part, "state", "running"))
		return cmd_error("%s did not start: %s; see tocsin why %s", start->name,
				 view_text(part, "why"), start->name);
	printf("%s runs on %s\n", start->name,
	       start->instance ? start->node : view_text(part, "node"));
	return CMD_OK;
}

static int failed_nodes_enable(const json_t *package)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node)
		if (!base_json_flag(node, "switching") && !base_json_flag(node, "on_purpose") &&
		    enable(view_text(package, "name"), view_text(node, "name")))
			return CMD_FAILED;
	return CMD_OK;
}

/* After a failed halt the start comes first: on the same node it needs no stop that works. */
static int failover_start(const json_t *package, const char *node)
{
	struct start start = { view_text(package, "name"), node, false, package };
	bool has_remains = view_is(package, "state", "halt_aborted");
	const char *owner = base_json_text_or(package, "node", NULL);
	const json_t *wanted;

	if (node && owner && strcmp(node, owner) && !has_remains)
		return cmd_error("%s is on %s; to move it, run tocsin move %s %s", start.name,
				 owner, start.name, node);
	if (has_remains && !node)
		start.node = base_json_text_or(package, "last_halt_failed", NULL);
	wanted = start.node ? view_find(package, "nodes", start.node) : NULL;
	if (wanted && !base_json_flag(wanted, "switching") && enable(start.name, start.node))
		return CMD_FAILED;
	if ((start.node || has_remains) && run(&start))
		return CMD_FAILED;
	if (failed_nodes_enable(package) ||
	    (!base_json_flag(package, "auto_run") && enable(start.name, NULL)))
		return CMD_FAILED;
	return await(&start);
}

static bool takes_instance(const json_t *status, const json_t *package, const char *name)
{
	const json_t *node = view_find(status, "nodes", name);

	return view_is(node, "state", "running") &&
	       (!base_json_flag(node, "standby") ||
		view_is(package, "type", "system_multi_node")) &&
	       !base_json_flag(view_find(package, "nodes", name), "on_purpose");
}

/* All instances are enabled before the first is awaited, because replicas wait for each other. */
static int instances_start(const json_t *status, const json_t *package, const char *only)
{
	const json_t *instances = json_object_get(package, "instances"), *instance;
	const char *name = view_text(package, "name");
	json_auto_t *enabled = json_array();
	int code = CMD_OK;
	size_t at;

	if (only && !view_find(package, "instances", only))
		return cmd_error("%s is not in the node list of %s", only, name);
	if (!only && !base_json_find(instances, "state", "halt_aborted") && enable(name, NULL))
		return CMD_FAILED;
	json_array_foreach(instances, at, instance) {
		const struct start start = { name, view_text(instance, "name"), true, instance };

		if (only ? strcmp(only, start.node) : !takes_instance(status, package, start.node))
			continue;
		if ((view_is(instance, "state", "halt_aborted") && run(&start)) ||
		    enable(name, start.node))
			code = CMD_FAILED;
		else
			json_array_append(enabled, (json_t *)instance);
	}
	if (!code && !json_array_size(enabled))
		return cmd_error("no member may run %s; see tocsin status -v %s", name, name);
	json_array_foreach(enabled, at, instance)
		if (await(&(struct start){ name, view_text(instance, "name"), true, instance }))
			code = CMD_FAILED;
	return code;
}

static int package_start(const char *name, const char *node)
{
	json_auto_t *status = NULL;
	const json_t *package;

	if (cluster_call("status", cluster_only(name), &status))
		return CMD_FAILED;
	package = view_find(status, "packages", name);
	if (!package)
		return cmd_error("%s is no package and no node; tocsin status has the names", name);
	if (view_is(package, "state", "maintenance"))
		return cmd_error("%s is in maintenance mode; run tocsin maintain --end %s first, "
				 "or start it in that mode with cmrunpkg", name, name);
	return view_is_multi_node(package) ? instances_start(status, package, node) :
					     failover_start(package, node);
}

int cmd_start_main(int argc, char **argv, const struct cmd_help *help)
{
	json_auto_t *status = NULL;
	const char *node = NULL;
	int option, code = CMD_OK;

	while ((option = cmd_option(argc, argv, "vn:", NULL, help)) != -1) {
		if (option == 'n' && node)
			return cmd_usage_error("name only one node");
		if (option == 'n')
			node = optarg;
		else
			cmd_verbose();
	}
	cmd_workdir_leave();
	cmd_workdir_survive();
	if (cluster_call("status", cluster_only_these(argv + optind, argc - optind), &status))
		return CMD_FAILED;
	cmd_packages_sort(status, argv + optind, argc - optind, false);
	for (; optind < argc; optind++)
		if (package_start(argv[optind], node))
			code = CMD_FAILED;
	return code;
}
