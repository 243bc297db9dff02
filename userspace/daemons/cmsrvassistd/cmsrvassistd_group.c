// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Volume groups, and disks without one: cmlvmd sees to it that they are this node's alone.
 * It answers requests by looking at what there is, so they may be repeated.
 */
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_users.h"

#include <base/base.h>

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

/* A node that may not be dead yet is waited for. */
#define REQUEST_NS	(3600 * BASE_NS_PER_S)

static const char *name_of(const struct assistd_job *job, const char *type)
{
	return assist_step_value(&job->batch->package->def, job->word, type);
}

static void say_for(const struct assistd_job *job, char *out, size_t size)
{
	base_str_print(out, size, "package %s", job->batch->package->def.name);
}

static u64 timeout_ns(const struct assistd_job *job)
{
	return REQUEST_NS;
}

/* ---- who has its volumes open ---- */

/* device-mapper's name of a volume: vg-lv, with each hyphen of theirs doubled. */
bool assistd_group_has(const char *group, const char *device)
{
	for (; *group; group++) {
		if (*device++ != *group || (*group == '-' && *device++ != '-'))
			return false;
	}
	return device[0] == '-' && device[1] != '-';
}

static void volume_free(const char *block, const char *group, int fd)
{
	struct assistd_used used = { .kind = S_IFBLK };
	char path[ASSISTD_PATH_MAX], *name, *number;
	unsigned int major, minor;

	base_str_print(path, sizeof(path), "/sys/block/%s/dm/name", block);
	if (base_file_read(path, ASSISTD_PATH_MAX, &name) < 0)
		return;
	name[strcspn(name, "\n")] = 0;
	base_str_print(path, sizeof(path), "/sys/block/%s/dev", block);
	if (assistd_group_has(group, name) &&
	    base_file_read(path, ASSISTD_PATH_MAX, &number) >= 0) {
		if (sscanf(number, "%u:%u", &major, &minor) == 2) {
			used.device = makedev(major, minor);
			used.name = name;
			assistd_users_end(&used, true, fd);
		}
		free(number);
	}
	free(name);
}

static void users_free(const char *group, int fd)
{
	DIR *directory = opendir("/sys/block");
	struct dirent *entry;

	while (directory && (entry = readdir(directory)))
		if (!strncmp(entry->d_name, "dm-", 3))
			volume_free(entry->d_name, group, fd);
	if (directory)
		closedir(directory);
}

/* ---- volume groups ---- */

static enum assistd_turn vg_turn(const struct assistd_job *job)
{
	u64 most = assistd_setting(job->batch->package, "concurrent_vgchange_operations", 1);

	return assistd_batch_running(job->batch, 0) < most ? ASSISTD_TURN_GO : ASSISTD_TURN_WAIT;
}

static int vg_ask(const struct assistd_job *job, const char *op, json_t *args, int fd)
{
	char about[200];

	base_str_print(about, sizeof(about), "volume group %s", name_of(job, "vg"));
	assistd_work_say(fd, "%s %s", op, about);
	return assistd_work_ask(job->batch->package->assistd->lvm_socket, op, args, about, fd);
}

static int vg_activate(const struct assistd_job *job, int fd)
{
	char what_for[64];

	say_for(job, what_for, sizeof(what_for));
	return vg_ask(job, "activate", json_pack("{s:s,s:s,s:s}", "vg", name_of(job, "vg"), "for",
						 what_for, "mode", "exclusive"), fd);
}

static int vg_deactivate(const struct assistd_job *job, int fd)
{
	const struct assistd_package *package = job->batch->package;
	u64 retries = assistd_setting(package, "deactivation_retry_count", 0);
	bool end = assistd_setting(package, "kill_processes_accessing_raw_devices", 0);
	int code;

	for (u64 tried = 0; ; tried++) {
		if (end)
			users_free(name_of(job, "vg"), fd);
		code = vg_ask(job, "deactivate", json_pack("{s:s,s:b}", "vg", name_of(job, "vg"),
							   "force", 1), fd);
		if (!code || tried == retries)
			return code;
		assistd_work_pause();
	}
}

static const struct assistd_work vg_work_up = {
	.stages = 1, .turn = vg_turn, .run = vg_activate, .timeout_ns = timeout_ns,
};

static const struct assistd_work vg_work_down = {
	.stages = 1, .turn = vg_turn, .run = vg_deactivate, .timeout_ns = timeout_ns,
};

static enum pkg_outcome vg_up(struct assistd_package *package, const struct assistd_step *step)
{
	return assistd_batch_start(package, "vg", &vg_work_up, true);
}

static enum pkg_outcome vg_down(struct assistd_package *package, const struct assistd_step *step)
{
	return package->hopeless ? PKG_TIMEOUT :
	       assistd_batch_start(package, "vg", &vg_work_down, false);
}

const struct assistd_module assistd_module_vg = {
	.type = "vg", .lasting = true, .whole = true, .up = vg_up, .down = vg_down,
};

/* ---- disks ---- */

static int pv_ask(const struct assistd_job *job, const char *op, json_t *args, int fd)
{
	assistd_work_say(fd, "%s %s", op, name_of(job, "pv"));
	return assistd_work_ask(job->batch->package->assistd->lvm_socket, op, args,
				name_of(job, "pv"), fd);
}

static int pv_reserve(const struct assistd_job *job, int fd)
{
	char what_for[64];

	say_for(job, what_for, sizeof(what_for));
	return pv_ask(job, "reserve", json_pack("{s:s,s:s}", "device", name_of(job, "pv"), "for",
						what_for), fd);
}

static int pv_unreserve(const struct assistd_job *job, int fd)
{
	char what_for[64];

	say_for(job, what_for, sizeof(what_for));
	return pv_ask(job, "unreserve", json_pack("{s:s,s:s}", "device", name_of(job, "pv"), "for",
						  what_for), fd);
}

static const struct assistd_work pv_work_up = {
	.stages = 1, .run = pv_reserve, .timeout_ns = timeout_ns,
};

static const struct assistd_work pv_work_down = {
	.stages = 1, .run = pv_unreserve, .timeout_ns = timeout_ns,
};

static enum pkg_outcome pv_up(struct assistd_package *package, const struct assistd_step *step)
{
	return assistd_batch_start(package, "pv", &pv_work_up, true);
}

static enum pkg_outcome pv_down(struct assistd_package *package, const struct assistd_step *step)
{
	/* Unlike a volume group, a disk could be released under a mounted file system. */
	if (package->down.mounts_left)
		return PKG_NO_RESTART;
	return package->hopeless ? PKG_TIMEOUT :
	       assistd_batch_start(package, "pv", &pv_work_down, false);
}

const struct assistd_module assistd_module_pv = {
	.type = "pv", .lasting = true, .whole = true, .up = pv_up, .down = pv_down,
};
