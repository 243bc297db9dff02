// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_placement.h"

#include <conf/conf_service.h>
#include <ipc/replica_report.h>

#include "cmcld_json_run.h"
#include "cmcld_why_recovery.h"

static_assert(CONF_NAME_MAX + sizeof(REPORT_ATTRIBUTE) + REPORT_PART_SIZE - 1 <= ATTR_TEXT_MAX,
	      "a part of a report fits into an attribute");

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
		utf8_object_set_new(out, list, json_array());
	json_array_append_new(json_object_get(out, list), item);
}

static void add_waits(json_t *out, const struct conf *conf, u16 index,
		      const struct pkg_status *status)
{
	char text[CMCLD_WHY_MAX];

	if (status->waits.result == PKG_DONE)
		return;
	cmcld_why_obstacle(conf, index, &status->waits, text);
	json_object_set_new(out, "waits", utf8_string(text));
}

static void add_outside(json_t *out, const struct conf *conf, u16 index,
			const struct pkg_status *status)
{
	char text[CMCLD_WHY_MAX];

	if (!status->active_count)
		return;
	cmcld_why_obstacle(conf, index, &status->active, text);
	json_object_set_new(out, "outside", status->active_count == 1 ? utf8_string(text) :
			    utf8_sprintf("%s (the first of %u such nodes)", text,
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
	out = utf8_pack("{s:s, s:s, s:s, s:s, s:I, s:I}", "name", node,
			"status", pkg_status_name(status->status),
			"state", cmcld_json_package_state(status), "why", why,
			"run", (json_int_t)status->run, "restarts", restarts);
	add_waits(out, conf, index, status);
	if (conf_promotable(conf, &conf->package[index]) < 0)
		return out;
	json_object_set_new(out, "role", utf8_string(conf_replica_role_name(status->role)));
	json_object_set_new(out, "score", status->score == CONF_NO_SCORE ? json_null() :
			    json_integer(status->score));
	return out;
}

static bool report_find(const struct cmcld_snapshot *snapshot, const char *package,
			const struct pkg_status *status, struct replica_report *report)
{
	const char *parts[REPORT_PARTS] = { NULL };

	if (!status->role || core_view_find(&snapshot->view, status->node) < 0)
		return false;
	for (u16 i = 0; i < snapshot->attribute_count; i++) {
		const struct attr_entry *entry = &snapshot->attribute[i];
		u64 part;

		if (entry->node == status->node && !strcmp(attr_scope(entry), package) &&
		    !base_str_u64(attr_name_after(entry, REPORT_ATTRIBUTE) ?: "", 0,
				  REPORT_PARTS - 1, &part))
			parts[part] = attr_value(entry);
	}
	return replica_report_decode(report, status->run, status->role, parts);
}

static void add_report(json_t *out, const struct replica_report *report)
{
	static const char *const names[REPORT_NUMBERS] = {
		[REPORT_TIMELINE] = "timeline", [REPORT_LAG] = "lag_bytes",
		[REPORT_PROGRESS] = "progress_percent",
	};

	if (*report->state)
		json_object_set_new(out, "replica_state", utf8_string(report->state));
	if (*report->detail)
		json_object_set_new(out, "detail", utf8_string(report->detail));
	for (int i = 0; i < REPORT_NUMBERS; i++)
		if (report->number[i] >= 0)
			utf8_object_set_new(out, names[i], json_integer(report->number[i]));
	if (*report->problem)
		json_object_set_new(out, "degraded", utf8_string(report->problem));
	if (report->critical)
		json_object_set_new(out, "critical", json_true());
}

static void add_agent(json_t *out, const struct conf *conf, const struct conf_package *package)
{
	int service = conf_promotable(conf, package);
	const struct conf_item *item = service < 0 ? NULL :
		conf_service_next(conf, package, (u8)service, NULL, "ocf_agent");

	if (item)
		json_object_set_new(out, "replica_agent",
				    utf8_string(conf_text(conf, item->value)));
}

static void add_instances(json_t *out, const struct cmcld_snapshot *snapshot, u16 index)
{
	const struct conf_package *package = &snapshot->conf->package[index];
	const struct pkg_status *status = &snapshot->instance[snapshot->instance_first[index]];

	json_object_set_new(out, "node", json_null());
	json_object_set_new(out, "run", json_integer(0));
	json_object_del(out, "change_undone");
	add_agent(out, snapshot->conf, package);
	for (u16 i = 0; i < package->node_count; i++) {
		json_t *one = instance_json(snapshot->conf, index, package->node[i].name,
					    &status[i]);
		struct replica_report report;

		if (report_find(snapshot, package->name, &status[i], &report))
			add_report(one, &report);
		cmcld_json_run_mark(one, snapshot, index, &status[i]);
		append(out, "instances", one);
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
		json_object_set_new(out, "primary_of", utf8_string(replicas->name));
	if (package->priority)
		json_object_set_new(out, "priority", json_integer(package->priority));
	if (package->recovery_policy == CONF_RECOVERY_AUTOMATIC)
		json_object_set_new(out, "recovery_policy", utf8_string("automatic"));
	if (status->recovery || status->retry_s)
		json_object_set_new(out, "recovery", utf8_string(cmcld_why_recovery_id(status)));
	if (status->reset_pending)
		json_object_set_new(out, "reset_pending", json_true());
	if (snapshot->t_ns < status->start_due_ns)
		json_object_set_new(out, "about_to_start", json_true());
	if (status->untried)
		json_object_set_new(out, "untried", json_true());
	if (cause)
		json_object_set_new(out, "caused_by", utf8_string(cause));
	add_waits(out, conf, index, status);
	add_outside(out, conf, index, status);
	for (u8 i = 0; i < package->placement.dependency_count; i++) {
		const struct conf_dependency *own = &package->placement.dependency[i];

		append(out, "dependencies", utf8_pack(
			"{s:s, s:s, s:s, s:s, s:b}", "name", own->name,
			"package", conf->package[own->package].name,
			"condition", own->down ? "DOWN" : "UP",
			"location", conf_location_names[own->location],
			"satisfied", !(status->unmet >> i & 1)));
	}
	for (u8 i = 0; i < package->placement.after_count; i++) {
		const struct conf_after *own = &package->placement.after[i];

		append(out, "start_after", utf8_pack(
			"{s:s, s:b}", "name", own->name, "awaited",
			status->waits.result == PKG_E_AFTER &&
			status->waits.other == own->package));
	}
	for (u8 i = 0; i < package->placement.preference_count; i++) {
		const struct conf_preference *own = &package->placement.preference[i];

		append(out, "preferences", utf8_pack("{s:s, s:s}", "name", own->name,
						     "prefer", own->away ? "away_from" : "with"));
	}
	for (u8 c = 0; c < capacities->count; c++)
		append(out, "weights",
		       utf8_pack("{s:s, s:o}", "name", capacities->entry[c].name,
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
		json_object_set_new(out, "site", utf8_string(own->site));
	for (u8 c = 0; c < cluster->placement.capacities.count; c++)
		if (own->capacity[c] != CONF_NO_AMOUNT)
			append(out, "capacities", utf8_pack(
				"{s:s, s:o, s:o}",
				"name", cluster->placement.capacities.entry[c].name,
				"limit", amount_json(own->capacity[c]),
				"used", amount_json(snapshot->node[index].used[c])));
	return out;
}
