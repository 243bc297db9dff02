// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The hold on the device of a file system that is in none of the package's volume groups.
 * cmlvmd decides which hold it gets, and whether the disk is reserved.  Such packages do not
 * depend on cmlvmd: where it does not run, they start without.
 */
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_mount.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>
#include <ipc/holder.h>
#include <ipc/ipc.h>
#include <storage/mounts.h>

#include <unistd.h>

#define PROBE_NS	(5 * BASE_NS_PER_S)

/* The package's own groups and layers are held already. */
static bool needs_hold(const struct assist_package *def, u16 word)
{
	struct assistd_volume volume = assistd_volume_of(def, word);

	return volume.name && !volume.server &&
	       !assist_maker(def, CONF_STORAGE_BLOCK, volume.name) &&
	       mounts_is_exclusive(volume.name, volume.type, volume.mount_opt);
}

static const char *socket_of(const struct assistd_job *job)
{
	return job->batch->package->assistd->lvm_socket;
}

/* Does cmlvmd run? It refuses the request without arguments. One that was killed restarts. */
static bool is_served(const struct assistd_job *job)
{
	struct ipc_call call = { .op = "hold-device", .timeout_ns = PROBE_NS };
	json_t *reply = NULL;
	int err = ipc_call_path(socket_of(job), &call, &reply);

	json_decref(reply);
	return err != -ENOENT;
}

/* ---- up ---- */

static enum assistd_turn turn_up(const struct assistd_job *job)
{
	if (!needs_hold(&job->batch->package->def, job->word))
		return ASSISTD_TURN_SKIP;
	/* Two of them may be on one device. */
	return assistd_batch_running(job->batch, 0) ? ASSISTD_TURN_WAIT : ASSISTD_TURN_GO;
}

static int hold(const struct assistd_job *job, int fd)
{
	const struct assistd_package *package = job->batch->package;
	const char *name = assistd_volume_of(&package->def, job->word).name;
	u64 retries = assistd_setting(package, "fs_mount_retry_count", 0);

	if (!is_served(job)) {
		assistd_work_say(fd, "%s gets no hold: cmlvmd does not run", name);
		return ASSISTD_EXIT_DONE;
	}
	/* The mount would wait for a device that is late, and then use it without a hold. */
	while (retries-- && !strncmp(name, "/dev/", 5) && access(name, F_OK))
		assistd_work_pause();
	return assistd_work_ask(socket_of(job), "hold-device", utf8_pack("{s:s,s:s}", "name", name,
				"package", package->def.name), name, fd);
}

/* ---- down ---- */

/* One request releases all. */
static enum assistd_turn turn_down(const struct assistd_job *job)
{
	const struct assistd_job *first = job->batch->job;

	while (first < job && !needs_hold(&job->batch->package->def, first->word))
		first++;
	return first == job && needs_hold(&job->batch->package->def, job->word) ?
	       ASSISTD_TURN_GO : ASSISTD_TURN_SKIP;
}

/* Asks cmcld, whose socket is beside cmlvmd's. */
static bool has_holds(const struct assistd_job *job)
{
	char run[ASSISTD_PATH_MAX], what_for[100];
	const json_t *entry;
	bool found = false;
	json_t *holds;
	size_t i;

	base_str_print(run, sizeof(run), "%.*s", (int)(strrchr(socket_of(job), '/') -
						       socket_of(job)), socket_of(job));
	base_str_print(what_for, sizeof(what_for), HOLDER_FOR_MOUNT, job->batch->package->def.name);
	holds = holder_list(run);
	json_array_foreach(holds, i, entry)
		found |= !strcmp(json_string_value(json_object_get(entry, "for")) ?: "", what_for);
	json_decref(holds);
	return found;
}

static int release(const struct assistd_job *job, int fd)
{
	if (!is_served(job) && !has_holds(job))
		return ASSISTD_EXIT_DONE;
	return assistd_work_ask(socket_of(job), "release-devices",
				utf8_pack("{s:s}", "package", job->batch->package->def.name),
				"release of its devices", fd);
}

static int release_one(const struct assistd_job *job, int fd)
{
	const struct assistd_package *package = job->batch->package;
	const struct assist_package *kept = assistd_amend_watched(package);
	const char *name = assistd_volume_of(&package->def, job->word).name;
	json_t *keep = json_array();
	json_t *args = utf8_pack("{s:s,s:s,s:o}", "name", name, "package", kept->name,
				 "keep", keep);

	for (u16 at = 0; at < kept->word_count; at++)
		if (needs_hold(kept, at))
			json_array_append_new(keep, utf8_string(assistd_volume_of(kept, at).name));
	if (!json_array_size(keep))
		return release(job, fd);
	return !is_served(job) ? ASSISTD_EXIT_DONE :
	       assistd_work_ask(socket_of(job), "release-device", args, name, fd);
}

static const struct assistd_work work_back = {
	.stages = 1, .turn = turn_up, .run = release_one,
};

static const struct assistd_work work_up = {
	.stages = 1, .turn = turn_up, .run = hold,
};

static const struct assistd_work work_down = {
	.stages = 1, .turn = turn_down, .run = release,
};

static enum pkg_outcome device_up(struct assistd_package *package, const struct assistd_step *step)
{
	return assistd_batch_start(package, "fs_name", &work_up, true);
}

static bool any_needs_hold(const struct assist_package *def)
{
	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at))
		if (needs_hold(def, at))
			return true;
	return false;
}

/* The holds stay while the kernel has a file system; the step that left it has failed. */
static enum pkg_outcome device_down(struct assistd_package *package,
				    const struct assistd_step *step)
{
	if (package->down.mounts_left || !any_needs_hold(&package->def))
		return PKG_OK;
	if (package->hopeless)
		return access(package->assistd->lvm_socket, F_OK) ? PKG_OK : PKG_TIMEOUT;
	return assistd_batch_start(package, "fs_name", package->amend ? &work_back : &work_down,
				   false);
}

const struct assistd_module assistd_module_device = {
	.type = "fs_name", .lasting = true, .whole = true, .up = device_up, .down = device_down,
};
