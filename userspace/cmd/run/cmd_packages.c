// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_packages.h"

#include <base/base_json.h>
#include <conf/conf.h>
#include <ipc/ipc.h>

#include "cmd_cluster.h"
#include "cmd_view.h"

/* Longer than cmclconfd waits for another node. */
#define ANSWER_NS	(140 * BASE_NS_PER_S)

enum { ABANDON = 300, COPY };

/* The length of the longest chain of packages that start before it; @known remembers it. */
static json_int_t depth_of(const json_t *status, json_t *known, const char *name)
{
	const json_t *package = view_find(status, "packages", name), *other;
	json_int_t depth = 0, below;
	size_t at;

	if (json_object_get(known, name))
		return base_json_int(known, name);
	utf8_object_set_new(known, name, json_integer(0));
	json_array_foreach(json_object_get(package, "dependencies"), at, other) {
		if (!view_is(other, "condition", "UP"))
			continue;
		below = depth_of(status, known, view_text(other, "package"));
		if (below >= depth)
			depth = below + 1;
	}
	json_array_foreach(json_object_get(package, "start_after"), at, other) {
		below = depth_of(status, known, view_text(other, "name"));
		if (below >= depth)
			depth = below + 1;
	}
	utf8_object_set_new(known, name, json_integer(depth));
	return depth;
}

void cmd_packages_sort(const json_t *status, char **names, int count, bool halting)
{
	json_t *known = json_object();
	int sign = halting ? -1 : 1;

	for (int i = 1; i < count; i++) {
		char *name = names[i];
		json_int_t own = sign * depth_of(status, known, name);
		int at = i;

		for (; at && sign * depth_of(status, known, names[at - 1]) > own; at--)
			names[at] = names[at - 1];
		names[at] = name;
	}
	json_decref(known);
}

/* @args: taken over. Return: 0 or -errno. */
static int check_request(json_t *args, const char *what, const char *node, json_t **reply)
{
	const struct ipc_call call = {
		.op = "verify-package", .args = args, .timeout_ns = ANSWER_NS,
	};
	int error;

	cmd_progress("checking %s on %s", what, node);
	error = cluster_request(node, "cmclconfd", &call, reply);
	cmd_progress_end();
	return error;
}

static int check_print(int error, const json_t *reply, const char *what, const char *node,
		       const char *unchecked)
{
	const json_t *fault;
	int code = CMD_OK;
	size_t at;

	if (error == -EACCES)
		return cmd_error("%s could not be checked on %s: %s", what, node,
				 json_string_value(reply) ?: strerror(-error));
	if (error)
		return cmd_error("%s could not be checked on %s (%s it unchecked): %s", what,
				 node, unchecked, json_string_value(reply) ?: strerror(-error));
	json_array_foreach(json_object_get(reply, "faults"), at, fault)
		if (base_json_is(fault, "severity", "error"))
			code = cmd_error("node %s: %s", node, base_json_text(fault, "text"));
	return code;
}

int cmd_package_check(const char *package, const char *node, const char *unchecked)
{
	json_auto_t *reply = NULL;
	int error = check_request(utf8_pack("{s:s}", "package", package), package, node, &reply);

	return check_print(error, reply, package, node, unchecked);
}

/*
 * Checks the packages @names on @node, and empties the list. They are asked for one by one if the
 * node refuses a list, as it does for a user whose role covers only some packages.
 */
static int target_check(const char *node, json_t *names)
{
	int code = CMD_OK;

	while (json_array_size(names) > 1) {
		const char *first = json_string_value(json_array_get(names, 0));
		json_auto_t *reply = NULL;
		int error = check_request(utf8_pack("{s:O}", "packages", names), "the packages",
					  node, &reply);
		json_int_t checked = base_json_int(reply, "checked");

		if (error == -EACCES || error == -EINVAL)
			break;
		if (check_print(error, reply, first, node, "-f moves"))
			code = CMD_FAILED;
		if (checked < 1)
			return CMD_FAILED;
		while (checked-- && !json_array_remove(names, 0))
			continue;
	}
	for (; json_array_size(names); json_array_remove(names, 0))
		if (cmd_package_check(json_string_value(json_array_get(names, 0)), node,
				      "-f moves"))
			code = CMD_FAILED;
	return code;
}

int cmd_targets_check(const json_t *effects)
{
	json_auto_t *targets = json_object();
	json_t *effect, *names;
	const char *node;
	int code = CMD_OK;
	size_t at;

	json_array_foreach(effects, at, effect) {
		if (!base_json_is(effect, "action", "move"))
			continue;
		node = base_json_text(effect, "to");
		if (!json_object_get(targets, node))
			utf8_object_set_new(targets, node, json_array());
		json_array_append_new(json_object_get(targets, node),
				      utf8_string(base_json_text(effect, "package")));
	}
	json_object_foreach(targets, node, names)
		if (target_check(node, names))
			code = CMD_FAILED;
	return code;
}

static void more_add(json_t *more, int option)
{
	if (option == 'e' && !json_object_get(more, "without"))
		json_object_set_new(more, "without", json_array());
	if (option == 'e')
		json_array_append_new(json_object_get(more, "without"), utf8_string(optarg));
	else if (option == 'm')
		json_object_set_new(more, "through", utf8_string(optarg));
	else if (option == COPY)
		json_object_set_new(more, "copy", utf8_string(optarg ?: "beside"));
	else if (option == 's')
		json_object_set_new(more, "partial", json_true());
	else
		json_object_set_new(more, "abandon", json_true());
}

static int copy_usage(const json_t *more, int nodes, int packages)
{
	if (!base_json_is(more, "copy", "beside") && !base_json_is(more, "copy", "in-place"))
		return cmd_usage_error("give --copy or --copy=in-place");
	if (nodes != 1 || packages != 1 || json_object_size(more) > 1)
		return cmd_usage_error("--copy and --copy=in-place take one -n NODE and one "
				       "package, and neither -m nor -e");
	return CMD_OK;
}

int cmd_packages_main(int argc, char **argv, const struct cmd_help *help, bool halting,
		      cmd_package_t one)
{
	static const struct option of_halt[] = { { "abandon", no_argument, NULL, ABANDON }, { } };
	static const struct option of_run[] = { { "copy", optional_argument, NULL, COPY }, { } };
	json_auto_t *more = json_object();
	const char *node[CONF_NODES_MAX] = { NULL };
	bool verbose = false, preview = false;
	int option, nodes = 0, code = CMD_OK;
	json_t *status = NULL;

	while ((option = cmd_option(argc, argv, halting ? "stvn:" : "tvn:m:e:",
				    halting ? of_halt : of_run, help)) != -1) {
		if (option == 'n' && nodes == CONF_NODES_MAX)
			return cmd_usage_error("too many -n");
		if (option == 'n')
			node[nodes++] = optarg;
		else if (option == 't')
			preview = true;
		else if (option == 'v')
			verbose = cmd_verbose();
		else
			more_add(more, option);
	}
	if (optind == argc)
		return cmd_usage_error("name at least one package");
	if (json_object_get(more, "copy") && copy_usage(more, nodes, argc - optind))
		return CMD_USAGE;
	if (((argc - optind > 1 && !preview) || nodes > 1) && cluster_status(&status))
		return CMD_FAILED;
	cmd_packages_sort(status, argv + optind, argc - optind, halting);
	for (; optind < argc; optind++) {
		const json_t *package = view_find(status, "packages", argv[optind]);
		/* For a failover package the last -n counts. */
		int i = !nodes || view_is_multi_node(package) ? 0 : nodes - 1;

		do {
			if (one(argv[optind], node[i], more, verbose, preview))
				code = CMD_FAILED;
		} while (++i < nodes);
	}
	json_decref(status);
	return code;
}
