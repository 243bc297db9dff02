// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_failover.h"

#include <base/base.h>

#include "cmcld_pages.h"
#include "cmcld_why.h"

/* The last answers, and what they rest on.  At rest no snapshot changes that. */
static struct {
	const struct conf *conf;
	u64 generation;
	struct pkg_failover_members members;
	struct pkg_failover_facts facts[CONF_PACKAGES_MAX];
	struct pkg_failover_answer answer[CONF_PACKAGES_MAX];
} last;

bool cmcld_json_failover_plan(const struct cmcld_snapshot *snapshot)
{
	const struct conf *conf = snapshot->conf;
	size_t size = conf->package_count * sizeof(last.facts[0]);
	struct pkg *work;

	if (!snapshot->failover_members.count || !conf->package_count)
		return false;
	if (last.conf == conf && last.generation == conf->cluster.generation &&
	    !memcmp(&last.members, &snapshot->failover_members, sizeof(last.members)) &&
	    !memcmp(last.facts, snapshot->failover, size))
		return true;
	work = cmcld_pages_map(pkg_size());
	if (!work)
		return false;
	last.conf = conf;
	last.generation = conf->cluster.generation;
	memcpy(&last.members, &snapshot->failover_members, sizeof(last.members));
	memcpy(last.facts, snapshot->failover, size);
	pkg_failover_find(work, conf, &last.members, last.facts, last.answer);
	cmcld_pages_unmap(work, pkg_size());
	return true;
}

static void why_add(json_t *out, const struct conf *conf, u16 index, const char *node)
{
	const struct pkg_failover_answer *answer = &last.answer[index];
	struct pkg_obstacle obstacle = { PKG_E_CAPACITY, answer->node, answer->other };
	char why[CMCLD_WHY_MAX];

	switch (answer->verdict) {
	case PKG_FAILOVER_DEPENDENCY:
		base_str_print(why, sizeof(why), "it needs %s, which would %s%s",
			       conf->package[answer->other].name,
			       node ? "not be in place for " : "stay down", node ?: "");
		break;
	case PKG_FAILOVER_EXCLUSION:
		obstacle.result = PKG_E_EXCLUDED;
		[[fallthrough]];
	case PKG_FAILOVER_CAPACITY:
		cmcld_why_obstacle(conf, index, &obstacle, why);
		break;
	case PKG_FAILOVER_START:
		base_str_print(why, sizeof(why), "its last start on %s has failed", node);
		break;
	default:
		return;
	}
	json_object_set_new(out, "failover_why", utf8_string(why));
}

/* Marks the members of the package's list that are not ready for it. */
static void unready_add(json_t *nodes, const struct conf_package *package,
			const struct pkg_failover_facts *facts)
{
	for (u64 set = facts->unready | facts->failed | facts->unpromotable; set; set &= set - 1) {
		int position = __builtin_ctzll(set);
		enum pkg_failover cause = facts->unready >> position & 1 ? PKG_FAILOVER_CHECK :
					  facts->failed >> position & 1 ? PKG_FAILOVER_START :
					  PKG_FAILOVER_REPLICA;

		for (u16 k = 0; k < package->node_count; k++)
			if (package->node[k].id == last.members.id[position])
				json_object_set_new(json_array_get(nodes, k), "unready",
						    utf8_string(pkg_failover_name(cause)));
	}
}

void cmcld_json_failover(json_t *out, const struct conf *conf, u16 index)
{
	const struct pkg_failover_answer *answer = &last.answer[index];
	const struct conf_node *node = conf_node_by_id(conf, answer->node);

	unready_add(json_object_get(out, "nodes"), &conf->package[index], &last.facts[index]);
	if (answer->verdict == PKG_FAILOVER_IDLE)
		return;
	json_object_set_new(out, "failover", utf8_string(pkg_failover_name(answer->verdict)));
	if (node)
		json_object_set_new(out, "failover_node", utf8_string(node->name));
	why_add(out, conf, index, node ? node->name : NULL);
}
