// SPDX-License-Identifier: GPL-2.0-or-later
/* Installing a configuration: what changes, a question, all nodes or none. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf.h"
#include "cmd_conf_history.h"
#include "cmd_conf_now.h"
#include "cmd_conf_pending.h"
#include "cmd_conf_remains.h"
#include "cmd_halted.h"
#include "cmd_outdated.h"
#include "cmd_workdir.h"

#include <stdlib.h>
#include <string.h>
#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf_binary.h>
#include <conf/conf_item.h>
#include <conf/conf_step.h>

/* Would installing it change anything but the generation? */
static int compare_encodings(const struct cmd_conf *run, bool *differ)
{
	u64 generation = run->conf->cluster.generation;
	char *old = malloc(2 * CONF_BINARY_MAX), *new;
	int old_length, new_length;

	if (!old)
		return cmd_error("out of memory");
	new = old + CONF_BINARY_MAX;
	run->conf->cluster.generation = run->old->cluster.generation;
	old_length = conf_encode(run->old, old, CONF_BINARY_MAX);
	new_length = conf_encode(run->conf, new, CONF_BINARY_MAX);
	run->conf->cluster.generation = generation;
	*differ = old_length != new_length || old_length < 0 ||
		  memcmp(old, new, (size_t)old_length);
	free(old);
	return CMD_OK;
}

/* A cluster that is new is told in a line, not parameter by parameter. */
static int show(const struct cmd_conf *run, struct cmd_changes *changes)
{
	const struct conf_cluster *cluster = &run->conf->cluster;

	if (!run->old) {
		changes->any = true;
		changes->offline = true;
		cmd_changes_show(changes, NULL, run->conf);
		return CMD_OK;
	}
	if (compare_encodings(run, &changes->any))
		return CMD_FAILED;
	if (changes->any)
		cmd_changes_show(changes, run->old, run->conf);
	if (*run->lacking)
		cmd_changes_say(changes, "the installed configuration is missing or older on: %s",
				run->lacking);
	if (run->preview && *run->newer)
		printf("  this node first fetches the newer configuration of node %s; the files "
		       "were compared with its older one\n", run->newer);
	changes->any |= *run->lacking || (run->preview && *run->newer);
	if (!changes->any)
		printf("cluster %s: nothing to change (generation %llu)\n", cluster->name,
		       (unsigned long long)run->old->cluster.generation);
	return CMD_OK;
}

static json_t *retired_nodes(const struct cmd_conf *run)
{
	json_t *list = json_array();

	for (u16 i = 0; run->old && i < run->old->cluster.node_count; i++) {
		const struct conf_node *node = &run->old->cluster.node[i];

		if (!conf_node_by_name(run->conf, node->name))
			json_array_append_new(list, cmd_conf_node(node));
	}
	return list;
}

static json_t *powered_off(const struct cmd_conf *run)
{
	json_t *list = json_array();

	for (unsigned int i = 0; i < run->powered_off_count; i++)
		json_array_append_new(list, utf8_string(run->powered_off[i]));
	return list;
}

static int powered_off_check(const struct cmd_conf *run)
{
	for (unsigned int i = 0; i < run->powered_off_count; i++) {
		const char *name = run->powered_off[i];

		if (conf_node_by_name(run->conf, name))
			return cmd_error("--powered-off %s: the node must be removed by the same "
					 "command; give a cluster file without it with -C", name);
		if (!run->old || !conf_node_by_name(run->old, name))
			cmd_error("warning: --powered-off %s: no such node is configured", name);
	}
	return CMD_OK;
}

static bool has_unit(const struct conf *conf, const char *name, const char *unit)
{
	const struct conf_package *package = conf ? conf_package_by_name(conf, name) : NULL;
	const struct conf_item *item = NULL;

	while (package && (item = conf_item_next(conf, package, item, "service_unit")))
		if (!strcmp(conf_text(conf, item->value), unit))
			return true;
	return false;
}

/* A node that is away boots once more without the guards of these units. */
static void new_units_warn(const struct cmd_conf *run)
{
	for (u16 i = 0; run->away && i < run->conf->package_count; i++) {
		const struct conf_package *package = &run->conf->package[i];
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(run->conf, package, item, "service_unit"))) {
			const char *unit = conf_text(run->conf, item->value);

			if (!has_unit(run->old, package->name, unit))
				cmd_error("warning: if %s is enabled on a node that is away, it "
					  "runs there from the boot until that node joins. Run "
					  "systemctl disable --now %s there before you connect "
					  "that node, and enable the unit again when the node has "
					  "joined", unit, unit);
		}
	}
}

static void installed_print(const struct conf_cluster *cluster, const json_t *result)
{
	json_t *away = json_object_get(result, "away"), *reason;
	const char *node;

	printf("cluster %s: generation %lld is installed on ", cluster->name,
	       json_integer_value(json_object_get(result, "generation")));
	if (json_object_size(away))
		printf("%zu of ", cluster->node_count - json_object_size(away));
	printf("%u node%s\n", cluster->node_count, cluster->node_count == 1 ? "" : "s");
	json_object_foreach(away, node, reason)
		printf("node %s fetches the configuration before it joins, and is checked then\n",
		       node);
}

/* @last: of the generations that this change takes */
static int install(struct cmd_conf *run, struct cmd_changes *changes, bool last)
{
	json_t *result = NULL, *item;
	size_t i;
	int code = cmd_conf_upload(run);

	if (!code)
		code = cmd_conf_call("install", utf8_pack(
			"{s:s,s:b,s:b,s:o,s:o,s:o}", "id", run->id, "offline", changes->offline,
			"members_suffice", !run->all_nodes,
			"retired", retired_nodes(run), "powered_off", powered_off(run), "origin",
			cmd_history_origin(run, changes->lines, last)), &result);
	if (code && changes->offline && *changes->offline_what)
		fprintf(stderr, "%s: the change of %s needs the cluster down\n", cmd_name,
			changes->offline_what);
	if (code)
		return code;
	json_array_foreach(json_object_get(result, "pending"), i, item)
		fprintf(stderr, "%s: warning: node %s did not confirm; it finishes the change "
			"by itself within seconds of being back\n", cmd_name,
			json_string_value(item));
	json_array_foreach(json_object_get(result, "notes"), i, item)
		fprintf(stderr, "%s: warning: %s\n", cmd_name, json_string_value(item));
	cmd_changes_removals_show(changes, true);
	installed_print(&run->conf->cluster, result);
	new_units_warn(run);
	cmd_remains_of_packages(run);
	json_decref(result);
	run->installed = last;
	return CMD_OK;
}

/* The running nodes know each heartbeat network by its number. */
static int paths_keep(struct cmd_conf *run)
{
	conf_paths_keep(run->conf, run->old);
	if (conf_check(run->conf, run->report))
		return cmd_error("the heartbeat networks cannot keep their order: nothing was "
				 "changed");
	return CMD_OK;
}

/* The first generation has all changes; the timing may need two more (membership.rst, rule 12). */
static int install_in_steps(struct cmd_conf *run, struct cmd_changes *changes)
{
	struct conf_timing goal = conf_timing_get(run->conf), now = conf_timing_get(run->old);

	for (bool first = true;; first = false) {
		now = conf_timing_next(now, goal);
		conf_timing_set(run->conf, now);
		if (install(run, changes, conf_timing_same(now, goal)))
			return first ? CMD_FAILED :
			       cmd_error("generation %llu stays in use, and the change of the "
					 "timing is not finished; run the command again",
					 (unsigned long long)run->old->cluster.generation);
		if (conf_timing_same(now, goal))
			return CMD_OK;
		conf_copy(run->old, run->conf);
		run->conf->cluster.generation++;
		cmd_conf_id_renew(run);
	}
}

/* @refused: the nodes' verdict. The difference is of use also when they are not ready. */
static int preview(struct cmd_conf *run, struct cmd_changes *changes, int refused)
{
	json_auto_t *pending = json_array();

	if (show(run, changes) || refused || cmd_pending_show(run, changes, pending))
		return CMD_FAILED;
	if (run->running && *changes->offline_what)
		printf("the change of %s needs the cluster down\n", changes->offline_what);
	if (cmd_pending_finish(run, pending))
		return CMD_FAILED;
	return changes->any || ((run->restart || run->now) && json_array_size(pending)) ?
	       CMD_DIFFERENT : CMD_OK;
}

static int install_all(struct cmd_conf *run, struct cmd_changes *changes)
{
	if (run->running && !changes->offline)
		return install_in_steps(run, changes);
	/* A cmcld may start meanwhile. */
	if (run->old && conf_step_kinds(run->old, run->conf))
		changes->offline = true;
	return install(run, changes, true);
}

static int deleted_list(const struct cmd_conf *run, char *list[CONF_PACKAGES_MAX])
{
	int count = 0;

	for (u16 i = 0; run->old && i < run->old->package_count; i++)
		if (!conf_package_by_name(run->conf, run->old->package[i].name))
			list[count++] = run->old->package[i].name;
	return count;
}

/* @instance: NULL for a failover package */
static int discard(const char *member, const json_t *package, const json_t *instance)
{
	const json_t *run = instance ?: package;

	if (!base_json_is(run, "state", "halt_aborted") && !base_json_is(run, "state", "halting"))
		return CMD_OK;
	return cluster_remote_call(member, "haltpkg", utf8_pack(
		"{s:O,s:O*,s:b}", "package", json_object_get(package, "name"),
		"node", json_object_get(instance, "name"), "discard", true), NULL);
}

/*
 * A package that has never run, and whose stop fails as its start did, can still be deleted.
 * Halts such packages that @run deletes.  Return: CMD_FAILED if a node sees remains of one.
 */
static int untried_discard(const struct cmd_conf *run)
{
	char *list[CONF_PACKAGES_MAX];
	int count = deleted_list(run, list);
	const char *member = run->running && count ? cluster_member() : NULL;
	json_auto_t *status = !member ? NULL :
			      cluster_ask(member, "status", cluster_only_these(list, count));
	const json_t *package, *instance;
	int code = CMD_OK;
	size_t i, k;

	json_array_foreach(json_object_get(status, "packages"), i, package) {
		const json_t *instances = json_object_get(package, "instances");
		const char *name = base_json_text(package, "name");

		if (conf_package_by_name(run->conf, name) || !base_json_flag(package, "untried"))
			continue;
		if (!instances)
			code = code ?: discard(member, package, NULL);
		json_array_foreach(instances, k, instance)
			code = code ?: discard(member, package, instance);
	}
	return code ? cmd_error("nothing was changed") : CMD_OK;
}

static int carry_out(struct cmd_conf *run, struct cmd_changes *changes, bool force)
{
	json_auto_t *pending = json_array();
	u64 former = run->old ? run->old->cluster.generation : 0;
	bool restarts;

	if (show(run, changes) || cmd_pending_show(run, changes, pending))
		return CMD_FAILED;
	restarts = run->restart && json_array_size(pending);
	if (!changes->any && !restarts && !(run->now && json_array_size(pending)))
		return CMD_OK;
	if (!force || !run->deleted_count)
		cmd_changes_removals_show(changes, false);
	/* In a log, too, the difference comes before a refusal. */
	fflush(stdout);
	/* --now alone changes no configuration, and interrupts nothing. */
	force |= run->named && !changes->any;
	run->declined = !force && !cmd_confirm("%s cluster %s%s?", run->old ? "Modify" : "Create",
					       run->conf->cluster.name,
					       restarts ? " and restart these packages" : "");
	if (run->declined)
		return cmd_error("nothing was changed");
	/* All files have been read. */
	cmd_workdir_leave();
	cmd_workdir_survive();
	if (run->now && json_array_size(pending))
		cmd_now_catch_signals();
	if (changes->any && untried_discard(run))
		return CMD_FAILED;
	if (changes->any && install_all(run, changes))
		return CMD_FAILED;
	if (run->now)
		return cmd_now_carry_out(run, pending, former);
	return cmd_pending_finish(run, pending);
}

int cmd_conf_apply(struct cmd_conf *run, bool force)
{
	struct cmd_changes changes = { .quiet = run->taking_back, .applying = !run->preview };
	int code = CMD_OK;

	cmd_conf_id_renew(run);
	if (run->preview)
		cmd_outdated_warn();
	else
		code = cmd_catch_up(run->id);
	run->applying = true;
	if (!code)
		code = cmd_conf_read(run);
	if (!code)
		code = powered_off_check(run);
	if (code)
		return code;
	code = cmd_conf_check_nodes(run);
	if (!code && run->verbose)
		printf("all nodes %scan work with it\n", run->away ? "that answer " : "");
	if (code && !run->preview)
		return code;
	run->conf->cluster.wait_timeout_ns = 0;
	run->conf->cluster.wait_margin_ns = 0;
	if (run->old && run->running && paths_keep(run))
		return CMD_FAILED;
	code = run->preview ? preview(run, &changes, code) : carry_out(run, &changes, force);
	cmd_changes_free(&changes);
	return code;
}

int cmd_conf_apply_with(struct cmd_conf *run, int (*compose)(struct cmd_conf *run), void *arg,
			bool force)
{
	int code;

	run->compose = compose;
	run->arg = arg;
	code = cmd_conf_apply(run, force);
	run->arg = NULL;
	return code;
}
