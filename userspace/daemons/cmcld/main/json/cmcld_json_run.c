// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_run.h"

#include <stdlib.h>
#include <base/base.h>
#include <conf/conf_storage_kind.h>

struct conf_outline cmcld_json_run_outline(const struct cmcld_snapshot *snapshot, int index)
{
	const struct pkg_status *status = &snapshot->package[index];

	return cmcld_book_outline(&snapshot->runs, snapshot->conf->package[index].name,
				  status->node, status->run);
}

static void storage_add(json_t *list, struct conf_outline outline,
			const struct conf_storage_kind *kind, bool is_up)
{
	struct conf_part part;
	json_t *one = NULL;

	for (u32 at = 0; conf_outline_next(outline, &at, &part); ) {
		if (part.kind == CONF_PART_DIRECTORY && kind->flags & CONF_STORAGE_FS)
			json_object_set_new(one, "directory", utf8_string(part.text));
		if (part.kind != kind->part)
			continue;
		one = utf8_pack("{s:s, s:o, s:s}", "kind", kind->name,
				"name", utf8_string(conf_part_name(&part)),
				"status", is_up ? "up" : "down");
		json_array_append_new(list, one);
	}
}

void cmcld_json_run(json_t *out, struct conf_outline outline, bool is_up)
{
	json_t *storage = json_array();
	struct conf_part part;

	conf_storage_for_each(kind)
		storage_add(storage, outline, kind, is_up);
	json_object_set_new(out, "storage", storage);
	for (u32 at = 0; conf_outline_next(outline, &at, &part); ) {
		if (part.kind != CONF_PART_SCRIPTS)
			continue;
		json_object_set_new(out, "run_script", utf8_string(part.text));
		json_object_set_new(out, "halt_script", utf8_string(part.more));
	}
}

void cmcld_json_run_mark(json_t *out, const struct cmcld_snapshot *snapshot, int index,
			 const struct pkg_status *run)
{
	const struct conf *conf = snapshot->conf;
	const struct conf_package *package = &conf->package[index];
	struct conf_outline outline = cmcld_book_outline(&snapshot->runs, package->name, run->node,
							 run->run);
	const struct conf_node *node;
	u8 *room;

	if (!outline.size)
		return;
	json_object_set_new(out, "changed_since_start", json_true());
	node = conf_node_by_id(conf, run->node);
	room = node ? malloc(CONF_OUTLINE_MAX) : NULL;
	if (room && conf_outline_same(outline, conf_outline_make(conf, package, node->name, room)))
		json_object_set_new(out, "change_undone", json_true());
	free(room);
}
