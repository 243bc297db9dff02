// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * From time to time one job sees which groups there are, and each that needs attention
 * gets a job of its own: a slow one delays nobody.
 */
#include "cmlvmd_incoming.h"
#include "cmlvmd_layer.h"
#include "cmlvmd_table.h"
#include "cmlvmd_work.h"

#include <base/base_pause.h>
#include <stdlib.h>

/* LVM reads all disks for it. */
#define SCAN_NS		(60 * BASE_NS_PER_S)

/* ---- one group ---- */

static bool in_use(struct lvmd_work *work)
{
	return lvmd_work_active(work) && !lvmd_work_read_only(work) && !lvmd_is_incoming(work);
}

/* Since the group was picked, another job may have settled or deactivated it. */
static void look_at_group(struct ipc_job *job)
{
	struct lvmd *daemon = job->arg;
	const char *name = json_string_value(json_object_get(job->args, "name"));
	bool whole = lvmd_table_settled(daemon->table, name);
	struct lvmd_work work;
	int err;

	err = lvmd_work_begin(&work, job, name, whole ? 0 : LVMD_READ);
	if (!err && !whole)
		err = lvmd_settle(&work);
	else if (!err && in_use(&work))
		err = lvmd_guard_keep(&work);
	if (!err && !whole)
		lvmd_table_settled_set(daemon->table, name);
	else if (err && !whole && err != -EBUSY && err != -ENOTCONN)
		base_log(BASE_LOG_WARNING, "%s", job->text);
	lvmd_work_end(&work);
}

/* ---- all ---- */

/* Held elsewhere, or by nobody: what was found whole is to be looked at again. */
static bool hold_lost(const struct lvmd_work *work, const json_t *holds)
{
	enum holder_who holder = lvmd_holder(holds, work->vg.uuid, work->node.name, NULL);

	return holder == HOLDER_NONE || holder == HOLDER_OTHER;
}

static void pick_groups(struct lvmd_work *work, const json_t *holds, json_t *list)
{
	struct lvm_vgs vgs;

	lvmd_table_get_all(work->daemon->table, &vgs);
	for (unsigned int i = 0; i < vgs.count; i++) {
		bool held, used;

		work->vg = vgs.vg[i];
		held = lvmd_holder(holds, work->vg.uuid, work->node.name, NULL) == HOLDER_SELF;
		if (!lvmd_work_aware(work) && !held)
			continue;
		used = in_use(work);
		/* cmcld also holds a group again that was deactivated on the detached node. */
		if ((used && hold_lost(work, holds)) || (held && !lvmd_work_active(work)))
			lvmd_table_settled_clear(work->daemon->table, work->vg.name);
		if (used || !lvmd_table_settled(work->daemon->table, work->vg.name))
			json_array_append_new(list, utf8_string(work->vg.name));
	}
	work->vg = (struct lvm_vg){ 0 };
	lvm_vgs_free(&vgs);
}

/* A scan does not find a group whose disks are away; they are reserved when they return. */
static void pick_unseen(const struct lvmd_work *work, const json_t *holds, json_t *list)
{
	const json_t *entry;
	size_t i;

	json_array_foreach(holds, i, entry) {
		const char *id = json_string_value(json_object_get(entry, "id"));
		struct lvm_vg held = { 0 }, seen = { 0 };
		const struct lvm_dm *dm = NULL;

		if (!id || base_str_copy(held.uuid, sizeof(held.uuid), id) ||
		    lvmd_holder(holds, id, work->node.name, NULL) != HOLDER_SELF)
			continue;
		for (unsigned int j = 0; !dm && j < work->dms.count; j++)
			if (lvm_dm_is_of(&work->dms.dm[j], &held))
				dm = &work->dms.dm[j];
		if (dm && lvmd_table_get(work->daemon->table, dm->vg, work->node.tag, &seen) &&
		    lvmd_table_settled(work->daemon->table, dm->vg))
			json_array_append_new(list, utf8_string(dm->vg));
		lvmd_vg_free(&seen);
	}
}

static void pick_disks(const struct lvmd_work *work, const json_t *holds, json_t *list)
{
	const json_t *entry;
	size_t i;

	json_array_foreach(holds, i, entry) {
		const char *id = json_string_value(json_object_get(entry, "id"));

		if (id && !strncmp(id, LVMD_DISK, strlen(LVMD_DISK)) &&
		    lvmd_holder(holds, id, work->node.name, NULL) == HOLDER_SELF)
			json_array_append_new(list, utf8_string(id));
	}
}

static void pick_layers(const struct lvmd_work *work, const json_t *holds, json_t *list)
{
	const json_t *entry;
	size_t i;

	json_array_foreach(holds, i, entry) {
		const char *name = json_string_value(json_object_get(entry, "name"));
		const char *id = json_string_value(json_object_get(entry, "id"));

		if (lvmd_layer_is_hold(entry) &&
		    lvmd_holder(holds, id, work->node.name, NULL) == HOLDER_SELF)
			json_array_append_new(list, utf8_string(name));
	}
}

static void scan(struct lvmd_work *work)
{
	static u64 scanned_ns;		/* one such job at a time */

	if (scanned_ns && base_clock_ns() - scanned_ns < SCAN_NS)
		return;
	lvmd_scan(work);
	scanned_ns = base_clock_ns();
}

static void look_at_all(struct ipc_job *job)
{
	struct lvmd *daemon = job->arg;
	struct lvmd_work work = {
		.daemon = daemon, .job = job, .lvm.timeout_ns = daemon->options.command_ns
	};
	char text[LVMD_TEXT_MAX];
	json_t *holds;

	job->result = json_array();
	scan(&work);
	if (lvmd_node_read(daemon, &work.node, text) || lvmd_work_read_dms(&work))
		return;
	holds = lvmd_holds(daemon);
	pick_groups(&work, holds, job->result);
	pick_unseen(&work, holds, job->result);
	pick_disks(&work, holds, job->result);
	pick_layers(&work, holds, job->result);
	json_decref(holds);
	lvmd_work_end(&work);
}

/* In the loop. */
static void start_looks(struct ipc_job *job)
{
	struct lvmd *daemon = job->arg;
	const json_t *name;
	size_t i;

	daemon->watching = false;
	json_array_foreach(job->result, i, name) {
		bool disk = !strncmp(json_string_value(name), LVMD_DISK, strlen(LVMD_DISK));
		json_t *args = utf8_pack("{s:s}", "name", json_string_value(name));

		ipc_job_start(daemon->worker.jobs, &(struct ipc_job){
			.args = args, .arg = daemon,
			.run = lvmd_layer_kind_of(json_string_value(name)) ? lvmd_layer_keep :
			       disk ? lvmd_disk_keep : look_at_group });
		json_decref(args);
	}
}

static int on_time(sd_event_source *source, uint64_t usec, void *arg)
{
	struct lvmd *daemon = arg;

	if (!daemon->watching && !base_pause_holds())
		daemon->watching = !ipc_job_start(daemon->worker.jobs, &(struct ipc_job){
			.arg = daemon, .run = look_at_all, .done = start_looks });
	sd_event_source_set_time_relative(source, daemon->options.look_ns / BASE_NS_PER_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int lvmd_watch_start(struct lvmd *daemon)
{
	return sd_event_add_time_relative(daemon->worker.event, NULL, CLOCK_BOOTTIME, 0, 0, on_time,
					  daemon);
}
