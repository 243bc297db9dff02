// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_fence.h"

void cmcld_json_fence_cluster(const struct cmcld_snapshot *snapshot, json_t *cluster)
{
	if (!conf_has_fence_device(snapshot->conf) && !core_view_by_power(&snapshot->view))
		return;
	json_object_set_new(cluster, "fencing", utf8_pack(
		"{s:s, s:b}",
		"policy", conf_fence_policy_names[snapshot->conf->cluster.fencing.policy],
		"arbiter", core_view_by_power(&snapshot->view)));
}

static json_t *device_json(u8 index, const char *agent, const struct cmcld_device_status *status)
{
	static const char *const states[] = {
		[CMCLD_DEVICE_UNKNOWN] = "unknown", [CMCLD_DEVICE_UP] = "up",
		[CMCLD_DEVICE_DOWN] = "down", [CMCLD_DEVICE_WRONG] = "wrong",
	};
	json_int_t stop_ns = (json_int_t)status->stop_ns;

	return utf8_pack("{s:o, s:s, s:s, s:s*, s:o*, s:b}",
			 "name", utf8_sprintf("%d", index + 1), "agent", agent,
			 "status", states[status->state], "why", *status->why ? status->why : NULL,
			 "stop_ns", stop_ns ? json_integer(stop_ns) : NULL,
			 "measured", stop_ns != 0);
}

void cmcld_json_fence_node(const struct cmcld_snapshot *snapshot, int index, json_t *node)
{
	static const char *const names[] = {
		[CMCLD_FENCING_PENDING] = "pending", [CMCLD_FENCING_BLOCKED] = "blocked",
		[CMCLD_FENCING_LEFT_OFF] = "left_off",
	};
	const struct conf_node *configured = &snapshot->conf->cluster.node[index];
	const struct cmcld_fenced *fenced = &snapshot->node[index].fenced;
	json_t *devices = configured->fence_count ? json_array() : NULL;

	for (u8 i = 0; i < configured->fence_count; i++)
		json_array_append_new(devices, device_json(
			i, conf_fence_name(snapshot->conf, &configured->fence[i]),
			&fenced->device[i]));
	json_object_update_new(node, utf8_pack("{s:o*, s:s*, s:s*}", "fence_devices", devices,
					       "fencing", names[fenced->fencing],
					       "fencing_why", *fenced->why ? fenced->why : NULL));
}
