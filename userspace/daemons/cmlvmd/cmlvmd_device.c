// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A file system that has a disk to itself is protected as with pv: by the disk's hold and a
 * reservation.  Any other gets a hold of its own and no reservation, which would also lock out
 * the other users of its disk.
 *
 * Nothing tells a shared disk from a local one.  Local disks differ in their identity or in the
 * UUID of the file system, so their holds never meet.
 */
#include "cmlvmd_device.h"
#include "cmlvmd_work.h"

#include <bytes/bytes_sum.h>

#include <ctype.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#define FS_HOLD		"fs-"
#define LIST_TRIES	6

/* udev's link for a tag of mount(8). */
static void path_of(const struct lvmd *daemon, const char *name, char path[BASE_PATH_MAX])
{
	size_t length = strcspn(name, "=/");
	char tag[16] = "";

	if (name[length] != '=' || length >= sizeof(tag)) {
		base_str_print(path, BASE_PATH_MAX, "%s", name[0] == '/' ? name : "");
		return;
	}
	for (size_t i = 0; i < length; i++)
		tag[i] = (char)tolower((u8)name[i]);
	base_str_print(path, BASE_PATH_MAX, "%s/disk/by-%s/%s", daemon->options.dev, tag,
		       name + length + 1);
}

struct lvmd_device *lvmd_device_find(const struct lvmd *daemon, const char *name)
{
	struct lvmd_device *device = calloc(1, sizeof(*device));
	char link[BASE_PATH_MAX], *real;
	const char *sys = daemon->options.sys;
	struct stat st;

	if (device)
		path_of(daemon, name, device->path);
	if (!device || stat(device->path, &st) || !S_ISBLK(st.st_mode)) {
		free(device);
		return NULL;
	}
	base_str_print(link, sizeof(link), "%s/dev/block/%u:%u", sys, major(st.st_rdev),
		       minor(st.st_rdev));
	real = realpath(link, NULL);
	if (real && !scsi_disks_add(sys, major(st.st_rdev), minor(st.st_rdev), &device->disks) &&
	    device->disks.count == 1)
		device->parts = scsi_disk_parts(sys, device->disks.disk, strrchr(real, '/') + 1);
	free(real);
	return device;
}

/* ---- taking ---- */

/* What this node holds the disk for; "" if it does not. */
static void held_for(const struct lvmd_work *work, const struct scsi_disk *disk,
		     char what_for[LVMD_HOLD_MAX])
{
	json_t *holds = lvmd_holds(work->daemon);
	const json_t *entry;
	char id[LVMD_HOLD_MAX];

	base_str_print(id, sizeof(id), LVMD_DISK "%s", disk->id);
	what_for[0] = '\0';
	if (lvmd_holder(holds, id, work->node.name, &entry) == HOLDER_SELF)
		base_str_print(what_for, LVMD_HOLD_MAX, "%s",
			       json_string_value(json_object_get(entry, "for")));
	json_decref(holds);
}

/*
 * A reservation of this cluster is taken over in any case, or nothing could be written.
 * Return: 0; -EOPNOTSUPP: it is not to be reserved; else the job has its text.
 */
static int reserve(struct lvmd_work *work, const struct lvmd_device *device, const char *what_for)
{
	const struct lvmd_options *options = &work->daemon->options;
	const struct scsi_guard guard = {
		.transport = options->transport, .dev = options->dev, .key = work->node.key };
	const struct scsi_disk *disk = device->disks.disk;
	struct ipc_job *job = work->job;
	struct scsi_guard_state state;
	int err;

	/* An identity that is cut off would be that of other disks, too. */
	if (options->without_reservations || !work->node.reserves || !device->parts ||
	    !disk->id[0] || strlen(LVMD_DISK) + strlen(disk->id) >= LVMD_HOLD_MAX)
		return -EOPNOTSUPP;
	err = scsi_guard_able(&guard, disk, &state);
	if (err && err != -EOPNOTSUPP)
		return ipc_job_fail(job, err, "%s", state.text);
	if (state.strangers)
		ipc_job_progress(job, "not reserved: another program has registered keys on %s",
				 disk->name);
	if (err || state.strangers || !(state.reservation.type || device->parts == 1))
		return -EOPNOTSUPP;
	json_object_set_new(job->args, "device", utf8_string(device->path));
	json_object_set_new(job->args, "for", utf8_string(what_for));
	lvmd_disk_reserve(job);
	/* A volume group has a partition of it. */
	return job->result ? 0 : job->error == -EPERM ? -EOPNOTSUPP : job->error;
}

/* The hold's ID is made of the file system's UUID and the identities of the disks, in any order. */
static int identify(struct lvmd_work *work, const struct lvmd_device *device)
{
	const char *const argv[] = { "blkid", "-p", "-s", "UUID", "-o", "value", device->path,
				     NULL };
	struct child_run run = { .what = device->path, .output_max = 4096,
				 .timeout_ns = work->daemon->options.command_ns };
	int code = child_exec(&run, argv, NULL);
	const char *uuid = !code && run.output ? base_str_trim(run.output) : "";
	u64 disks = 0;

	for (unsigned int i = 0; i < device->disks.count; i++) {
		struct scsi_label label;
		const char *id;

		scsi_disk_label(work->daemon->options.sys, &device->disks.disk[i], &label);
		id = label.wwn[0] ? label.wwn : label.serial;
		disks += bytes_fnv64(BYTES_FNV64_BASIS, id, strlen(id));
	}
	if (uuid[0])
		base_str_print(work->disk_id, sizeof(work->disk_id), FS_HOLD "%.40s-%016llx", uuid,
			       (unsigned long long)disks);
	free(run.output);
	return code < 0 ? ipc_job_fail(work->job, code, "%s cannot be read: %s", device->path,
				       strerror(-code)) : 0;
}

static int hold_file_system(struct lvmd_work *work, const struct lvmd_device *device,
			    const char *what_for)
{
	char former[LVMD_NODE_MAX];
	int err = identify(work, device);

	if (err)
		return err;
	if (!work->disk_id[0]) {
		ipc_job_progress(work->job, "no hold: blkid finds no UUID");
		return 0;
	}
	err = lvmd_hold(work, what_for, former);
	if (err != -ENOSPC)
		return err;
	ipc_job_progress(work->job, "no hold: the cluster has no room for more");
	return 0;
}

static int hold(struct lvmd_work *work, const struct lvmd_device *device)
{
	char what_for[LVMD_HOLD_MAX], other[LVMD_HOLD_MAX];
	int err = -EOPNOTSUPP;

	base_str_print(what_for, sizeof(what_for), HOLDER_FOR_MOUNT,
		       lvmd_argument(work->job, "package"));
	held_for(work, device->disks.disk, other);
	/* The package has the disk by pv. */
	if (!strcmp(other, strstr(what_for, HOLD_FOR_PACKAGE)))
		return 0;
	if (!other[0] || !strcmp(other, what_for))
		err = reserve(work, device, what_for);
	return err == -EOPNOTSUPP ? hold_file_system(work, device, what_for) : err;
}

static void succeed(struct ipc_job *job, const char *message)
{
	job->error = 0;
	json_decref(job->result);
	job->result = utf8_pack("{s:s}", "message", message);
}

void lvmd_device_hold(struct ipc_job *job)
{
	struct lvmd_work work = { .daemon = job->arg, .job = job };
	struct lvmd_device *device = lvmd_device_find(work.daemon, lvmd_argument(job, "name"));
	char text[LVMD_TEXT_MAX];
	int err = device ? lvmd_node_read(work.daemon, &work.node, text) : 0;

	base_str_print(work.vg.name, sizeof(work.vg.name), "%s", lvmd_argument(job, "name"));
	if (err)
		ipc_job_fail(job, err, "%s", text);
	else if (!device || !hold(&work, device))
		succeed(job, "it may be mounted");
	free(device);
}

/* ---- releasing ---- */

static int release(struct lvmd_work *work, const char *id)
{
	if (!strncmp(id, LVMD_DISK, strlen(LVMD_DISK)))
		return lvmd_disk_release(work->job, id);
	base_str_print(work->disk_id, sizeof(work->disk_id), "%s", id);
	return lvmd_release(work);
}

static bool may_share_hold(const struct lvmd_device *a, const struct lvmd_device *b)
{
	struct stat one, other;

	for (unsigned int i = 0; i < a->disks.count; i++)
		for (unsigned int k = 0; k < b->disks.count; k++)
			if (!strcmp(a->disks.disk[i].name, b->disks.disk[k].name))
				return true;
	return stat(a->path, &one) || stat(b->path, &other) || one.st_rdev == other.st_rdev;
}

/* "release-device" ends only the hold of one device, unless a device that stays may need it. */
static bool is_kept(struct ipc_job *job, const char *id, const char *name)
{
	const json_t *keep = json_object_get(job->args, "keep");
	const char *wanted = json_string_value(json_object_get(job->args, "name"));
	struct lvmd_device *device = keep && wanted ? lvmd_device_find(job->arg, wanted) : NULL;
	char disk_id[LVMD_HOLD_MAX];
	bool kept;

	if (!device)
		return keep;
	base_str_print(disk_id, sizeof(disk_id), LVMD_DISK "%s", device->disks.disk->id);
	kept = strcmp(name, wanted) && strcmp(id, disk_id);
	for (size_t i = 0; !kept && i < json_array_size(keep); i++) {
		const char *each = json_string_value(json_array_get(keep, i));
		struct lvmd_device *other = lvmd_device_find(job->arg, each ?: "");

		kept = other && may_share_hold(device, other);
		free(other);
	}
	free(device);
	return kept;
}

/* The holds are found by their purpose, so the devices need not be there any more. */
void lvmd_devices_release(struct ipc_job *job)
{
	struct lvmd_work work = { .daemon = job->arg, .job = job };
	json_t *holds = NULL, *entry;
	char what_for[LVMD_HOLD_MAX];
	int err = 0;
	size_t i;

	/* cmcld may be slow. If it does not run, its holds have ended. */
	for (int try = 0; !holds && try < LIST_TRIES; try++)
		holds = lvmd_holds(work.daemon);
	base_str_print(what_for, sizeof(what_for), HOLDER_FOR_MOUNT, lvmd_argument(job, "package"));
	base_str_print(work.node.name, sizeof(work.node.name), "%s", work.daemon->options.node);
	json_array_foreach(holds, i, entry) {
		const char *id, *name, *purpose;

		if (json_unpack(entry, "{s:s,s:s,s:s}", "id", &id, "name", &name, "for",
				&purpose) || strcmp(purpose, what_for) || is_kept(job, id, name) ||
		    lvmd_holder(holds, id, work.node.name, NULL) != HOLDER_SELF)
			continue;
		base_str_print(work.vg.name, sizeof(work.vg.name), "%s", name);
		if (release(&work, id))
			err = job->error;
	}
	json_decref(holds);
	if (!err)
		succeed(job, "its devices are free");
}
