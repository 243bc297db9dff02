// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_times.h"

#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf_step.h>

#define MS	BASE_NS_PER_MS
/* A host may pause its virtual machines. */
#define VIRTUAL_TIMEOUT_NS	(4000 * MS)
#define VIRTUAL_INTERVAL_NS	(250 * MS)
#define VIRTUAL_MARGIN_NS	(500 * MS)
/* A copper port may need 750 ms to report a pulled cable, and only then does a bond switch. */
#define ONE_NETWORK_TIMEOUT_NS	(3000 * MS)

void cmd_platform_add(struct cmd_platform *platform, const json_t *facts)
{
	const struct cmd_cloud *cloud = cmd_cloud_find(base_json_text(facts, "cloud"));

	platform->is_virtual |= base_json_flag(facts, "virtual");
	if (cloud && (!platform->cloud || cloud->pause_s > platform->cloud->pause_s))
		platform->cloud = cloud;
}

struct cmd_times cmd_times_choose(const struct cmd_platform *platform, int pause_s)
{
	struct cmd_times times = {
		.timing = {
			.interval_ns = CORE_INTERVAL_NS_DEFAULT,
			.timeout_ns = CORE_MEMBER_TIMEOUT_NS_DEFAULT,
			.tie = platform->nodes == 2,
			.isolation = platform->isolation,
		},
		.margin_ns = CORE_TOC_MARGIN_NS_DEFAULT,
	};

	if (platform->is_virtual) {
		times.timing.interval_ns = VIRTUAL_INTERVAL_NS;
		times.timing.timeout_ns = VIRTUAL_TIMEOUT_NS;
		times.margin_ns = VIRTUAL_MARGIN_NS;
	} else if (platform->one_network && platform->nodes > 1) {
		times.timing.timeout_ns = ONE_NETWORK_TIMEOUT_NS;
	}
	if (pause_s < 0)
		pause_s = platform->cloud ? (int)platform->cloud->pause_s : 0;
	times.usual_ns = times.timing.timeout_ns;
	times.timing.timeout_ns = cmd_cloud_timeout_ns(&times.timing, (unsigned int)pause_s);
	return times;
}

static unsigned int heartbeat_interfaces(const struct conf_node *node)
{
	unsigned int count = 0;

	for (u8 i = 0; i < node->interface_count; i++) {
		bool heartbeat = false;

		for (u8 k = 0; k < node->interface[i].address_count; k++)
			heartbeat |= node->interface[i].address[k].heartbeat;
		count += heartbeat;
	}
	return count;
}

/* Return: whether the platforms of all nodes are known. */
static bool platform_read(struct cmd_platform *platform, const struct conf_cluster *cluster,
			  const json_t *answers)
{
	bool complete = true;

	*platform = (struct cmd_platform){
		.nodes = cluster->node_count, .isolation = cluster->isolation_timeout_ns,
	};
	for (u16 i = 0; i < cluster->node_count; i++) {
		const json_t *facts = json_object_get(json_array_get(answers, i), "facts");

		platform->one_network |= heartbeat_interfaces(&cluster->node[i]) < 2;
		cmd_platform_add(platform, facts);
		complete &= json_object_get(facts, "virtual") != NULL;
	}
	return complete;
}

void cmd_times_fill(struct conf_cluster *cluster, const json_t *answers,
		    const struct conf_cluster *installed)
{
	struct cmd_platform platform;
	bool complete = platform_read(&platform, cluster, answers);
	struct cmd_times times = cmd_times_choose(&platform, -1);

	if (!complete && installed) {
		times.timing.interval_ns = installed->interval_ns;
		times.timing.timeout_ns = installed->member_timeout_ns;
		times.margin_ns = installed->toc_margin_ns;
	}
	if (cluster->left_out & CONF_LEFT_MARGIN)
		cluster->toc_margin_ns = times.margin_ns;
	if (!(cluster->left_out & CONF_LEFT_MEMBER))
		return;
	cluster->member_timeout_ns = times.timing.timeout_ns;
	if (cluster->left_out & CONF_LEFT_INTERVAL)
		cluster->interval_ns = times.timing.interval_ns;
	if (cluster->member_timeout_ns < cluster->interval_ns * CORE_INTERVALS_PER_TIMEOUT_MIN)
		cluster->member_timeout_ns = cluster->interval_ns * CORE_INTERVALS_PER_TIMEOUT_MIN;
	if (cluster->left_out & CONF_LEFT_SAFETY)
		cluster->safety_timeout_ns = conf_safety_timeout_ns(cluster->member_timeout_ns);
}
