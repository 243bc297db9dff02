// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_run.h"

#include <base/base.h>

struct conf_outline cmcld_json_run_outline(const struct cmcld_snapshot *snapshot, int index)
{
	const struct pkg_status *status = &snapshot->package[index];

	return cmcld_book_outline(&snapshot->runs, snapshot->conf->package[index].name,
				  status->node, status->run);
}

static void storage_add(json_t *list, struct conf_outline outline, enum conf_part_kind kind,
			const char *name, bool is_up)
{
	struct conf_part part;
	json_t *one = NULL;

	for (u32 at = 0; conf_outline_next(outline, &at, &part); ) {
		if (part.kind == CONF_PART_DIRECTORY && kind == CONF_PART_FS)
			json_object_set_new(one, "directory", json_string(part.text));
		if (part.kind != kind)
			continue;
		one = json_pack("{s:s, s:o, s:s}", "kind", name,
				"name", json_string(kind == CONF_PART_TAPE ? part.more : part.text),
				"status", is_up ? "up" : "down");
		json_array_append_new(list, one);
	}
}

void cmcld_json_run(json_t *out, struct conf_outline outline, bool is_up)
{
	json_t *storage = json_array();
	struct conf_part part;

	storage_add(storage, outline, CONF_PART_DRBD, "drbd", is_up);
	storage_add(storage, outline, CONF_PART_RAID, "raid", is_up);
	storage_add(storage, outline, CONF_PART_LUKS, "luks", is_up);
	storage_add(storage, outline, CONF_PART_VG, "volume_group", is_up);
	storage_add(storage, outline, CONF_PART_PV, "disk", is_up);
	storage_add(storage, outline, CONF_PART_TAPE, "tape_drive", is_up);
	storage_add(storage, outline, CONF_PART_FS, "file_system", is_up);
	json_object_set_new(out, "storage", storage);
	for (u32 at = 0; conf_outline_next(outline, &at, &part); ) {
		if (part.kind != CONF_PART_SCRIPTS)
			continue;
		json_object_set_new(out, "run_script", json_string(part.text));
		json_object_set_new(out, "halt_script", json_string(part.more));
	}
	json_object_set_new(out, "changed_since_start", json_true());
}
