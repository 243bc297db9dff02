// SPDX-License-Identifier: GPL-2.0-or-later
/* The cluster carries out each single restart. This file orders them, and watches the result. */
#include "cmd_restart.h"

#include <base/base.h>
#include <base/base_json.h>

#include "cmd_caught_up.h"
#include "cmd_cluster.h"
#include "cmd_packages.h"
#include "cmd_revive.h"
#include "cmd_view.h"
#include "cmd_wait.h"

#define CATCH_UP_NS	(600 * BASE_NS_PER_S)

/* @first: the status at the beginning; @told: the lines of a preview that were printed */
struct work {
	const struct cmd_restart *how;
	json_t *first;
	json_t *told;
};

/* The instance on @node, or the failover package itself. */
static const json_t *run_of(const json_t *status, const char *name, const char *node)
{
	const json_t *package = view_find(status, "packages", name);

	return node && view_is_multi_node(package) ? view_find(package, "instances", node) :
	       package;
}

static bool is_placed(const json_t *run)
{
	return view_is(run, "state", "running") || view_is(run, "state", "starting") ||
	       json_is_string(json_object_get(run, "node"));
}

static int check_nodes(const json_t *effects)
{
	const json_t *effect;
	int code = CMD_OK;
	size_t at;

	json_array_foreach(effects, at, effect)
		if (view_is(effect, "action", "restart") &&
		    cmd_package_check(view_text(effect, "package"), view_text(effect, "to"),
				      "tocsin restart -f restarts"))
			code = CMD_FAILED;
	return code;
}

static void preview_print(const struct work *work, const json_t *effects)
{
	const json_t *effect;
	size_t at;

	json_array_foreach(effects, at, effect) {
		json_auto_t *key = utf8_sprintf("%s %s", view_text(effect, "package"),
						view_text(effect, "from"));

		if (!json_object_get(work->told, json_string_value(key)))
			printf("%s\n", view_text(effect, "text"));
		utf8_object_set_new(work->told, json_string_value(key), json_true());
	}
}

static bool has_restarts(const json_t *run)
{
	const json_t *service;
	size_t at;

	json_array_foreach(json_object_get(run, "services"), at, service)
		if (base_json_int(service, "restarts"))
			return true;
	return base_json_int(run, "restarts");
}

static int outcome_tell(const struct work *work, const json_t *status, const json_t *effect)
{
	const char *name = view_text(effect, "package"), *node = view_text(effect, "to");
	const json_t *run = run_of(status, name, node);
	const char *now = base_json_text_or(run, "node", node);

	if (!is_placed(run) || view_is(run, "state", "halting"))
		return cmd_error("%s is not running on %s: %s; see tocsin why %s", name, node,
				 view_text(run, "why"), name);
	if (strcmp(now, node))
		return cmd_error("%s is on %s now, not on %s; see tocsin why %s", name, now, node,
				 name);
	if (has_restarts(run))
		return cmd_error("a service of %s has failed on %s after the restart; see tocsin "
				 "why %s", name, node, name);
	if (work && work->how->verbose)
		printf("%s was restarted on %s\n", name, node);
	return CMD_OK;
}

static int carry_out(const struct work *work, json_t *args, const json_t *effects)
{
	int failed = cluster_call("restartpkg", json_incref(args), NULL), code = failed;
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_EXIT_NS);
	json_auto_t *status = NULL;
	const json_t *effect;
	size_t at;

	while (cmd_wait_more(&wait, "watching %s", view_text(args, "package")))
		continue;
	if (cluster_call("status", cluster_only(view_text(args, "package")), &status))
		return CMD_FAILED;
	json_array_foreach(effects, at, effect)
		if (view_is(effect, "action", "restart") &&
		    outcome_tell(failed ? NULL : work, status, effect))
			code = CMD_FAILED;
	return code;
}

static int catch_up(const json_t *before)
{
	const char *name = view_text(before, "name");
	const struct cmd_wait wait = cmd_wait_begin(CATCH_UP_NS);

	for (;;) {
		json_auto_t *status = NULL, *lack = NULL;
		bool lost = false;
		const json_t *was;
		size_t at;

		if (cluster_call("status", cluster_only(name), &status))
			return CMD_FAILED;
		lack = cmd_caught_up_lack(before, run_of(status, name, NULL));
		if (!lack)
			return CMD_OK;
		json_array_foreach(json_object_get(before, "instances"), at, was)
			lost |= is_placed(was) &&
				!is_placed(run_of(status, name, view_text(was, "name")));
		if (lost || !cmd_wait_more(&wait, "waiting: %s", json_string_value(lack)))
			return cmd_error("%s; see tocsin status -v %s", json_string_value(lack),
					 name);
	}
}

static bool is_spared(const struct cmd_restart *how, const json_t *status, const json_t *run)
{
	return how->generation && base_json_flag(run, "change_undone") &&
	       view_is(run, "state", "running") &&
	       base_json_int(json_object_get(status, "cluster"), "generation") >= how->generation;
}

/* The start that was to be ended has failed by itself meanwhile, or could not be stopped. */
static bool start_has_failed(const json_t *before, const char *name, const char *node)
{
	json_auto_t *status = NULL;
	const json_t *run;

	if (!view_is(before, "state", "starting") ||
	    cluster_call("status", cluster_only(name), &status))
		return false;
	run = run_of(status, name, node);
	return base_json_int(run, "run") == base_json_int(before, "run") &&
	       !view_is(run, "state", "starting") && !view_is(run, "state", "running");
}

static int restart_run(const struct work *work, const json_t *status, const char *name,
		       const char *node)
{
	json_auto_t *args = utf8_pack("{s:s,s:s*}", "package", name, "node", node);
	json_auto_t *preview = NULL;
	const json_t *effects;

	if (cluster_call("preview", utf8_pack("{s:s,s:O}", "op", "restartpkg", "args", args),
			 &preview))
		return CMD_FAILED;
	effects = json_object_get(preview, "effects");
	if (!work->how->force && check_nodes(effects))
		return cmd_error("%s was not halted, because its start could fail", name);
	if (!work->how->preview)
		return carry_out(work, args, effects) ?: catch_up(run_of(status, name, NULL));
	preview_print(work, effects);
	return CMD_OK;
}

static int restart_on(const struct work *work, const char *name, const char *node)
{
	json_auto_t *status = NULL;
	const json_t *run;
	int code;

	if (cluster_call("status", cluster_only(name), &status))
		return CMD_FAILED;
	/* It has gone along with a package that it needs. */
	run = run_of(status, name, node);
	if (view_is(run, "state", "running") &&
	    base_json_int(run, "run") != base_json_int(run_of(work->first, name, node), "run"))
		return CMD_OK;
	if (is_spared(work->how, status, run)) {
		printf("%s runs with this definition on %s, and needs no restart\n", name,
		       node ?: view_text(run, "node"));
		return CMD_OK;
	}
	code = restart_run(work, status, name, node);
	if (code && work->how->revive && start_has_failed(run, name, node))
		return cmd_revive(name, work->how->preview);
	return code;
}

/*
 * An instance that is still starting serves nobody, so it comes first. The primary comes last, so
 * that a definition that cannot start costs only one replica.
 */
enum turn { TURN_STARTING, TURN_OTHERS, TURN_PRIMARY, TURNS };

static enum turn turn_of(const json_t *instance)
{
	return view_is(instance, "state", "starting") ? TURN_STARTING :
	       view_is(instance, "role", "primary") ? TURN_PRIMARY : TURN_OTHERS;
}

static int restart_instances(const struct work *work, const json_t *package)
{
	const char *name = view_text(package, "name");
	const json_t *instance;
	bool any = false;
	size_t at;

	for (enum turn turn = 0; turn < TURNS; turn++) {
		json_array_foreach(json_object_get(package, "instances"), at, instance) {
			if (turn_of(instance) != turn ||
			    !(is_placed(instance) || view_is(instance, "state", "detached")))
				continue;
			any = true;
			if (restart_on(work, name, view_text(instance, "name")))
				return cmd_error("no further instance of %s was restarted", name);
		}
	}
	return any || work->how->revive ? CMD_OK :
	       cmd_error("%s is not running; start it with tocsin start %s", name, name);
}

static int restart_package(const struct work *work, const char *name)
{
	const json_t *package = run_of(work->first, name, NULL);

	if (view_is_multi_node(package) && !work->how->node)
		return restart_instances(work, package);
	if (work->how->revive && (!is_placed(package) || view_is(package, "state", "halting")))
		return CMD_OK;
	if (view_is(package, "state", "halted") && !base_json_flag(package, "auto_run"))
		return cmd_error("%s is not running; start it with tocsin start %s", name, name);
	if (view_is(package, "state", "failed"))
		return cmd_error("%s has failed, and is not running; see tocsin why %s", name,
				 name);
	return restart_on(work, name, work->how->node);
}

int cmd_restart_packages(char **names, int count, const struct cmd_restart *how)
{
	json_auto_t *first = NULL, *told = json_object();
	int code = cluster_call("status", cluster_only_these(names, count), &first);
	const struct work work = { how, first, told };

	for (int i = 0; i < count && !code; i++)
		if (!view_find(first, "packages", names[i]))
			code = cmd_error("%s: no package of the cluster has this name%s", names[i],
					 view_find(first, "nodes", names[i]) ?
					 "; a node needs -n" : "");
	if (code)
		return code;
	cmd_packages_sort(first, names, count, false);
	for (int i = 0; i < count; i++) {
		if (code && !how->revive)
			cmd_error("%s was left out after this failure", names[i]);
		else if ((how->revive && cmd_revive(names[i], how->preview)) ||
			 restart_package(&work, names[i]))
			code = CMD_FAILED;
	}
	return code;
}
