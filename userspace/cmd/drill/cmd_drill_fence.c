// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_fence.h"
#include "cmd_cluster.h"
#include "cmd_drill_plan.h"
#include "cmd_drill_power.h"
#include "cmd_drill_report.h"
#include "cmd_halted.h"
#include "cmd_standby.h"

#include <base/base_phrase.h>
#include <conf/conf_fence.h>
#include <ip/path_mtu.h>

#define JOIN_S		600

#define add(list, ...) json_array_append_new(list, utf8_sprintf(__VA_ARGS__))

/* ---- the plan ---- */

static const struct conf_address *address_find(const struct conf_node *node)
{
	for (u8 i = 0; i < node->interface_count; i++)
		for (u8 k = 0; k < node->interface[i].address_count; k++)
			if (path_echoes(&node->interface[i].address[k].address))
				return &node->interface[i].address[k].address;
	return NULL;
}

static int node_check(struct drill_fence *fence)
{
	struct drill *drill = fence->drill;
	const char *name = drill->name;
	struct remote_node *node;

	if (remote_find(&drill->remote, name, &node))
		return CMD_FAILED;
	fence->node = conf_node_by_name(drill->remote.conf, name);
	if (node == drill->remote.self)
		return cmd_error("a drill does not switch off the node that leads it; give the "
				 "command on another member");
	if (!fence->node->fence_count)
		return cmd_error("%s has no FENCE_AGENT; see tocsin help FENCE_AGENT", name);
	return CMD_OK;
}

static int health_check(struct drill_fence *fence)
{
	struct drill *drill = fence->drill;
	const char *name = drill->name;
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(drill->status, "packages"), at, package)
		if (base_json_flag(view_find(package, "nodes", name), "current"))
			json_array_append(drill->party, json_object_get(package, "name"));
	if (!drill_is_healthy(drill))
		return cmd_error("the cluster is degraded, so the drill has not begun");
	json_decref(drill->first);
	drill->first = json_incref(drill->status);
	if (drill_devices_saying(fence, fence->node, "on") != (1U << fence->node->fence_count) - 1)
		return cmd_error("each device of %s must say on, but %s", name, drill->error);
	fence->address = address_find(fence->node);
	if (!fence->address)
		return cmd_error("%s answers no ping, so the drill could not see it stop; let its "
				 "firewall pass ICMP echo requests from this node", name);
	return CMD_OK;
}

static int moves_note(struct drill *drill)
{
	json_auto_t *preview = drill_call(drill, NULL, "preview", utf8_pack(
		"{s:s,s:{s:s}}", "op", "standby", "args", "node", drill->name));
	const json_t *effect;
	size_t at;

	/* The refusal ends with advice on the flag -f of cmhaltnode. */
	if (!preview)
		return cmd_error("the packages of %s cannot move, so the drill has not begun: %.*s",
				 drill->name, (int)((strstr(drill->error, PHRASE_UNCHANGED) ?:
				 strchr(drill->error, '\0')) - drill->error), drill->error);
	json_array_foreach(json_object_get(preview, "effects"), at, effect)
		add(drill->notes, "%s.", view_text(effect, "text"));
	return CMD_OK;
}

static json_t *step_add(struct drill *drill, const char *action)
{
	json_t *step = utf8_pack("{s:s,s:s}", "action", action, "node", drill->name);

	json_array_append_new(drill->steps, step);
	return step;
}

static void steps_add(struct drill_fence *fence)
{
	const struct conf_node *node = fence->node;
	struct drill *drill = fence->drill;
	json_t *step;

	drill_set(step_add(drill, "halt"), "text", "move the packages, and halt %s", node->name);
	step = step_add(drill, "shutdown");
	drill_set(step, "text", "shut %s down, and switch it on", node->name);
	if (fence->outlet && node->fence_count == 1) {
		drill_set(step, "result", "skipped");
		drill_set(step, "note", "an outlet does not notice a shutdown");
	}
	for (u8 i = 0; i < node->fence_count; i++) {
		step = step_add(drill, "off");
		json_object_set_new(step, "device", json_integer(i + 1));
		drill_set(step, "agent", "%s",
			  conf_fence_name(drill->remote.conf, &node->fence[i]));
		drill_set(step, "text", "off and on with %s", drill_device_name(fence, node, i));
	}
	drill_set(step_add(drill, "rejoin"), "text", "rejoin, and move the packages back");
}

int drill_fence_plan(struct drill_fence *fence)
{
	struct drill *drill = fence->drill;

	json_array_clear(drill->party);
	json_array_clear(drill->notes);
	json_array_clear(drill->steps);
	if (node_check(fence) || health_check(fence) || moves_note(drill))
		return CMD_FAILED;
	steps_add(fence);
	if (fence->outlet)
		add(drill->notes, "With --outlet, a wrong FENCE_PARAM switches another machine "
		    "off.");
	add(drill->notes, "If the drill is killed, switch %s on, and run tocsin start --bring-back "
	    "%s", drill->name, drill->name);
	return CMD_OK;
}

/* ---- the steps ---- */

static void halt(struct drill_fence *fence)
{
	struct drill *drill = fence->drill;
	const char *name = drill->name;
	json_auto_t *answer = NULL;

	if (cmd_standby_begin(name, &(struct cmd_standby){ 0 })) {
		drill_fail(drill, "refused", name, "the packages of %s have not moved", name);
		drill_fence_remedy(fence, "See the message above, and drill each package first.");
		return;
	}
	if (drill_interrupted(drill))
		return;
	answer = drill_call(drill, name, "cmcld", utf8_pack("{s:s,s:{}}", "op", "leave", "args"));
	if (answer) {
		cmd_halted(name);
		drill_machine_halt(fence);
		return;
	}
	drill_fail(drill, "refused", name, "%s", drill->error);
	drill_fence_remedy(fence, "Repeat the drill when tocsin stop -t %s has no objection.",
			   name);
}

static void rejoin(struct drill_fence *fence)
{
	struct drill *drill = fence->drill;
	const char *name = drill->name;

	if (fence->dark) {
		drill_set(drill->step, "result", "not_run");
	} else if ((!cluster_is_member(name) &&
		    (cluster_start_node(name) || cluster_wait_member(name, JOIN_S))) ||
		   cmd_standby_end(name, &(struct cmd_standby){ .bring_back = true })) {
		drill_fail(drill, "boot", name, "%s is not back with its packages", name);
		drill_fence_remedy(fence, "See the message above.");
	}
}

static void step_take(struct drill_fence *fence, json_t *step)
{
	fence->drill->step = step;
	if (view_is(step, "action", "rejoin"))
		rejoin(fence);
	else if (drill_interrupted(fence->drill))
		return;
	else if (view_is(step, "action", "halt"))
		halt(fence);
	else if (view_is(step, "action", "shutdown"))
		drill_power_identify(fence);
	else
		drill_power_cut(fence, (u8)(base_json_int(step, "device") - 1));
	if (!json_object_get(step, "result"))
		drill_set(step, "result", "passed");
}

int drill_fence_run(struct drill_fence *fence)
{
	json_auto_t *unrestored = json_array();
	struct drill *drill = fence->drill;
	const char *name = drill->name;
	json_t *step, *stop = NULL;
	size_t at;

	json_array_foreach(drill->steps, at, step) {
		if (json_object_get(step, "result"))
			continue;
		if (stop && !view_is(step, "action", "rejoin")) {
			drill_set(step, "result", "not_run");
			continue;
		}
		step_take(fence, step);
		drill_step_print(drill, step);
		if (!stop && !view_is(step, "result", "passed"))
			stop = step;
	}
	if (fence->dark)
		add(unrestored, "%s may be off. Switch it on by hand, and after its boot run "
		    "tocsin start --bring-back %s", name, name);
	else if (!view_is(drill->step, "result", "passed"))
		add(unrestored, "%s or its packages. After the repair, run tocsin start "
		    "--bring-back %s", name, name);
	drill_fence_report(drill, stop ? view_text(stop, "result") : "passed", unrestored);
	return fflush(stdout) || stop ? CMD_FAILED : CMD_OK;
}
