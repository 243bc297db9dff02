// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_agent.h>
#include <conf/conf_queue.h>
#include <conf/conf_replica.h>
#include <conf/conf_storage_kind.h>

/* A mean hides single slow requests, and not all storage is measured. */
#define QUEUE_NS_MIN	(3 * CORE_NS_PER_S)
#define QUEUE_NS_MAX	(300 * CORE_NS_PER_S)

static bool agent_has_storage(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, "ocf_agent"))) {
		struct conf_agent agent = conf_agent_find(conf_text(conf, item->value));

		if (agent.mount_parameter || agent.guest_parameter)
			return true;
	}
	return false;
}

/* No other node uses the disks of DRBD and of replicas. */
bool conf_queue_matters(const struct conf *conf, const struct conf_package *package)
{
	return package->node_count > 1 && !conf_storage_has(conf, package, CONF_STORAGE_LOCAL) &&
	       conf_promotable(conf, package) < 0 &&
	       (conf_storage_has(conf, package, CONF_STORAGE_DATA) ||
		agent_has_storage(conf, package));
}

/* A failover package holds back those that need it, but a multi-node package runs everywhere. */
static bool needs_shared(const struct conf *conf, const struct conf_package *package)
{
	for (u8 i = 0; i < package->placement.dependency_count; i++) {
		const struct conf_dependency *dependency = &package->placement.dependency[i];
		const struct conf_package *other = &conf->package[dependency->package];

		if (!dependency->down && dependency->location == CONF_SAME_NODE &&
		    other->type != CONF_FAILOVER && conf_queue_matters(conf, other))
			return true;
	}
	return false;
}

u64 conf_queue_wait_ns(const struct conf *conf, const struct conf_package *package, u64 latency_ns)
{
	/* The last request of a queue takes twice as long as the mean. */
	u64 queue_ns = 2 * latency_ns, margin_ns = conf_takeover_margin_ns(conf);

	if (package->type != CONF_FAILOVER ||
	    !(conf_queue_matters(conf, package) || needs_shared(conf, package)))
		return 0;
	if (queue_ns < QUEUE_NS_MIN)
		queue_ns = QUEUE_NS_MIN;
	if (queue_ns > QUEUE_NS_MAX)
		queue_ns = QUEUE_NS_MAX;
	return queue_ns > margin_ns ? queue_ns - margin_ns : 0;
}
