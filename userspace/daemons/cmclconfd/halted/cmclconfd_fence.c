// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_fence.h"
#include "cmclconfd_store.h"

#include <stdlib.h>

#include <base/base_json.h>
#include <conf/conf_lun.h>
#include <fence/fence.h>

/* The check of a configuration does not wait for a slow device; cmcld checks it later. */
#define VERIFY_NS	(15 * BASE_NS_PER_S)
/* Commands wait 60 s for a word of cmclconfd, and FENCE_TIMEOUT may be minutes. */
#define STATUS_NS	(45 * BASE_NS_PER_S)

static void ask(const struct clconfd *daemon, const struct conf *conf, enum fence_action action,
		u64 timeout_ns, struct fence_call *calls, size_t count)
{
	if (action == FENCE_STATUS && timeout_ns > STATUS_NS)
		timeout_ns = STATUS_NS;
	fence_call_all(clconfd_run(daemon, FENCE_SOCKET_NAME), conf, action, timeout_ns, calls,
		       count);
}

/* The "on" of a device that has failed its drill may be that of another machine. */
static void disproved_discard(struct fence_call *calls, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (calls[i].answer.stop_ms == FENCE_DISPROVED)
			calls[i].answer = (struct fence_answer){
				.state = FENCE_FAILED, .text = FENCE_UNPROVED_WHY,
				.stop_ms = FENCE_DISPROVED,
			};
}

/* ---- a new configuration ---- */

static bool is_installed(const struct conf *installed, const char *name, u64 digest)
{
	const struct conf_node *node = installed ? conf_node_by_name(installed, name) : NULL;

	for (u8 i = 0; node && i < node->fence_count; i++)
		if (conf_fence_digest(installed, &node->fence[i]) == digest)
			return true;
	return false;
}

static void fault_add(json_t *faults, const struct conf *conf, const struct conf_node *node,
		      const struct fence_call *call, bool loses_tie)
{
	enum fence_state state = call->answer.state;
	const char *why = state != FENCE_IS_OFF ? call->answer.text : "it says that the machine is "
			  "off; if the node runs, its FENCE_PARAM lines name another machine";
	/* Most agents report a wrong password as a missing plug or as a timeout. */
	bool unclear = state == FENCE_FAILED && call->answer.stop_ms != FENCE_DISPROVED;

	json_array_append_new(faults, utf8_pack(
		"{s:s, s:o}", "severity", state == FENCE_INVALID ? "error" : "warning", "text",
		utf8_sprintf("FENCE_AGENT %s of %s: %s%s%s", conf_fence_name(conf, call->device),
			     node->name, why,
			     unclear ? "; check its address, user name and password" : "",
			     !loses_tie ? "" : ". After this change, two members have no "
			     "tie-breaker until each has a device that works")));
}

/* A BMC takes few sessions at a time, so each device is tried by one node only. */
void clconfd_fence_verify(const struct clconfd *daemon, const struct conf *conf, json_t *faults)
{
	const struct conf_node *self = conf_node_by_name(conf, daemon->options.node), *node;
	const struct conf_cluster *cluster = &conf->cluster;
	struct fence_call calls[CONF_FENCE_DEVICES_MAX];
	u64 timeout_ns = cluster->fencing.timeout_ns;
	clconfd_conf_auto_t *installed = NULL;
	size_t count = 0, failed = 0;
	bool inherits_tie, loses_tie;

	if (!self)
		return;
	node = &cluster->node[(self - cluster->node + 1) % cluster->node_count];
	if (!node->fence_count)
		return;
	installed = clconfd_conf_installed(daemon);
	inherits_tie = installed && conf_arbiter_name(installed) && !conf_arbiter_name(conf);
	for (u8 i = 0; i < node->fence_count; i++)
		if (inherits_tie ||
		    !is_installed(installed, node->name, conf_fence_digest(conf, &node->fence[i])))
			calls[count++].device = &node->fence[i];
	ask(daemon, conf, FENCE_CHECK, timeout_ns < VERIFY_NS ? timeout_ns : VERIFY_NS, calls,
	    count);
	disproved_discard(calls, count);
	for (size_t i = 0; i < count; i++)
		failed += calls[i].answer.state != FENCE_IS_ON;
	loses_tie = inherits_tie || (cluster->node_count == 2 && !conf_arbiter_name(conf) &&
				     failed == node->fence_count);
	for (size_t i = 0; i < count; i++)
		if (calls[i].answer.state != FENCE_IS_ON)
			fault_add(faults, conf, node, &calls[i], loses_tie);
}

/* ---- nodes that are stated to be off ---- */

/*
 * Each device can cut the power by itself.  So the node is off if one says so, although another,
 * such as its power strip, says "on".  Return: the call that decides.
 */
static const struct fence_call *verdict(const struct fence_call *calls, u8 count)
{
	const struct fence_call *best = calls;

	for (u8 i = 1; i < count; i++)
		if (best->answer.state != FENCE_IS_OFF &&
		    (calls[i].answer.state == FENCE_IS_OFF || calls[i].answer.state == FENCE_IS_ON))
			best = &calls[i];
	return best;
}

const struct conf_node *clconfd_fence_look(const struct clconfd *daemon, const struct conf *conf,
					   const struct member_ids *nodes,
					   char text[CLCONFD_TEXT_MAX])
{
	struct fence_call calls[FENCE_CALLS_MAX], *next = calls;
	size_t count = 0;

	text[0] = '\0';
	for (u16 i = 0; i < nodes->count; i++) {
		const struct conf_node *node = conf_node_by_id(conf, nodes->id[i]);

		for (u8 k = 0; k < node->fence_count; k++)
			calls[count++].device = &node->fence[k];
	}
	ask(daemon, conf, FENCE_STATUS, conf->cluster.fencing.timeout_ns, calls, count);
	disproved_discard(calls, count);
	for (u16 i = 0; i < nodes->count; i++) {
		const struct conf_node *node = conf_node_by_id(conf, nodes->id[i]);
		const struct fence_call *call = verdict(next, node->fence_count);

		next += node->fence_count;
		if (!node->fence_count || call->answer.state == FENCE_IS_OFF)
			continue;
		if (call->answer.state == FENCE_IS_ON) {
			base_str_print(text, CLCONFD_TEXT_MAX, "its fence device %s says that it "
				       "is on", conf_fence_name(conf, call->device));
			return node;
		}
		base_str_print(text, CLCONFD_TEXT_MAX, "no fence device confirms that %s is off, "
			       "so your word counts (%s: %s)", node->name,
			       conf_fence_name(conf, call->device), call->answer.text);
	}
	return NULL;
}

/* ---- the request ---- */

static json_t *calls_json(const struct conf *conf, const struct fence_call *calls, size_t count)
{
	json_t *devices = json_array();

	for (size_t i = 0; i < count; i++)
		json_array_append_new(devices, utf8_pack(
			"{s:s, s:s, s:s, s:I}", "agent", conf_fence_name(conf, calls[i].device),
			"state", fence_state_names[calls[i].answer.state],
			"why", calls[i].answer.text, "took_ns", (json_int_t)calls[i].took_ns));
	return utf8_pack("{s:o}", "devices", devices);
}

static bool is_member(const struct clconfd *daemon, const char *node)
{
	static const struct ipc_call call = { .op = "status", .timeout_ns = 10 * BASE_NS_PER_S };
	json_auto_t *status = NULL;

	ipc_call_path(clconfd_run(daemon, "cmcld.sock"), &call, &status);
	return base_json_is(base_json_named(json_object_get(status, "nodes"), node), "status",
			    "up");
}

static void status_serve(struct ipc_job *job, const struct conf *conf, const struct conf_node *node)
{
	struct fence_call calls[CONF_FENCE_DEVICES_MAX];

	for (u8 i = 0; i < node->fence_count; i++)
		calls[i].device = &node->fence[i];
	ask(clconfd_of(job), conf, FENCE_STATUS, conf->cluster.fencing.timeout_ns, calls,
	    node->fence_count);
	job->result = calls_json(conf, calls, node->fence_count);
	disproved_discard(calls, node->fence_count);
	if (node->fence_count)
		json_object_set_new(job->result, "state", utf8_string(
			fence_state_names[verdict(calls, node->fence_count)->answer.state]));
}

/* Return: 0 or -errno. cmdrill of 0.6 sends "proved" without a time; it only ends "disproved". */
static int finding_save(const json_t *args, u64 digest, const struct conf_fence_params *params)
{
	json_int_t stop_ms = base_json_int(args, "stop_ms");

	if (base_json_is(args, "action", "disproved"))
		return fence_measured_save(FENCE_MEASURED_DIR, digest, params, FENCE_DISPROVED);
	if (base_json_is(args, "action", "proved"))
		return fence_measured_load(FENCE_MEASURED_DIR, digest, params) != FENCE_DISPROVED ?
		       0 : fence_measured_save(FENCE_MEASURED_DIR, digest, params, 0);
	return stop_ms < 1 || stop_ms >= FENCE_DISPROVED ? -EINVAL :
	       fence_measured_save(FENCE_MEASURED_DIR, digest, params, (u32)stop_ms);
}

static void finding_serve(struct ipc_job *job, const struct conf *conf,
			  const struct conf_fence_device *device)
{
	struct conf_fence_params params;
	int err;

	conf_fence_params_get(conf, device, &params);
	err = finding_save(job->args, fence_measured_digest(conf, device), &params);
	if (err)
		ipc_job_fail(job, -err, "the drill's result cannot be saved: %s", strerror(-err));
	else
		job->result = json_object();
}

static void device_serve(struct ipc_job *job, const struct conf *conf, const struct conf_node *node)
{
	const json_t *number = json_object_get(job->args, "device");
	json_int_t index = json_is_integer(number) ? json_integer_value(number) : -1;
	bool off = base_json_is(job->args, "action", "off");
	struct fence_call call = { .device = NULL };

	if (index >= 0 && index < node->fence_count)
		call.device = &node->fence[index];
	if (!call.device) {
		ipc_job_fail(job, ENOENT, "node %s has no such fence device", node->name);
	} else if (base_json_is(job->args, "action", "measured") ||
		   base_json_is(job->args, "action", "proved") ||
		   base_json_is(job->args, "action", "disproved")) {
		finding_serve(job, conf, call.device);
	} else if (!off && !base_json_is(job->args, "action", "on")) {
		ipc_job_fail(job, EINVAL, "action must be status, off, on, measured, proved or "
			     "disproved");
	} else if (off && (!strcmp(node->name, clconfd_of(job)->options.node) ||
			   is_member(clconfd_of(job), node->name))) {
		ipc_job_fail(job, EBUSY, "node %s is not switched off: it is a member, or it is "
			     "this node", node->name);
	} else {
		base_log(BASE_LOG_WARNING, "switching node %s %s with %s, as an administrator has "
			 "asked", node->name, off ? "off" : "on",
			 conf_fence_name(conf, call.device));
		ask(clconfd_of(job), conf, off ? FENCE_OFF : FENCE_ON,
		    conf->cluster.fencing.timeout_ns, &call, 1);
		job->result = calls_json(conf, &call, 1);
	}
}

static void run_fence(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	const char *name = base_json_text(job->args, "node");
	const struct conf_node *node = conf ? conf_node_by_name(conf, name) : NULL;

	if (!node)
		ipc_job_fail(job, ENOENT, "node %s is not configured", name);
	else if (base_json_is(job->args, "action", "status"))
		status_serve(job, conf, node);
	else
		device_serve(job, conf, node);
}

void clconfd_fence(struct ipc_request *request, json_t *args, void *arg)
{
	const char *node, *action;

	if (clconfd_args(request, args, "{s:s, s:s}", "node", &node, "action", &action))
		clconfd_job_start(&(struct ipc_job){
			.arg = arg, .request = request, .args = args, .run = run_fence });
}
