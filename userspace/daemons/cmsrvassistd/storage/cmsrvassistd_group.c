// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Volume groups, and disks without one: cmlvmd sees to it that they are this node's alone.
 * It answers requests by looking at what there is, so they may be repeated.
 */
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_users.h"
#include "cmsrvassistd_work.h"

#include <assist/assist_migration.h>
#include <assist/assist_service.h>
#include <base/base.h>
#include <ipc/holder.h>
#include <storage/lvm.h>

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

static const char *name_of(const struct assistd_job *job, const char *type)
{
	return assist_step_value(&job->batch->package->def, job->word, type);
}

static void say_for(const struct assistd_job *job, char *out, size_t size)
{
	base_str_print(out, size, HOLD_FOR_PACKAGE "%s", job->batch->package->def.name);
}

/* ---- who has its volumes open ---- */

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
	if (lvm_dm_name_is_of(name, group) &&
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
	return vg_ask(job, "activate", utf8_pack("{s:s,s:s,s:s}", "vg", name_of(job, "vg"), "for",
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
		code = vg_ask(job, "deactivate", utf8_pack("{s:s,s:b}", "vg", name_of(job, "vg"),
							   "force", 1), fd);
		if (!code || tried == retries)
			return code;
		assistd_work_pause();
	}
}

/* A guest that has arrived has its volumes open, although the start never reached its service. */
static bool arrival_discard(const struct assistd_package *package)
{
	char helper[BASE_PATH_MAX], note[ASSISTD_PATH_MAX];
	char *argv[] = { helper, (char *)"--migrate", (char *)"discard", note, NULL };

	assist_helper_path(helper, sizeof(helper));
	base_str_print(note, sizeof(note), "%s/%s" ASSIST_MIGRATION_SUFFIX,
		       package->assistd->state_dir, package->def.name);
	if (access(note, F_OK))
		return false;
	assistd_work_command(argv);
	return true;
}

static int vg_run(const struct assistd_job *job, int fd)
{
	int code;

	if (job->batch->up)
		return vg_activate(job, fd);
	code = vg_deactivate(job, fd);
	return code && arrival_discard(job->batch->package) ? vg_deactivate(job, fd) : code;
}

const struct assistd_module assistd_module_vg = {
	.type = "vg", .lasting = true, .whole = true,
	.work = &(const struct assistd_work){ .stages = 1, .turn = vg_turn, .run = vg_run },
	.up = assistd_batch_up, .down = assistd_batch_down,
};

/* ---- disks ---- */

static int pv_run(const struct assistd_job *job, int fd)
{
	const char *op = job->batch->up ? "reserve" : "unreserve", *disk = name_of(job, "pv");
	char what_for[64];

	say_for(job, what_for, sizeof(what_for));
	assistd_work_say(fd, "%s %s", op, disk);
	return assistd_work_ask(job->batch->package->assistd->lvm_socket, op,
				utf8_pack("{s:s,s:s}", "device", disk, "for", what_for), disk, fd);
}

static enum pkg_outcome pv_down(struct assistd_package *package, const struct assistd_step *step)
{
	/* Unlike a volume group, a disk could be released under a mounted file system. */
	return package->down.mounts_left ? PKG_NO_RESTART : assistd_batch_down(package, step);
}

const struct assistd_module assistd_module_pv = {
	.type = "pv", .lasting = true, .whole = true,
	.work = &(const struct assistd_work){ .stages = 1, .run = pv_run },
	.up = assistd_batch_up, .down = pv_down,
};
