// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_disk.h"

#include <stdlib.h>
#include <storage/lvm.h>
#include <storage/scsi_disk.h>

/* A command that is given up would be started again: it may wait as long as its disk does. */
#define LVM_TIMEOUT_NS	(365ULL * 24 * 3600 * BASE_NS_PER_S)

/* The name in /dev that stays the same: of a multipath device its own. */
static json_t *device_of(const struct scsi_disk *disk)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "/dev/%s%s", disk->map[0] ? "mapper/" : "",
		       disk->map[0] ? disk->map : disk->name);
	return utf8_string(path);
}

static json_t *describe(const struct scsi_disk *disk)
{
	struct scsi_label label;

	scsi_disk_label("/sys", disk, &label);
	return utf8_pack("{s:o,s:o,s:o,s:I}", "device", device_of(disk), "serial",
			 utf8_string(label.serial), "wwn", utf8_string(label.wwn), "size",
			 (json_int_t)label.bytes);
}

void clconfd_disks_run(struct ipc_job *job)
{
	struct scsi_disk *disk;
	json_t *list = json_array();
	int count = scsi_disks_read("/sys", &disk);

	for (int i = 0; i < count; i++)
		json_array_append_new(list, describe(&disk[i]));
	free(disk);
	/* Without the directory there are none. */
	if (count < 0 && count != -ENOENT)
		ipc_job_fail(job, count, "disks: %s", strerror(-count));
	job->result = utf8_pack("{s:o}", "disks", list);
}

/* ---- volume groups ---- */

static json_t *disks_of(const struct lvm_vg *vg, struct scsi_disks *disks)
{
	json_t *list = json_array();

	disks->count = 0;
	for (unsigned int i = 0; i < vg->pv_count; i++)
		if (!vg->pv[i].missing)
			scsi_disks_add("/sys", vg->pv[i].major, vg->pv[i].minor, disks);
	for (unsigned int i = 0; i < disks->count; i++)
		json_array_append_new(list, describe(&disks->disk[i]));
	return list;
}

static json_t *tags_of(const struct lvm_vg *vg)
{
	char tags[LVM_TAGS_MAX], *save = NULL;
	json_t *list = json_array();

	memcpy(tags, vg->tags, sizeof(tags));
	for (char *tag = strtok_r(tags, ",", &save); tag; tag = strtok_r(NULL, ",", &save))
		json_array_append_new(list, utf8_string(tag));
	return list;
}

void clconfd_groups_run(struct ipc_job *job)
{
	struct lvm lvm = { .timeout_ns = LVM_TIMEOUT_NS, .looks_only = true };
	struct scsi_disks *disks = malloc(sizeof(*disks));
	json_t *list = json_array();
	struct lvm_vgs vgs = { 0 };
	int err = disks ? lvm_vgs_read(&lvm, NULL, &vgs) : -ENOMEM;

	for (unsigned int i = 0; i < vgs.count; i++) {
		const struct lvm_vg *vg = &vgs.vg[i];

		json_array_append_new(list, utf8_pack("{s:o,s:o,s:I,s:o,s:o,s:i,s:o}",
			"name", utf8_string(vg->name), "uuid", utf8_string(vg->uuid),
			"size", (json_int_t)vg->bytes, "system_id", utf8_string(vg->system_id),
			"tags", tags_of(vg), "missing", (int)vg->missing,
			"disks", disks_of(vg, disks)));
	}
	/* A host without LVM has no groups. */
	if (err && err != -ENOPKG)
		ipc_job_fail(job, err, "LVM: %s", lvm.said[0] ? lvm.said : strerror(-err));
	job->result = utf8_pack("{s:o}", "volume_groups", list);
	lvm_vgs_free(&vgs);
	free(disks);
}
