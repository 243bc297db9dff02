// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_outlook.h"

#include <conf/conf_storage_kind.h>

#include "cmcld_why_outlook.h"

static void text_add(json_t *out, const char *name, const char *text)
{
	if (text)
		utf8_object_set_new(out, name, utf8_string(text));
}

static const char *node_name(const struct cmcld_snapshot *snapshot, u16 id)
{
	const struct conf_node *node = id ? conf_node_by_id(snapshot->conf, id) : NULL;

	return node ? node->name : NULL;
}

static void status_add(json_t *out, const struct cmcld_snapshot *snapshot, const char *package,
		       const struct pkg_status *status)
{
	const struct cmcld_error *error = cmcld_errors_current(&snapshot->errors, package, status);

	text_add(out, "awaited_probe", cmcld_errors_awaited(&snapshot->errors, package, status));
	text_add(out, "next", cmcld_why_next_id(status));
	if (cmcld_why_next_id(status))
		text_add(out, "next_node", node_name(snapshot, status->waits.node));
	if (!error)
		return;
	text_add(out, "error", error->text);
	text_add(out, "error_node", node_name(snapshot, error->node));
}

void cmcld_json_outlook(json_t *out, const struct cmcld_snapshot *snapshot, u16 index)
{
	const struct conf_package *package = &snapshot->conf->package[index];
	const struct pkg_status *status = &snapshot->package[index];

	status_add(out, snapshot, package->name, status);
	if (json_object_get(out, "error") && !status->fact.service &&
	    conf_storage_find(kind, kind->step == status->fact.step))
		json_object_set_new(out, "error_of_storage", json_true());
	for (u16 i = 0; i < package->node_count; i++) {
		json_t *node = json_array_get(json_object_get(out, "nodes"), i);
		json_t *instance = json_array_get(json_object_get(out, "instances"), i);
		u16 id = package->node[i].id;
		const struct cmcld_error *error = cmcld_errors_on(&snapshot->errors, package->name,
								  status, id);

		if (id && !base_json_flag(node, "switching"))
			text_add(node, "until", cmcld_why_until_id(status, id));
		text_add(node, "error", error ? error->text : NULL);
		if (instance)
			status_add(instance, snapshot, package->name,
				   &snapshot->instance[snapshot->instance_first[index] + i]);
	}
}
