// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_storage.h"
#include "cmcld_why_data.h"

#include <base/base_json.h>
#include <conf/conf_storage_kind.h>

/* The directory stands in the lines that belong to the file system's. */
static json_t *directory_of(const struct conf *conf, const struct conf_package *package,
			    const struct conf_item *item)
{
	while ((item = conf_item_next(conf, package, item, NULL)) &&
	       conf_item_role(item) == CONF_ITEM_OF_STEP)
		if (!strcmp(conf_item_keyword(item), "fs_directory"))
			return utf8_string(conf_text(conf, item->value));
	return utf8_string("");
}

json_t *cmcld_json_storage(const struct conf *conf, const struct conf_package *package,
			   bool is_up)
{
	json_t *list = json_array();

	conf_storage_for_each(kind) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, package, item, kind->keyword))) {
			json_t *one = utf8_pack("{s:s, s:s, s:s}", "kind", kind->name,
						"name", conf_text(conf, item->value),
						"status", is_up ? "up" : "down");

			if (kind->flags & CONF_STORAGE_FS)
				json_object_set_new(one, "directory",
						    directory_of(conf, package, item));
			json_array_append_new(list, one);
		}
	}
	return list;
}

/* ---- as the nodes report it ---- */

static const struct cmcld_storage *entry_of(const struct cmcld_snapshot *snapshot, int index,
					    u16 node, u32 run)
{
	const struct cmcld_storages *list = &snapshot->storages;
	int at = cmcld_storages_find(list, snapshot->conf->package[index].name, node, !run);

	return at >= 0 && list->entry[at].run == run ? &list->entry[at] : NULL;
}

static void items_set(json_t *items, const struct assist_storage *report)
{
	json_t *item;
	size_t at;

	conf_storage_for_each(kind) {
		u16 position = 0;

		json_array_foreach(items, at, item) {
			bool up;

			if (!kind->checked.count || !base_json_is(item, "kind", kind->name))
				continue;
			up = assist_storage_up(report, assist_storage_item(kind, position++));
			json_object_set_new(item, "status", utf8_string(up ? "up" : "down"));
		}
	}
}

/* The run on @node, of a failover package or of an instance; NULL: none, or nothing unusual. */
static const struct cmcld_storage *run_on(const struct cmcld_snapshot *snapshot, int index,
					  u16 position)
{
	const struct conf_package *package = &snapshot->conf->package[index];
	const struct pkg_status *status = package->type == CONF_FAILOVER ?
		&snapshot->package[index] :
		&snapshot->instance[snapshot->instance_first[index] + position];

	return status->node == package->node[position].id ?
	       entry_of(snapshot, index, status->node, status->run) : NULL;
}

/* The package's own node works with its peer's disk if it has lost its own. */
static void data_set(json_t *package, const struct cmcld_snapshot *snapshot, int index)
{
	const struct conf_package *configured = &snapshot->conf->package[index];
	const struct pkg_status *status = &snapshot->package[index];
	char why[CMCLD_WHY_MAX];

	for (u16 i = 0; i < configured->node_count && i < PKG_DATA_NODES; i++) {
		json_t *node = json_array_get(json_object_get(package, "nodes"), i);
		u16 id = configured->node[i].id;
		bool current = id == status->node;

		if (!status->data[i] || core_view_find(&snapshot->view, id) < 0 ||
		    (current && PKG_DATA_LACK(status->data[i]) != PKG_DATA_NO_COPY))
			continue;
		cmcld_why_data(snapshot->conf, configured, configured->node[i].name,
			       status->data[i], false, why);
		json_object_set_new(node, "storage", utf8_string(current ? "degraded" : "down"));
		json_object_set_new(node, "storage_why", utf8_string(why));
	}
}

void cmcld_json_storage_state(json_t *package, const struct cmcld_snapshot *snapshot, int index)
{
	const struct conf_package *configured = &snapshot->conf->package[index];
	const struct pkg_status *status = &snapshot->package[index];
	const struct cmcld_storage *shown;

	data_set(package, snapshot, index);
	if (!snapshot->storages.count)
		return;
	shown = status->node ? entry_of(snapshot, index, status->node, status->run) : NULL;
	for (u16 i = 0; i < configured->node_count; i++) {
		json_t *node = json_array_get(json_object_get(package, "nodes"), i);
		const struct cmcld_storage *entry = run_on(snapshot, index, i);
		u16 id = configured->node[i].id;

		if (entry && entry->latency_ms)
			json_object_set_new(node, "storage_latency_ns", json_integer(
				(json_int_t)(entry->latency_ms * BASE_NS_PER_MS)));
		if (entry && entry->gate_ms && snapshot->conf->cluster.isolation_timeout_ns)
			json_object_set_new(node, "gate_latency_ns", json_integer(
				(json_int_t)(entry->gate_ms * BASE_NS_PER_MS)));
		if (entry && (!shown || (!shown->report.why[0] && entry->report.why[0])))
			shown = entry;
		if (!entry && id != status->node && core_view_find(&snapshot->view, id) >= 0)
			entry = entry_of(snapshot, index, id, 0);
		if (!entry || !entry->report.why[0])
			continue;
		json_object_set_new(node, "storage", utf8_string(
			!entry->run && entry->state != PKG_STORAGE_LOST &&
			!base_json_is(node, "storage", "down") ? "degraded" : "down"));
		json_object_set_new(node, "storage_why", utf8_string(entry->report.why));
	}
	if (shown)
		items_set(json_object_get(package, "storage"), &shown->report);
}
