// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlvmd_examine.h"
#include "cmlvmd_device.h"
#include "cmlvmd_proof.h"
#include "cmlvmd_table.h"
#include "cmlvmd_work.h"

#include <base/base_json.h>
#include <conf/conf_item.h>
#include <storage/scsi_attribute.h>
#include <storage/scsi_multipath.h>

#include <stdlib.h>

#define PAUSED	"If this node is a virtual machine that is paused while the package moves, it " \
		"can write there when it resumes, until the safety timer resets it. Move the " \
		"package before you pause the machine"
/* For multipathd to notice that the paths have failed, and for the halt to go on afterwards. */
#define SLACK_S		10
#define USUAL_WAIT_S	(CONF_STORAGE_TIMEOUT_NS / BASE_NS_PER_S + CONF_STORAGE_HALT_MS / 1000)

/*
 * @reserves: reservations are not turned off; @strict: a start fails without one
 * @isolates: the cluster has ISOLATION_TIMEOUT
 * @alone: the package has no vg, pv or layer that a file system could be a part of
 * @wait_s: the node is reset if the disks are silent for so long; 0: the package cannot move
 * @reservable, @unreservable: the disks that were seen to be so
 * @confirmed, @unshared: those that this node has reserved, and that others see or do not see
 * @fatal: those of the @warnings that keep the package from starting
 */
struct exam {
	const struct lvmd *daemon;
	bool reserves;
	bool strict;
	bool isolates;
	bool alone;
	long long wait_s;
	int reservable, unreservable, confirmed, unshared;
	json_t *warnings, *fatal;
};

#define warn(exam, ...)	json_array_append_new((exam)->warnings, utf8_sprintf(__VA_ARGS__))

static const char *name_of(const struct scsi_disk *disk)
{
	return disk->map[0] ? disk->map : disk->name;
}

/* Return: it can be reserved. */
static bool examine_reservation(const struct exam *exam, const struct scsi_disk *disk)
{
	const struct scsi_guard guard = { .transport = exam->daemon->options.transport,
					  .dev = exam->daemon->options.dev };
	struct scsi_guard_state state;
	int err = scsi_guard_able(&guard, disk, &state);

	if (err == -EOPNOTSUPP && exam->strict)
		json_array_append_new(exam->fatal, utf8_sprintf(
			"disk %s cannot be reserved, so the package does not start on this node; "
			"remove the line pv, or use a disk with persistent reservations",
			name_of(disk)));
	else if (err == -EOPNOTSUPP)
		warn(exam, "disk %s cannot be reserved. " PAUSED ", or use a disk with persistent "
		     "reservations", name_of(disk));
	else if (err)
		warn(exam, "%s", state.text);
	return !err;
}

static void examine_proof(struct exam *exam, const struct scsi_disk *disk)
{
	char note[LVMD_TEXT_MAX];
	enum lvmd_guarded guarded = lvmd_proof_of_disk(exam->daemon, disk, note);

	exam->confirmed += guarded == LVMD_GUARD_HELD;
	exam->unshared += guarded == LVMD_GUARD_UNSHARED;
	if (guarded == LVMD_GUARD_UNSHARED)
		warn(exam, "%s, so a failed node's writes are not stopped; " LVMD_ADVICE_SHARE,
		     note);
}

/*
 * Queued requests end with a reset and wait behind the gates, so no takeover wait has to outlast
 * them.  But they hold up a halt (storage.rst, Several paths).
 */
static void examine_queueing(const struct exam *exam, const struct scsi_disk *disk,
			     const struct scsi_multipath *settings)
{
	long long queue_s = (long long)settings->retries * settings->interval_s;
	long long fits = ((exam->wait_s ?: (long long)USUAL_WAIT_S) - SLACK_S) /
			 settings->interval_s;
	char retries[24] = "fail";
	json_auto_t *lower = NULL;

	if (fits > 0)
		base_str_print(retries, sizeof(retries), "%lld", fits);
	lower = utf8_sprintf("set no_path_retry %s for wwid %s in the section multipaths of "
			     "/etc/multipath.conf, and run multipathd reconfigure", retries,
			     settings->wwid);
	if (settings->queues)
		warn(exam, "%s queues requests for ever when it has no path, so only a reset of "
		     "the node could then end the package; unless the array's maker forbids it, %s",
		     disk->map, json_string_value(lower));
	else if (queue_s && exam->wait_s && queue_s + SLACK_S > exam->wait_s)
		warn(exam, "%s queues requests for %lld s when it has no path, so the node would "
		     "be reset to move the package; set storage_halt_timeout %llds in the package "
		     "file, or %s", disk->map, queue_s, queue_s + SLACK_S,
		     json_string_value(lower));
}

static void examine_map(const struct exam *exam, const struct scsi_disk *disk, bool reserved)
{
	struct scsi_multipath settings;

	if (scsi_multipath_read(disk, &settings)) {
		warn(exam, "multipathd does not answer for %s, so a path that has failed is not "
		     "used again; run systemctl enable --now multipathd", disk->map);
		return;
	}
	examine_queueing(exam, disk, &settings);
	if (reserved && disk->scsi && !settings.takes_key)
		warn(exam, "multipathd has no reservation key for %s, so writes can fail when a "
		     "path returns; " LVMD_ADVICE_KEY, disk->map);
}

/* Against SPC, tgt binds a registration to the session and not to the initiator's port. */
static void examine_target(const struct exam *exam, const struct scsi_disk *disk)
{
	char path[BASE_PATH_MAX], vendor[16];

	base_str_print(path, sizeof(path), "%s/class/block/%s", exam->daemon->options.sys,
		       disk->path[0].name);
	scsi_attribute_read(path, "device/vendor", vendor, sizeof(vendor));
	if (!strcmp(base_str_trim(vendor), "IET"))
		warn(exam, "disk %s is served by tgt, which refuses this node's writes after a new "
		     "login, so the package may fail over after an isolation of 5 s; serve "
		     "the disk with LIO (targetcli)", name_of(disk));
}

static void examine_disks(struct exam *exam, const struct scsi_disks *disks)
{
	for (unsigned int i = 0; i < disks->count; i++) {
		const struct scsi_disk *disk = &disks->disk[i];
		bool reserved = exam->reserves && scsi_disk_name_good(disk->name) &&
				!scsi_disk_is_drbd(disk->name) && examine_reservation(exam, disk);

		exam->reservable += reserved;
		exam->unreservable += !reserved && !scsi_disk_is_drbd(disk->name);
		if (reserved)
			examine_proof(exam, disk);
		if (reserved && exam->isolates)
			examine_target(exam, disk);
		if (disk->map[0])
			examine_map(exam, disk, reserved);
	}
}

/* The table may be a minute old, and lack a group or disk that was just added. */
static void examine_group(struct exam *exam, const char *name)
{
	struct lvm lvm = { .timeout_ns = exam->daemon->options.command_ns, .looks_only = true };
	struct scsi_disks *disks = calloc(1, sizeof(*disks));
	struct lvm_vgs vgs = { 0 };

	if (disks && !lvm_vgs_read(&lvm, NULL, &vgs)) {
		for (const struct lvm_vg *vg = vgs.vg; vg < vgs.vg + vgs.count; vg++)
			for (unsigned int i = 0; !strcmp(vg->name, name) && i < vg->pv_count; i++)
				if (!vg->pv[i].missing)
					scsi_disks_add(exam->daemon->options.sys, vg->pv[i].major,
						       vg->pv[i].minor, disks);
		examine_disks(exam, disks);
	}
	lvm_vgs_free(&vgs);
	free(disks);
}

static void examine_file_system(struct exam *exam, const struct lvmd_device *device)
{
	if (device->parts != 1 && !exam->alone)
		return;
	if (device->parts != 1 && exam->reserves &&
	    scsi_disk_name_good(device->disks.disk[0].name)) {
		warn(exam, "it is not reserved, because it does not have a disk to itself. " PAUSED
		     ", or name its volume group with vg, or its disk with pv");
		exam->reserves = false;
	}
	examine_disks(exam, &device->disks);
}

/* A layer's source that is no disk or partition lies on what the package names elsewhere. */
static void examine_device(struct exam *exam, const char *keyword, const char *name)
{
	struct lvmd_device *device = lvmd_device_find(exam->daemon, name);

	if (device && !strcmp(keyword, "fs_name"))
		examine_file_system(exam, device);
	else if (device && (device->parts || exam->strict))
		examine_disks(exam, &device->disks);
	free(device);
}

void lvmd_examine(struct ipc_job *job)
{
	const char *keyword = json_string_value(json_object_get(job->args, "keyword"));
	const char *name = json_string_value(json_object_get(job->args, "name"));
	const struct lvmd *daemon = job->arg;
	struct exam exam = {
		.daemon = daemon,
		.reserves = !json_is_false(json_object_get(job->args, "reserves")) &&
			    !daemon->options.without_reservations,
		.strict = !strcmp(keyword, "pv"),
		.isolates = json_is_true(json_object_get(job->args, "isolates")),
		.alone = !json_is_false(json_object_get(job->args, "alone")),
		.wait_s = base_json_int(job->args, "wait_s"),
		.warnings = json_array(), .fatal = json_array(),
	};

	if (!strcmp(keyword, "vg"))
		examine_group(&exam, name);
	else
		examine_device(&exam, keyword, name);
	json_array_extend(exam.warnings, exam.fatal);
	job->result = utf8_pack("{s:o,s:o,s:i,s:i,s:i,s:i}", "warnings", exam.warnings, "fatal",
				exam.fatal, "reservable", exam.reservable, "unreservable",
				exam.unreservable, "confirmed", exam.confirmed, "unshared",
				exam.unshared);
}
