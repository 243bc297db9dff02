// SPDX-License-Identifier: GPL-2.0-or-later
/* Gives the package manager a saved state, and prints what it decides. */
#include "cmd.h"
#include "cmd_eval.h"
#include "cmd_view.h"

#include <stdlib.h>
#include <strings.h>
#include <base/base.h>
#include <conf/conf_resource.h>
#include <pkg/pkg_preview.h>

struct eval {
	const json_t *tree;
	struct conf *conf;
	struct pkg_preview_room *room;
	struct pkg_preview *preview;
};

static bool says(const json_t *part, const char *attribute, const char *word)
{
	return !strcasecmp(view_text(part, attribute), word);
}

/* @from: the lines of a package that is on @node, or of its instance there */
static void state_read(struct pkg_status *status, const json_t *from, u16 node)
{
	status->state = says(from, "state", "halt_aborted") ? PKG_HALT_FAILED :
			says(from, "state", "halting") ? PKG_HALTING : PKG_RUNNING;
	if (says(from, "status", "detached") && status->state == PKG_RUNNING)
		status->status = PKG_STATUS_DETACHED;
	if (from && !says(from, "state", "halted") && !says(from, "state", "failed") &&
	    (!says(from, "status", "down") || status->state == PKG_HALT_FAILED))
		status->node = node;
}

static int resource_status(const json_t *use, const json_t *there)
{
	const struct conf_resource resource = {
		.criteria = json_string_value(json_object_get(use, "up_criteria")),
	};
	u64 value;

	if (!base_str_u64(view_text(there, "value"), 0, CONF_RESOURCE_VALUE_MAX, &value))
		return conf_resource_status(&resource, (s32)value);
	return says(there, "value", "up") ? CONF_RESOURCE_UP :
	       says(there, "value", "down") ? CONF_RESOURCE_DOWN : CONF_RESOURCE_UNKNOWN;
}

/* The loss of a subnet counts only while another node of the package has it. */
static bool has_refuge(const struct eval *eval, const json_t *package, const char *subnet)
{
	const char *name;
	json_t *listed;

	json_object_foreach(json_object_get(package, "node:"), name, listed) {
		const json_t *node = eval_part(eval->tree, "node:", name);

		if (says(node, "status", "up") && says(listed, "switching", "enabled") &&
		    !says(node, "standby", "true") &&
		    says(eval_part(node, "subnet:", subnet), "status", "up"))
			return says(package, "autorun", "enabled");
	}
	return false;
}

static void assume_needs(const struct eval *eval, u16 index, const json_t *package,
			 const struct conf_package_node *node)
{
	const json_t *there = eval_part(eval->tree, "node:", node->name);
	const char *name;
	json_t *use;

	if (json_object_get(eval_part(package, "node:", node->name), "unready"))
		pkg_preview_unfit(eval->room, index, node->id, PKG_WHY_NONE);
	json_object_foreach(json_object_get(package, "monitored_subnet:"), name, use)
		if (says(eval_part(there, "subnet:", name), "status", "down") &&
		    has_refuge(eval, package, name))
			pkg_preview_unfit(eval->room, index, node->id, PKG_WHY_SUBNET);
	json_object_foreach(json_object_get(package, "generic_resource:"), name, use) {
		int status = resource_status(use, eval_part(there, "generic_resource:", name));

		if (status == CONF_RESOURCE_DOWN)
			pkg_preview_unfit(eval->room, index, node->id, PKG_WHY_RESOURCE);
		else if (status != CONF_RESOURCE_UP &&
			 says(use, "evaluation_type", "before_package_start"))
			pkg_preview_unfit(eval->room, index, node->id, PKG_WHY_NONE);
	}
}

static void assume(const struct eval *eval, u16 index)
{
	const struct conf_package *package = &eval->conf->package[index];
	const json_t *lines = eval_part(eval->tree, "package:", package->name);
	const struct conf_node *owner = conf_node_by_name(eval->conf, view_text(lines, "owner"));
	struct pkg_status status = {
		.auto_run = says(lines, "autorun", "enabled"),
		.maintenance = says(lines, "maintenance", "true"),
	};

	for (u16 i = 0; i < package->node_count; i++) {
		const struct conf_package_node *node = &package->node[i];
		bool off = says(eval_part(lines, "node:", node->name), "switching", "disabled");
		struct pkg_status instance = { .instance = node->id, .auto_run = !off };

		status.disabled[(node->id - 1) / 8] |= (u8)(off << (node->id - 1) % 8);
		if (package->type == CONF_FAILOVER)
			continue;
		state_read(&instance, eval_part(lines, "instance:", node->name), node->id);
		pkg_preview_assume(eval->room, index, &instance);
	}
	if (owner && package->type == CONF_FAILOVER)
		state_read(&status, lines, owner->id);
	pkg_preview_assume(eval->room, index, &status);
	for (u16 i = 0; i < package->node_count; i++)
		assume_needs(eval, index, lines, &package->node[i]);
}

static const char *node_name(const struct eval *eval, u16 id)
{
	return id ? conf_node_by_id(eval->conf, id)->name : "-";
}

static const char *why_down(const struct pkg_status *status)
{
	if (status->maintenance)
		return "it is in maintenance mode";
	if (!status->auto_run && status->status != PKG_STATUS_START_WAIT)
		return "its AUTO_RUN is disabled";
	return status->waits.result >= PKG_E_DEPENDENCY ? pkg_result_name(status->waits.result) :
	       "none of its nodes is up, enabled and able";
}

#define ROW	"%-14s %-11s %-12s %-12s %s\n"

static void print_effects(FILE *out, const struct eval *eval, bool verbose)
{
	const struct pkg_effect *effect = eval->preview->effect;
	const struct pkg_effect *end = effect + eval->preview->count;
	struct pkg_status status;

	if (effect == end && !verbose)
		fprintf(out, "nothing would change\n");
	else
		fprintf(out, ROW, "PACKAGE", "ACTION", "FROM", "TO", "WHY");
	for (u16 i = 0; i < eval->conf->package_count; i++) {
		const char *name = eval->conf->package[i].name;

		pkg_preview_status(eval->room, i, 0, &status);
		if (verbose && (effect == end || effect->package != i))
			fprintf(out, ROW, name, "none", node_name(eval, status.node), "-", "-");
		for (; effect < end && effect->package == i; effect++) {
			pkg_preview_status(eval->room, i, effect->instance, &status);
			fprintf(out, ROW, name, pkg_effect_name(effect->type),
				node_name(eval, effect->from), node_name(eval, effect->to),
				effect->type == PKG_EFFECT_STAYS_DOWN ? why_down(&status) :
				effect->from ? pkg_reason_name(effect->why) : "it is enabled");
		}
	}
}

static void evaluate(FILE *out, const struct eval *eval, bool verbose)
{
	const struct conf_cluster *cluster = &eval->conf->cluster;
	u16 up[CONF_NODES_MAX], count = 0, failed = 0;
	bool arbiter = false;

	for (u16 i = 0; i < cluster->node_count; i++) {
		const json_t *node = eval_part(eval->tree, "node:", cluster->node[i].name);
		json_t *servers = json_object_get(node, "quorum_server:") ?:
				  json_object_get(node, "cluster_lock:");

		if (!says(node, "status", "up")) {
			failed += says(node, "state", "running");
			continue;
		}
		up[count++] = cluster->node[i].id;
		arbiter |= says(json_object_iter_value(json_object_iter(servers)), "status", "up");
	}
	if (!count) {
		fprintf(out, "no node would be up, and no package would run\n");
		return;
	}
	if (failed > count || (failed == count && !arbiter))
		fprintf(out, "If %u of %u members fail at once, the others have no quorum and are "
			"reset.\nWith a quorum this would happen:\n", failed, failed + count);
	pkg_preview_form(eval->room, eval->conf, up, count);
	for (u16 i = 0; i < cluster->node_count; i++)
		if (says(eval_part(eval->tree, "node:", cluster->node[i].name), "standby", "true"))
			pkg_preview_standby(eval->room, cluster->node[i].id);
	for (u16 i = 0; i < eval->conf->package_count; i++)
		assume(eval, i);
	pkg_preview_settle(eval->room, eval->preview);
	print_effects(out, eval, verbose);
}

/* A misspelt owner or autorun would read as a halted or disabled package. */
static int check_packages(const json_t *tree)
{
	const char *name;
	json_t *package;

	json_object_foreach(json_object_get(tree, "package:"), name, package) {
		const char *owner = view_text(package, "owner");

		if (*owner && !eval_part(tree, "node:", owner) && !says(package, "owner", "-") &&
		    !says(package, "owner", "unowned") && !says(package, "owner", "unknown"))
			return cmd_error("package:%s|owner=%s: the file has no such node; write a "
					 "node's name or unowned", name, owner);
		if (!json_object_get(package, "autorun"))
			fprintf(stderr, "%s: warning: no line package:%s|autorun=; it is treated "
				"as disabled\n", cmd_name, name);
	}
	return CMD_OK;
}

int eval_print(FILE *out, const json_t *tree, bool verbose)
{
	struct eval eval = { .tree = tree };
	int code;

	if (!json_object_size(json_object_get(tree, "node:")))
		return cmd_error("the file names no node; save the output of tocsin status -v -f "
				 "line");
	if (check_packages(tree))
		return CMD_FAILED;
	eval.conf = eval_conf(tree);
	if (!eval.conf)
		return CMD_FAILED;
	eval.room = malloc(pkg_preview_size());
	eval.preview = malloc(sizeof(*eval.preview));
	code = eval.room && eval.preview ? CMD_OK : cmd_error("out of memory");
	if (!code)
		evaluate(out, &eval, verbose);
	free(eval.preview);
	free(eval.room);
	free(eval.conf);
	return code;
}
