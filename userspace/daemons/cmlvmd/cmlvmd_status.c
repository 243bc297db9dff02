// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What people and other programs see.  No disk is asked for it: it comes from the last
 * reports of LVM, from device-mapper and from cmcld.
 */
#include "cmlvmd_journal.h"
#include "cmlvmd_layer.h"
#include "cmlvmd_proof.h"
#include "cmlvmd_status.h"
#include "cmlvmd_incoming.h"
#include "cmlvmd_table.h"
#include "cmlvmd_work.h"

#include <base/base_json.h>

static json_t *volumes(const struct lvmd_work *work)
{
	json_t *list = json_array();

	for (unsigned int i = 0; i < work->dms.count; i++) {
		const struct lvm_dm *dm = &work->dms.dm[i];

		if (!lvm_dm_is_of(dm, &work->vg) || dm->part)
			continue;
		json_array_append_new(list, utf8_pack("{s:s,s:s++++,s:b}", "name", dm->lv, "path",
						      work->daemon->options.dev, "/", dm->vg,
						      "/", dm->lv, "open", dm->open > 0));
	}
	return list;
}

static json_t *devices(const struct lvm_vg *vg)
{
	json_t *list = json_array();

	for (unsigned int i = 0; i < vg->pv_count; i++)
		if (!vg->pv[i].missing)
			json_array_append_new(list, utf8_string(vg->pv[i].name));
	return list;
}

static const char *guarded_text(enum lvmd_guarded guarded)
{
	static const char *const texts[] = {
		[LVMD_GUARD_NONE] = "none",
		[LVMD_GUARD_HELD] = "held",
		[LVMD_GUARD_UNCONFIRMED] = "unconfirmed",
		[LVMD_GUARD_UNSHARED] = "unshared",
		[LVMD_GUARD_UNABLE] = "unsupported",
		[LVMD_GUARD_OFF] = "disabled",
		[LVMD_GUARD_LOST] = "lost",
		[LVMD_GUARD_FAULT] = "fault",
	};

	return texts[guarded];
}

static json_t *group(struct lvmd_work *work, const json_t *holds)
{
	const char *mode = lvmd_work_read_only(work) ? "read_only" :
			   lvmd_is_incoming(work) ? "incoming" : "exclusive";
	bool active = lvmd_work_active(work);
	enum lvmd_guarded guarded;
	char note[LVMD_TEXT_MAX];
	const json_t *entry;
	json_t *out;

	lvmd_holder(holds, work->vg.uuid, work->node.name, &entry);
	guarded = lvmd_proof_of_name(work->daemon, work->vg.name, note);
	out = utf8_pack("{s:s,s:s,s:b,s:b,s:s?,s:o,s:o,s:s,s:o,s:o,s:i}", "name", work->vg.name,
			"uuid", work->vg.uuid, "aware", lvmd_work_aware(work), "active", active,
			"mode", active ? mode : NULL, "holder", base_json_text_copy(entry, "node"),
			"for", base_json_text_copy(entry, "for"), "reservation",
			guarded_text(guarded), "lvs", volumes(work), "devices", devices(&work->vg),
			"missing", (int)work->vg.missing);
	if (note[0])
		json_object_set_new(out, "note", utf8_string(note));
	return out;
}

/* A scan does not find a group whose disks are away, but its volumes and its hold remain. */
static void add_unseen(struct lvmd_work *work, const json_t *holds, json_t *list)
{
	for (unsigned int i = 0; i < work->dms.count; i++) {
		const struct lvm_dm *dm = &work->dms.dm[i];

		work->vg = (struct lvm_vg){ 0 };
		lvmd_uuid_print(work->vg.uuid, dm->vg_uuid);
		if (base_json_named(list, dm->vg) ||
		    lvmd_holder(holds, work->vg.uuid, work->node.name, NULL) != HOLDER_SELF)
			continue;
		base_str_copy(work->vg.name, sizeof(work->vg.name), dm->vg);
		base_str_copy(work->vg.tags, sizeof(work->vg.tags), work->node.tag);
		json_array_append_new(list, group(work, holds));
	}
}

/* Disks that were reserved without a group. */
static json_t *single_disks(const json_t *holds)
{
	json_t *list = json_array();
	const json_t *entry;
	size_t i;

	json_array_foreach(holds, i, entry) {
		const char *id = json_string_value(json_object_get(entry, "id"));

		if (id && !strncmp(id, LVMD_DISK, strlen(LVMD_DISK)))
			json_array_append_new(list, utf8_pack(
				"{s:s,s:o,s:o,s:o,s:o}", "id", id + strlen(LVMD_DISK),
				"device", base_json_text_copy(entry, "name"),
				"holder", base_json_text_copy(entry, "node"),
				"for", base_json_text_copy(entry, "for"),
				"state", base_json_text_copy(entry, "state")));
	}
	return list;
}

/* Arrays and LUKS volumes are known here only while some node holds them. */
static json_t *layers(const struct lvmd_work *work, const json_t *holds)
{
	json_t *list = json_array();
	char note[LVMD_TEXT_MAX];
	const json_t *entry;
	size_t i;

	json_array_foreach(holds, i, entry) {
		const char *name = json_string_value(json_object_get(entry, "name"));
		const char *id = json_string_value(json_object_get(entry, "id"));
		enum holder_who holder = lvmd_layer_is_hold(entry) ?
			lvmd_holder(holds, id, work->node.name, NULL) : HOLDER_NONE;

		if (holder == HOLDER_NONE)
			continue;
		json_array_append_new(
			list, utf8_pack("{s:s,s:b,s:b,s:s?,s:o,s:o,s:s}", "name", name, "aware", 1,
					"active", holder == HOLDER_SELF, "mode",
					holder == HOLDER_SELF ? "exclusive" : NULL, "holder",
					base_json_text_copy(entry, "node"), "for",
					base_json_text_copy(entry, "for"), "reservation",
					guarded_text(lvmd_proof_of_name(work->daemon, name,
									note))));
	}
	return list;
}

void lvmd_status(struct ipc_job *job)
{
	struct lvmd_work work = {
		.daemon = job->arg, .job = job, .lvm.timeout_ns = 10 * BASE_NS_PER_S
	};
	json_t *holds = lvmd_holds(work.daemon), *list = json_array();
	char text[LVMD_TEXT_MAX];
	struct lvm_vgs vgs;

	/* A node without configuration has groups, too. */
	lvmd_node_read(work.daemon, &work.node, text);
	lvmd_work_read_dms(&work);
	lvmd_table_get_all(work.daemon->table, &vgs);
	for (unsigned int i = 0; i < vgs.count; i++) {
		work.vg = vgs.vg[i];
		json_array_append_new(list, group(&work, holds));
	}
	add_unseen(&work, holds, list);
	work.vg = (struct lvm_vg){ 0 };
	job->error = 0;
	job->result = utf8_pack("{s:o,s:o,s:i}", "vgs", list, "disks", single_disks(holds),
				"hanging", (int)child_left());
	json_object_set_new(job->result, "layers", layers(&work, holds));
	json_object_set_new(job->result, "unshared", lvmd_proof_unshared(work.daemon));
	json_object_set_new(job->result, "mirrors", lvmd_journal_get(work.daemon));
	lvm_vgs_free(&vgs);
	json_decref(holds);
	lvmd_work_end(&work);
}
