// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_ops_resource.h"

#include "cmcld_json_run.h"

/* Return: NULL, or what is wrong with @value. */
static const char *value_read(const struct conf_resource *resource, const json_t *value, s32 *out)
{
	json_int_t number = json_integer_value(value);

	for (*out = CONF_RESOURCE_UNKNOWN; json_is_string(value) && *out <= CONF_RESOURCE_UP;
	     (*out)++)
		if (!strcasecmp(json_string_value(value), conf_resource_status_name(*out)) &&
		    (!resource->criteria || *out == CONF_RESOURCE_UNKNOWN))
			return NULL;
	if (!resource->criteria)
		return "a simple resource takes the status up, down or unknown";
	if (!json_is_integer(value) || number < 0 || number > CONF_RESOURCE_VALUE_MAX)
		return "an extended resource, as one with generic_resource_up_criteria is, takes "
		       "a number from 0 to 2147483647, or the status unknown";
	*out = (s32)number;
	return NULL;
}

/* A resource that was removed from the configuration, but that a run may still have. */
static bool former_find(struct cmcld_job *job, const char *name, struct conf_resource *resource)
{
	const struct cmcld_snapshot *snapshot = cmcld_job_snapshot(job);
	int at = snapshot ? cmcld_values_find(&snapshot->resources, name) : -1;

	resource->criteria = at >= 0 && snapshot->resources.extended[at] ? "" : NULL;
	cmcld_job_snapshot_put(job);
	return at >= 0;
}

void cmcld_op_setresource(struct cmcld_job *job, json_t *args)
{
	const char *name = json_string_value(json_object_get(args, "resource"));
	struct cmcld_request request = { .op = CMCLD_OP_SET_RESOURCE };
	const char *fault = "no package has a generic resource of this name, nor the cluster file";
	char text[CMCLD_REPLY_TEXT_MAX];
	struct conf_resource resource;
	bool known = conf_resource_find(cmcld_job_conf(job), name, &resource) ||
		     former_find(job, name, &resource);

	if (known)
		fault = value_read(&resource, json_object_get(args, "value"), &request.value);
	if (fault) {
		base_str_print(text, sizeof(text), "%s: %s", name, fault);
		cmcld_job_end(job, known ? EINVAL : ENOENT, text);
		return;
	}
	base_str_print(request.resource, sizeof(request.resource), "%s", name);
	cmcld_job_ask(job, &request, cmcld_job_end);
}

void cmcld_op_runmonitor(struct cmcld_job *job, json_t *args)
{
	const char *name = json_string_value(json_object_get(args, "resource"));
	const struct conf_monitor *monitor =
		conf_monitor_find(&cmcld_job_conf(job)->cluster.monitors, name);
	struct cmcld_request request = { .op = CMCLD_OP_RESET_COUNT };
	char text[CMCLD_REPLY_TEXT_MAX];

	if (!monitor || !monitor->cmd) {
		base_str_print(text, sizeof(text), "%s: the cluster file has no "
			       "GENERIC_RESOURCE_CMD for a resource of this name", name);
		cmcld_job_end(job, ENOENT, text);
		return;
	}
	base_str_print(request.resource, sizeof(request.resource), "%s", name);
	cmcld_job_ask(job, &request, cmcld_job_end);
}

static void block_add(json_t *json, const struct conf_monitor *monitor,
		      struct cmcld_monitor_status status)
{
	static const char *const states[CMCLD_MONITOR_STATES] = {
		"unknown", "halted", "running", "restarting", "failed",
	};

	json_object_set_new(json, "type", utf8_string(monitor->extended ? "extended" : "simple"));
	if (!monitor->cmd)
		return;
	json_object_set_new(json, "monitor", utf8_string(states[status.state]));
	json_object_set_new(json, "restarts", json_integer(status.restarts));
	json_object_set_new(json, "max_restarts", monitor->restart == CONF_RESTART_UNLIMITED ?
			    utf8_string("unlimited") : json_integer(monitor->restart));
}

static void append(json_t *json, json_t *resource)
{
	if (!json_object_get(json, "generic_resources"))
		json_object_set_new(json, "generic_resources", json_array());
	json_array_append_new(json_object_get(json, "generic_resources"), resource);
}

json_t *cmcld_resources_of_node(const struct cmcld_snapshot *snapshot, int index, json_t *json)
{
	const struct conf_monitors *monitors = &snapshot->conf->cluster.monitors;
	const struct cmcld_values *values = &snapshot->resources;

	for (u16 i = 0; i < values->count; i++) {
		s32 value = values->value[index][i];
		json_t *resource = utf8_pack("{s:s, s:o}", "name", values->name[i], "value",
			values->extended[i] && value >= 0 ? json_integer(value) :
			utf8_string(conf_resource_status_name(value)));

		if (i < monitors->count)
			block_add(resource, &monitors->entry[i], values->monitor[index][i]);
		append(json, resource);
	}
	return json;
}

/* The first of the package's nodes that the resource keeps it from; NULL: none. */
static json_t *obstacle(const struct cmcld_snapshot *snapshot, const struct conf_package *package,
			const struct conf_resource *resource)
{
	for (u16 i = 0; i < package->node_count; i++) {
		const struct conf_package_node *node = &package->node[i];
		int status = cmcld_values_status(&snapshot->resources, snapshot->conf, node->id,
						 resource);

		if (core_view_find(&snapshot->view, node->id) >= 0 &&
		    conf_resource_blocks(resource, status))
			return utf8_sprintf("%s on %s", conf_resource_status_name(status),
					    node->name);
	}
	return NULL;
}

json_t *cmcld_resources_of_package(const struct cmcld_snapshot *snapshot, int index, json_t *json)
{
	const struct conf_package *package = &snapshot->conf->package[index];
	u16 node = snapshot->package[index].node ? snapshot->package[index].node : snapshot->self;
	struct conf_outline run = cmcld_json_run_outline(snapshot, index);
	struct conf_resource each = { 0 };
	u32 at = 0;

	while (run.size ? conf_outline_resource(run, &at, &each) :
	       conf_resource_next(snapshot->conf, package, &each)) {
		int status = cmcld_values_status(&snapshot->resources, snapshot->conf, node, &each);

		append(json, utf8_pack("{s:s, s:s, s:s, s:s*, s:o*}", "name", each.name,
				       "status", conf_resource_status_name(status),
				       "evaluation_type", each.before ? "before_package_start" :
									"during_package_start",
				       "up_criteria", each.criteria,
				       "obstacle", obstacle(snapshot, package, &each)));
	}
	return json;
}
