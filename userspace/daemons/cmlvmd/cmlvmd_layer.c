// SPDX-License-Identifier: GPL-2.0-or-later
/* What the kinds of layers have in common. Each request rereads the state, and may be repeated. */
#include "cmlvmd_layer.h"
#include "cmlvmd_table.h"

#include <dirent.h>
#include <stdlib.h>

#define TRIES_MAX	10

const struct lvmd_layer_kind *lvmd_layer_kind_of(const char *device)
{
	static const struct lvmd_layer_kind *const kinds[] = {
		&lvmd_layer_raid, &lvmd_layer_luks, &lvmd_layer_drbd
	};
	const struct conf_storage_kind *row = conf_storage_layer(device ?: "");

	for (size_t i = 0; row && i < sizeof(kinds) / sizeof(kinds[0]); i++)
		if (!strcmp(kinds[i]->keyword, row->keyword))
			return kinds[i];
	return NULL;
}

bool lvmd_layer_is_hold(const json_t *entry)
{
	const char *name = json_string_value(json_object_get(entry, "name"));
	const char *id = json_string_value(json_object_get(entry, "id"));
	const struct lvmd_layer_kind *kind = lvmd_layer_kind_of(name);

	return kind && id && !strncmp(id, kind->prefix, strlen(kind->prefix));
}

/* ---- sources and device ---- */

const char *lvmd_layer_source(const struct lvmd_layer *layer, size_t index)
{
	return json_string_value(json_array_get(json_object_get(layer->definition, "sources"),
						index));
}

int lvmd_layer_source_add(struct lvmd_layer *layer, const char *device)
{
	struct lvm_vg *vg = &layer->work.vg;
	struct lvm_pv pv, *more;

	if (!lvmd_block_number(device, &pv))
		return -ENOTBLK;
	more = reallocarray(vg->pv, vg->pv_count + 1, sizeof(*more));
	if (!more)
		return -ENOMEM;
	vg->pv = more;
	vg->pv[vg->pv_count++] = pv;
	free(layer->work.disks);
	layer->work.disks = NULL;
	return 0;
}

static void uuid_set(struct lvmd_layer *layer, const char *uuid)
{
	base_str_print(layer->work.disk_id, sizeof(layer->work.disk_id), "%s%s",
		       layer->kind->prefix, uuid);
	base_str_print(layer->uuid, sizeof(layer->uuid), "%s",
		       layer->work.disk_id + strlen(layer->kind->prefix));
}

static int identify(struct lvmd_layer *layer)
{
	char uuid[LVM_UUID_MAX];
	int err;

	if (layer->row->source ? !lvmd_layer_source(layer, 0) : !layer->definition)
		return ipc_job_fail(layer->work.job, -ENOENT, "no package has %s %s",
				    layer->kind->keyword, layer->work.name);
	layer->work.vg.pv_count = 0;
	err = layer->kind->identify(layer, uuid);
	if (!err && layer->uuid[0] && strcmp(layer->uuid, uuid))
		return ipc_job_fail(layer->work.job, -EXDEV, "%s: its disks now have another UUID "
				    "than the one that this node holds", layer->work.name);
	if (!err)
		uuid_set(layer, uuid);
	return err;
}

static void identify_by_hold(struct lvmd_layer *layer)
{
	json_t *holds = lvmd_holds(layer->work.daemon), *entry;
	size_t i, length = strlen(layer->kind->prefix);

	json_array_foreach(holds, i, entry) {
		const char *name = json_string_value(json_object_get(entry, "name"));
		const char *id = json_string_value(json_object_get(entry, "id"));

		if (name && id && !strcmp(name, layer->work.name) &&
		    !strncmp(id, layer->kind->prefix, length) &&
		    lvmd_holder(holds, id, layer->work.node.name, NULL) == HOLDER_SELF)
			uuid_set(layer, id + length);
	}
	json_decref(holds);
}

bool lvmd_layer_find(struct lvmd_layer *layer)
{
	char path[BASE_PATH_MAX];
	struct dirent *entry;
	DIR *directory;

	layer->block[0] = '\0';
	if (layer->kind->find) {
		layer->kind->find(layer);
		return layer->block[0];
	}
	base_str_print(path, sizeof(path), "%s/class/block", layer->work.daemon->options.sys);
	directory = opendir(path);
	while (directory && !layer->block[0] && (entry = readdir(directory)))
		if (entry->d_name[0] != '.' && layer->kind->is(layer, entry->d_name))
			base_str_print(layer->block, sizeof(layer->block), "%s", entry->d_name);
	if (directory)
		closedir(directory);
	return layer->block[0];
}

/* The disks below the device are found without reading them. */
static void sources_from_device(struct lvmd_layer *layer)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/%s", layer->work.daemon->options.dev,
		       layer->block);
	layer->work.vg.pv_count = 0;
	lvmd_layer_source_add(layer, path);
}

int lvmd_layer_remove(struct lvmd_layer *layer)
{
	for (unsigned int try = 0; lvmd_layer_find(layer) && try < TRIES_MAX; try++) {
		if (try)
			lvmd_pause(&layer->work);
		else
			ipc_job_progress(layer->work.job, "closing %s", layer->work.name);
		layer->kind->close(layer);
	}
	if (!layer->block[0])
		return 0;
	return ipc_job_fail(layer->work.job, -EBUSY, "%s cannot be deactivated: %s; lsblk /dev/%s "
			    "shows what is on it", layer->work.name, layer->work.lvm.said,
			    layer->block);
}

/* ---- up and down ---- */

static int down(struct lvmd_layer *layer)
{
	struct lvmd_work *work = &layer->work;
	int err = lvmd_layer_remove(layer);

	if (err || !layer->uuid[0] || lvmd_held_by(work) == HOLDER_OTHER)
		return err;
	lvmd_table_settled_clear(work->daemon->table, work->name);
	if (layer->kind->closed && lvmd_held_by(work) == HOLDER_SELF)
		layer->kind->closed(layer);
	work->vg.pv_count = 0;
	for (size_t i = 0; lvmd_layer_source(layer, i); i++)
		lvmd_layer_source_add(layer, lvmd_layer_source(layer, i));
	lvmd_guard_leave(work);
	return lvmd_release(work);
}

/* What failed stays the answer. */
static int undo(struct lvmd_layer *layer, int err)
{
	char text[IPC_JOB_TEXT_MAX];

	memcpy(text, layer->work.job->text, sizeof(text));
	if (down(layer))
		base_log(BASE_LOG_ERROR, "%s", layer->work.job->text);
	return ipc_job_fail(layer->work.job, err, "%s", text);
}

static int up(struct lvmd_layer *layer)
{
	struct lvmd_work *work = &layer->work;
	bool held = layer->uuid[0], active;
	int err = identify(layer);

	if (!err && !held && layer->kind->clear)
		err = layer->kind->clear(layer);
	if (err)
		return err;
	active = held && lvmd_layer_find(layer);
	ipc_job_progress(work->job, "asking the cluster for %s", work->name);
	err = lvmd_hold(work, lvmd_argument(work->job, "for") ?: "", layer->former);
	if (err)
		return err;
	err = lvmd_guard_take(work);
	if (!err)
		err = layer->kind->open(layer);
	if (!err)
		lvmd_table_settled_set(work->daemon->table, work->name);
	return err && !active ? undo(layer, err) : err;
}

/* ---- jobs ---- */

/* Return: NULL: the job has failed. */
static struct lvmd_layer *begin(struct ipc_job *job, const char *name, bool wait)
{
	struct lvmd_layer *layer = calloc(1, sizeof(*layer));
	int err = layer ? lvmd_work_claim(&layer->work, job, name, wait) :
		  ipc_job_fail(job, -ENOMEM, "out of memory");

	if (!err && strlen(name) > HOLD_NAME_MAX)
		err = ipc_job_fail(job, -EINVAL, "%s: the name is too long", name);
	if (err) {
		if (layer)
			lvmd_work_end(&layer->work);
		free(layer);
		return NULL;
	}
	layer->row = conf_storage_layer(name);
	layer->kind = lvmd_layer_kind_of(name);
	base_str_print(layer->work.vg.name, sizeof(layer->work.vg.name), "%s", name);
	/* A running package has the definition that it started with. */
	if (json_object_get(job->args, "sources"))
		layer->definition = json_incref(job->args);
	identify_by_hold(layer);
	return layer;
}

static void define(struct lvmd_layer *layer)
{
	if (!layer->definition)
		layer->definition = lvmd_layer_configured(layer->work.daemon, layer->row,
							  layer->work.name);
}

static void end(struct lvmd_layer *layer, int err, const char *message)
{
	struct ipc_job *job = layer->work.job;

	if (!err) {
		job->error = 0;
		job->result = utf8_pack("{s:s+}", "message", layer->work.name, message);
	}
	json_decref(layer->definition);
	lvmd_work_end(&layer->work);
	free(layer);
}

void lvmd_layer_activate(struct ipc_job *job)
{
	struct lvmd_layer *layer = begin(job, lvmd_argument(job, "vg"), true);

	if (!layer)
		return;
	define(layer);
	end(layer, strcmp(lvmd_argument(job, "mode"), "exclusive") ?
	    ipc_job_fail(job, -EOPNOTSUPP, "%s can only be activated exclusively",
			 layer->work.name) : up(layer), " is active exclusively");
}

void lvmd_layer_deactivate(struct ipc_job *job)
{
	struct lvmd_layer *layer = begin(job, lvmd_argument(job, "vg"), true);
	bool held;

	if (!layer)
		return;
	define(layer);
	held = layer->uuid[0];
	/* Without a hold, a device of that name may be another one: the UUID tells. */
	if (!held && lvmd_layer_find(layer))
		identify(layer);
	if (held || (layer->definition && lvmd_layer_find(layer)))
		end(layer, down(layer), " is not active");
	else
		end(layer, json_is_true(json_object_get(job->args, "force")) ? 0 :
		    ipc_job_fail(job, -EALREADY, "%s is not active on this node", layer->work.name),
		    " is not active");
}

void lvmd_layer_repair(struct ipc_job *job)
{
	struct lvmd_layer *layer = begin(job, lvmd_argument(job, "vg"), true);
	int err;

	if (!layer)
		return;
	define(layer);
	if (!layer->kind->repair)
		err = ipc_job_fail(job, -EOPNOTSUPP, "%s is not a mirror", layer->work.name);
	else if (!layer->uuid[0] || !lvmd_layer_find(layer))
		err = ipc_job_fail(job, -EPERM, "%s is not active on this node; repair it where "
				   "its package runs, or after cmvgchange -a e %s",
				   layer->work.name, layer->work.name);
	else
		err = identify(layer) ?:
		      layer->kind->repair(layer, json_object_get(job->args, "disks"));
	end(layer, err, LVMD_REPAIRED);
}

static int keep(struct lvmd_layer *layer)
{
	struct lvmd_work *work = &layer->work;
	int err;

	if (!lvmd_layer_find(layer)) {
		define(layer);
		return down(layer);
	}
	sources_from_device(layer);
	if (lvmd_table_settled(work->daemon->table, work->name))
		return lvmd_guard_keep(work);
	err = lvmd_guard_take(work);
	if (!err)
		lvmd_table_settled_set(work->daemon->table, work->name);
	return err;
}

void lvmd_layer_keep(struct ipc_job *job)
{
	struct lvmd_layer *layer = begin(job, lvmd_argument(job, "name"), false);

	if (layer)
		end(layer, layer->uuid[0] ? keep(layer) : 0, " is kept");
}
