// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_proof.h"
#include "cmclconfd_store.h"

#include <stdlib.h>

#include <base/base_json.h>
#include <fence/fence.h>

#define PAUSE_NS	(60 * BASE_NS_PER_S)
#define CALL_NS		(3 * BASE_NS_PER_S)

static const json_t *devices_of(const json_t *status, const char *node)
{
	return json_object_get(base_json_named(json_object_get(status, "nodes"), node),
			       "fence_devices");
}

static bool lacks_proof(const json_t *status)
{
	const json_t *node, *device;
	size_t i, k;

	json_array_foreach(json_object_get(status, "nodes"), i, node)
		json_array_foreach(json_object_get(node, "fence_devices"), k, device)
			if (base_json_is(device, "status", "up") &&
			    !base_json_flag(device, "measured"))
				return true;
	return false;
}

/* A result that this node has, such as that of a failed drill, is left alone. */
static void proof_copy(const struct conf *conf, const struct conf_fence_device *device,
		       const json_t *seen)
{
	u64 stop_ms = (u64)base_json_int(seen, "stop_ns") / BASE_NS_PER_MS;
	u64 digest = fence_measured_digest(conf, device);
	struct conf_fence_params params;

	conf_fence_params_get(conf, device, &params);
	if (base_json_flag(seen, "measured") &&
	    !fence_measured_load(FENCE_MEASURED_DIR, digest, &params))
		fence_measured_save(FENCE_MEASURED_DIR, digest, &params, (u32)stop_ms);
}

static void member_ask(const struct clconfd *daemon, const struct conf *conf, const char *member)
{
	static const struct ipc_call call = { .op = "status", .timeout_ns = CALL_NS };
	json_auto_t *status = NULL;

	if (ipc_call_node(clconfd_run(daemon, "."), member, "cmcld", &call, &status) ||
	    (u64)base_json_int(json_object_get(status, "cluster"), "generation") !=
	    conf->cluster.generation)
		return;
	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];

		for (u8 k = 0; k < node->fence_count; k++)
			proof_copy(conf, &node->fence[k],
				   json_array_get(devices_of(status, node->name), k));
	}
}

void clconfd_proofs_fetch(const struct clconfd *daemon, const json_t *status)
{
	static u64 due_ns;
	const json_t *node;
	clconfd_conf_auto_t *conf = NULL;
	size_t at;

	if (base_clock_ns() < due_ns || !lacks_proof(status))
		return;
	due_ns = base_clock_ns() + PAUSE_NS;
	conf = clconfd_conf_installed(daemon);
	json_array_foreach(json_object_get(status, "nodes"), at, node)
		if (conf && base_json_is(node, "status", "up") &&
		    !base_json_is(node, "name", daemon->options.node))
			member_ask(daemon, conf, base_json_text(node, "name"));
}
