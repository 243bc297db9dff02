// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_machine.h"
#include "cmd_remote_run.h"
#include "cmd_wait.h"

#include <conf/conf_fence.h>
#include <ip/path_mtu.h>
#include <stdarg.h>
#include <unistd.h>

#define CALL_S		10
#define SHELL_S		300
#define HALT_NS		(120 * BASE_NS_PER_S)
#define BOOT_NS		(1800 * BASE_NS_PER_S)
/* Beyond FENCE_TIMEOUT. */
#define ANSWER_NS	(30 * BASE_NS_PER_S)
/* A BMC may refuse "on" just after "off". */
#define ON_ATTEMPTS	3
#define ON_RETRY_S	3
#define CMCLD_HAS_ENDED	"systemctl is-active tocsin-cmcld | grep -qxE 'inactive|failed'"

bool drill_fence_remedy(struct drill_fence *fence, const char *format, ...)
{
	json_t *step = fence->drill->step;
	va_list args;

	if (json_object_get(step, "remedy"))
		return false;
	json_object_set(step, "cause", json_object_get(step, "seen"));
	va_start(args, format);
	json_object_set_new(step, "remedy", utf8_vsprintf(format, args));
	va_end(args);
	return false;
}

/* ---- the devices ---- */

const char *drill_device_name(const struct drill_fence *fence, const struct conf_node *node,
			      u8 device)
{
	const char *agent = conf_fence_name(fence->drill->remote.conf, &node->fence[device]);
	static char text[CONF_FENCE_AGENT_MAX + 16];

	base_str_print(text, sizeof(text), "%s%s", agent,
		       node->fence_count == 1 ? "" : device ? " (second)" : " (first)");
	return text;
}

json_t *drill_device_ask(struct drill_fence *fence, const struct conf_node *node, u8 device,
			 const char *action, u64 stop_ms)
{
	struct drill *drill = fence->drill;
	json_auto_t *reply = NULL, *args = utf8_pack(
		"{s:s,s:s,s:i,s:I}", "node", node->name, "action", action, "device", device,
		"stop_ms", (json_int_t)stop_ms);
	const struct ipc_call call = {
		.op = "fence", .args = args,
		.timeout_ns = drill->remote.conf->cluster.fencing.timeout_ns + ANSWER_NS,
	};
	int err = ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &reply);

	base_str_print(drill->error, sizeof(drill->error), "%s",
		       err ? json_string_value(reply) ?: strerror(-err) :
		       base_json_text(json_array_get(json_object_get(reply, "devices"), 0), "why"));
	return err ? NULL : json_incref(reply);
}

unsigned int drill_devices_saying(struct drill_fence *fence, const struct conf_node *node,
				  const char *state)
{
	json_auto_t *reply = node->fence_count ? drill_device_ask(fence, node, 0, "status", 0) :
						 NULL;
	unsigned int saying = 0;
	const json_t *device;
	size_t at;

	json_array_foreach(json_object_get(reply, "devices"), at, device) {
		const char *why = base_json_text(device, "why");

		if (base_json_is(device, "state", state))
			saying |= 1U << at;
		else
			base_str_print(fence->drill->error, sizeof(fence->drill->error), "%s %s%s",
				       drill_device_name(fence, node, (u8)at),
				       *why ? "fails: " : "says ",
				       *why ? why : base_json_text(device, "state"));
	}
	return saying;
}

void drill_device_verdict(struct drill_fence *fence, const struct conf_node *node, u8 device,
			  u64 stop_ms)
{
	const struct conf_cluster *cluster = &fence->drill->remote.conf->cluster;
	const char *agent = drill_device_name(fence, node, device);
	struct drill *drill = fence->drill;

	if (!stop_ms)
		json_array_append_new(drill->remarks, utf8_sprintf(
			"The cluster does not use %s of %s until it passes a drill.", agent,
			node->name));
	for (u16 i = 0; i < cluster->node_count; i++) {
		const char *user = cluster->node[i].name;
		json_auto_t *answer = NULL;

		if (&cluster->node[i] == node)
			continue;
		answer = drill_call(drill, user, "fence", utf8_pack(
			"{s:s,s:s,s:i,s:I}", "node", node->name,
			"action", stop_ms ? "measured" : "disproved", "device", device,
			"stop_ms", (json_int_t)stop_ms));
		if (!answer)
			json_array_append_new(drill->remarks, utf8_sprintf(
				"%s has not saved the result for %s of %s: %s", user, agent,
				node->name, drill->error));
	}
}

/* ---- the machine ---- */

int drill_machine_shell(struct drill_fence *fence, const char *line)
{
	return remote_run_lines(drill_node(fence->drill, fence->node->name), &(struct remote_run){
		.argv = (char *const[]){ (char *)line, NULL }, .timeout_s = SHELL_S });
}

json_t *drill_machine_boot(struct drill_fence *fence)
{
	json_auto_t *answer = remote_call(drill_node(fence->drill, fence->node->name), "rolling",
					  json_object(), CALL_S);

	return json_incref(json_object_get(answer, "boot"));
}

/* After a boot cmcld may not answer yet, or may be just joining. */
bool drill_machine_halt(struct drill_fence *fence)
{
	const struct cmd_wait wait = cmd_wait_begin(HALT_NS);
	const char *name = fence->node->name;
	struct drill *drill = fence->drill;

	while (drill_machine_shell(fence, CMCLD_HAS_ENDED) || !drill_look(drill) ||
	       drill_is_member(drill, name)) {
		json_decref(drill_call(drill, name, "cmcld",
				       utf8_pack("{s:s,s:{}}", "op", "leave", "args")));
		if (cmd_wait_more(&wait, "waiting for %s to leave the cluster", name))
			continue;
		drill_fail(drill, "halt", name, "%s does not leave the cluster: %s", name,
			   drill->error);
		return drill_fence_remedy(fence, "See tocsin status -v.");
	}
	return true;
}

static bool switch_on(struct drill_fence *fence, const struct conf_node *node, u8 device)
{
	for (int attempt = 1; attempt <= ON_ATTEMPTS; attempt++) {
		json_auto_t *reply = drill_device_ask(fence, node, device, "on", 0);

		if (base_json_find(json_object_get(reply, "devices"), "state", "on"))
			return true;
		if (attempt < ON_ATTEMPTS)
			sleep(ON_RETRY_S);
	}
	drill_fail(fence->drill, "device", fence->node->name, "%s of %s does not switch on: %s",
		   drill_device_name(fence, node, device), node->name, fence->drill->error);
	return drill_fence_remedy(fence, "Run the agent by hand; see tocsin help "
				  "fence_device_down.");
}

bool drill_machine_wake(struct drill_fence *fence, const struct conf_node *node, u8 device)
{
	const char *name = fence->node->name;
	json_auto_t *boot = NULL;
	struct cmd_wait wait;

	cmd_progress("switching %s on", name);
	fence->dark = true;
	if (!switch_on(fence, node, device) && !path_echoes(fence->address))
		return false;
	wait = cmd_wait_begin(BOOT_NS);
	while (!path_echoes(fence->address) || !(boot = drill_machine_boot(fence))) {
		if (cmd_wait_more(&wait, "waiting for %s to boot", name))
			continue;
		drill_fail(fence->drill, "boot", name, "%s was not seen to boot in 30 minutes",
			   name);
		return drill_fence_remedy(fence, "See its console. Behind a power strip, its "
					  "firmware must start it when the power returns.");
	}
	fence->dark = false;
	/* Only then is it certain whether the node joins by itself. */
	cmd_progress("waiting for the units of %s to start", name);
	drill_machine_shell(fence, "systemctl is-system-running --wait >/dev/null 2>&1");
	return drill_machine_halt(fence);
}
