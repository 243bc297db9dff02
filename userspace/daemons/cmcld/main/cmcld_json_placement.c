// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_placement.h"

#include "cmcld_why.h"

const char *cmcld_json_package_state(const struct pkg_status *status)
{
	if (status->status == PKG_STATUS_DETACHED)
		return "detached";
	if (status->maintenance && (status->state == PKG_RUNNING || status->state == PKG_HALTED))
		return "maintenance";
	return status->failed && status->state == PKG_HALTED ? "failed" :
	       pkg_state_name(status->state);
}

static json_t *amount_json(u64 amount)
{
	return amount % CONF_AMOUNT_ONE ? json_real((double)amount / CONF_AMOUNT_ONE) :
	       json_integer((json_int_t)(amount / CONF_AMOUNT_ONE));
}

static void append(json_t *out, const char *list, json_t *item)
{
	if (!json_object_get(out, list))
		json_object_set_new(out, list, json_array());
	json_array_append_new(json_object_get(out, list), item);
}

static void add_waits(json_t *out, const struct conf *conf, u16 index,
		      const struct pkg_status *status)
{
	char text[CMCLD_WHY_MAX];

	if (status->waits.result == PKG_DONE)
		return;
	cmcld_why_obstacle(conf, index, &status->waits, text);
	json_object_set_new(out, "waits", json_string(text));
}

static void add_outside(json_t *out, const struct conf *conf, u16 index,
			const struct pkg_status *status)
{
	char text[CMCLD_WHY_MAX];

	if (!status->active_count)
		return;
	cmcld_why_obstacle(conf, index, &status->active, text);
	json_object_set_new(out, "outside", status->active_count == 1 ? json_string(text) :
			    json_sprintf("%s (the first of %u such nodes)", text,
					 status->active_count));
}

static json_t *instance_json(const struct conf *conf, u16 index, const char *node,
			     const struct pkg_status *status)
{
	char why[CMCLD_WHY_MAX];
	json_int_t restarts = 0;
	json_t *out;

	for (u8 i = 0; i < conf->package[index].service_count; i++)
		restarts += status->restarts[i];
	cmcld_why_print(conf, index, status, why);
	out = json_pack("{s:s, s:s, s:s, s:s, s:I, s:I}", "name", node,
			"status", pkg_status_name(status->status),
			"state", cmcld_json_package_state(status), "why", why,
			"run", (json_int_t)status->run, "restarts", restarts);
	add_waits(out, conf, index, status);
	if (conf_promotable(conf, &conf->package[index]) < 0)
		return out;
	json_object_set_new(out, "role", json_string(conf_replica_role_name(status->role)));
	json_object_set_new(out, "score", status->score == CONF_NO_SCORE ? json_null() :
			    json_integer(status->score));
	return out;
}

static void add_instances(json_t *out, const struct cmcld_snapshot *snapshot, u16 index)
{
	const struct conf_package *package = &snapshot->conf->package[index];
	const struct pkg_status *status = &snapshot->instance[snapshot->instance_first[index]];

	json_object_set_new(out, "node", json_null());
	json_object_set_new(out, "run", json_integer(0));
	for (u16 i = 0; i < package->node_count; i++) {
		append(out, "instances",
		       instance_json(snapshot->conf, index, package->node[i].name, &status[i]));
		json_object_set_new(json_array_get(json_object_get(out, "nodes"), i), "current",
				    json_boolean(status[i].node));
	}
	for (u16 i = 0; i < snapshot->unlisted_count; i++) {
		const struct pkg_status *left = &snapshot->unlisted[i].status;
		const struct conf_node *node = conf_node_by_id(snapshot->conf, left->node);

		if (node && snapshot->unlisted[i].package == index)
			append(out, "instances",
			       instance_json(snapshot->conf, index, node->name, left));
	}
}

json_t *cmcld_json_package_placement(json_t *out, const struct cmcld_snapshot *snapshot, u16 index)
{
	const struct conf *conf = snapshot->conf;
	const struct conf_amounts *capacities = &conf->cluster.placement.capacities;
	const struct conf_package *package = &conf->package[index];
	const struct pkg_status *status = &snapshot->package[index];
	const struct conf_package *replicas = conf_replicas_of(conf, package);
	const char *cause = cmcld_why_cause(conf, status);

	if (replicas)
		json_object_set_new(out, "primary_of", json_string(replicas->name));
	if (package->priority)
		json_object_set_new(out, "priority", json_integer(package->priority));
	if (cause)
		json_object_set_new(out, "caused_by", json_string(cause));
	add_waits(out, conf, index, status);
	add_outside(out, conf, index, status);
	for (u8 i = 0; i < package->placement.dependency_count; i++) {
		const struct conf_dependency *own = &package->placement.dependency[i];

		append(out, "dependencies", json_pack(
			"{s:s, s:s, s:s, s:s, s:b}", "name", own->name,
			"package", conf->package[own->package].name,
			"condition", own->down ? "DOWN" : "UP",
			"location", conf_location_names[own->location],
			"satisfied", !(status->unmet >> i & 1)));
	}
	for (u8 i = 0; i < package->placement.preference_count; i++) {
		const struct conf_preference *own = &package->placement.preference[i];

		append(out, "preferences", json_pack("{s:s, s:s}", "name", own->name,
						     "prefer", own->away ? "away_from" : "with"));
	}
	for (u8 c = 0; c < capacities->count; c++)
		append(out, "weights",
		       json_pack("{s:s, s:o}", "name", capacities->entry[c].name,
				 "value", amount_json(package->placement.weight[c])));
	if (package->type != CONF_FAILOVER)
		add_instances(out, snapshot, index);
	return out;
}

json_t *cmcld_json_node_placement(json_t *out, const struct cmcld_snapshot *snapshot, u16 index)
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;
	const struct conf_node_placement *own = &cluster->node[index].placement;

	if (own->site[0])
		json_object_set_new(out, "site", json_string(own->site));
	for (u8 c = 0; c < cluster->placement.capacities.count; c++)
		if (own->capacity[c] != CONF_NO_AMOUNT)
			append(out, "capacities", json_pack(
				"{s:s, s:o, s:o}",
				"name", cluster->placement.capacities.entry[c].name,
				"limit", amount_json(own->capacity[c]),
				"used", amount_json(snapshot->node[index].used[c])));
	return out;
}
