// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * An inspection looks for what is left of a package. It is the last step of a halt, and runs in a
 * process of its own, because it may hang. With recovery_policy automatic, it first kills the
 * package's processes in foreign cgroups.
 */
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_mount.h"
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_probe.h"
#include "cmsrvassistd_remains.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_stall.h"

#include <assist/assist_tag.h>
#include <base/base_pause.h>
#include <base/child_start.h>
#include <conf/conf_address.h>

#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

/* How long killed processes in a foreign cgroup get to exit. */
#define EXIT_NS	(10 * BASE_NS_PER_S)
#define SEARCH_NS	(120 * BASE_NS_PER_S)
/* The report of a halt that has failed waits so long for the inspection. */
#define FAILED_US	(15ULL * 1000000)

/**
 * struct assistd_inspection
 * @fd: a file in memory, which gets a struct assistd_remnant
 */
struct assistd_inspection {
	struct assistd_process process;
	sd_event_source *deadline;
	u64 began_ns, began_machine_ns;
	int fd;
	char cgroup[ASSISTD_PATH_MAX];
};

/* ---- in the child ---- */

static bool found_set(struct assistd_remnant *found, enum pkg_step_kind kind, const char *name,
		      const char *state)
{
	found->kind = kind;
	base_str_print(found->name, sizeof(found->name), "%s", name);
	base_str_print(found->text, sizeof(found->text), "%.150s %s", name, state);
	return true;
}

static int look_execute(const void *arg)
{
	const char *const *argv = arg;

	child_become(argv[0], argv, NULL);
	return CHILD_CANNOT;
}

/* A note may be from a definition with more services. */
static bool service_ask(const struct assistd_package *package, const char *option,
			const char *state, struct assistd_remnant *found)
{
	char note[ASSISTD_PATH_MAX], helper[BASE_PATH_MAX];
	const char *const argv[] = { helper, option, note, NULL };

	assist_helper_path(helper, sizeof(helper));
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++) {
		assistd_note_path(package, ASSISTD_STAGE_SERVICE, i, "", note);
		if (!access(note, F_OK) &&
		    child_wait(child_start(&(struct child_setup){ 0 }, look_execute, argv)) ==
		    ASSIST_FIND_ACTIVE)
			return found_set(found, PKG_STEP_SERVICE, i < package->service_count ?
					 package->service_def[i].name : note, state);
	}
	return false;
}

static bool service_find(const struct assistd_package *package, struct assistd_remnant *found)
{
	return service_ask(package, "--look", "is still active", found);
}

static bool lasting_find(const struct assistd_package *package, struct assistd_remnant *found)
{
	found->lasting = service_ask(package, "--lasts", "has a container with a restart policy",
				     found);
	for (u16 i = 0; i < package->service_count && !found->lasting; i++)
		found->lasting = assistd_probe_survived(package, i) &&
				 found_set(found, PKG_STEP_SERVICE, package->service_def[i].name,
					   "has outlasted a reboot, and every stop since");
	return found->lasting;
}

static bool mount_find(const struct assistd_package *package, struct assistd_remnant *found)
{
	const struct assist_package *def = &package->def;

	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at)) {
		struct assistd_volume volume = assistd_volume_in(package, at);

		if (volume.name && volume.directory && assistd_volume_mounted(&volume))
			return found_set(found, conf_storage_first(CONF_STORAGE_FS)->step,
					 volume.directory, "is still mounted");
	}
	return false;
}

static bool address_find(const struct assistd_package *package, struct assistd_remnant *found)
{
	char text[CONF_ADDRESS_TEXT_MAX];
	u32 link;

	for (u16 i = 0; i < package->address_count; i++) {
		conf_address_print(&package->relocatable[i], text);
		if (assistd_address_links(&package->relocatable[i], &link, 1) > 0)
			return found_set(found, PKG_STEP_ADDRESS, text, "is still on an interface");
	}
	return false;
}

static bool cgroup_find(const struct assistd_package *package, struct assistd_remnant *found)
{
	char path[ASSISTD_PATH_MAX];

	assistd_cgroup_path(package, NULL, path, sizeof(path));
	return !assistd_cgroup_empty(path) &&
	       found_set(found, PKG_STEP_REMAINS, path, "still has processes");
}

static bool process_find(const struct assistd_package *package, struct assistd_remnant *found)
{
	char process[64];

	return assist_tag_process(package->def.name, NULL, process, sizeof(process)) &&
	       found_set(found, PKG_STEP_REMAINS, process, "still runs");
}

/* Return: true if a process has survived. */
static bool processes_kill(const struct assistd_package *package, struct assistd_remnant *found)
{
	char process[64];

	return !assist_tag_end(package->def.name, EXIT_NS, process, sizeof(process)) &&
	       found_set(found, PKG_STEP_REMAINS, process, "still runs");
}

/*
 * If all stops have succeeded, each step has checked its own part. A process in a foreign cgroup
 * or a harmless mount may then have been left on purpose. The searches that may hang come last.
 */
static int search(void *arg, int fd)
{
	const struct assistd_inspection *inspection = arg;
	const struct assistd_package *package = inspection->process.package;
	bool all = package->down.doubt || !package->clean;
	bool recovers = package->down.recovers;
	struct assistd_remnant found = { 0 };

	alarm(SEARCH_NS / BASE_NS_PER_S);
	/* After a first failure the processes stay, so that the next stop can end them in order. */
	if (recovers && ((!package->clean && lasting_find(package, &found)) ||
			 ((package->clean || package->down.repeated) &&
			  processes_kill(package, &found))))
		return write(fd, &found, sizeof(found)) != sizeof(found);
	if (assistd_footprint_find(package, all, &found) || cgroup_find(package, &found) ||
	    (all && (address_find(package, &found) || mount_find(package, &found) ||
		     service_find(package, &found) || process_find(package, &found))))
		return write(fd, &found, sizeof(found)) != sizeof(found);
	return 0;
}

/* ---- in the daemon ---- */

void assistd_inspection_cancel(struct assistd_package *package)
{
	struct assistd_inspection *inspection = package->inspection;

	if (!inspection)
		return;
	package->inspection = NULL;
	sd_event_source_disable_unref(inspection->deadline);
	assistd_cgroup_kill(inspection->cgroup);
	assist_cgroup_remove(inspection->cgroup);
	assistd_process_forget(&inspection->process);
	close(inspection->fd);
	free(inspection);
}

static int search_begin(struct assistd_package *package);

/* The alarm of a search runs on while the node is isolated. */
static bool has_expired_early(const struct assistd_inspection *inspection)
{
	u64 limit_ns = SEARCH_NS - BASE_NS_PER_S;

	return base_clock_ns() < inspection->began_ns + limit_ns &&
	       base_clock_machine_ns() >= inspection->began_machine_ns + limit_ns;
}

/* The last step of a halt has ended. @found NULL: nothing; @complete: all searches were made */
static void halt_judge(struct assistd_package *package, const struct assistd_remnant *found,
		       bool complete)
{
	struct assistd_down *down = &package->down;

	if (found && found->lasting)
		down->sight = PKG_SIGHT_LASTING;
	else if (!down->storage_left && (found || complete))
		down->sight = found ? PKG_SIGHT_REMAINS : PKG_SIGHT_NOTHING;
	if (found)
		assistd_output_send(package, ASSIST_OUTPUT_LEFT, found->text);
	if (found && package->clean) {
		down->failed_kind = found->kind;
		down->failed_name = "";
	}
	assistd_package_advance(package, found || !complete ? PKG_NO_RESTART : PKG_OK);
}

static int search_late(sd_event_source *source, u64 usec, void *package)
{
	assistd_inspection_cancel(package);
	halt_judge(package, NULL, false);
	return 0;
}

static void search_ended(struct assistd_process *process, int status)
{
	struct assistd_package *package = process->package;
	struct assistd_remnant found;
	bool any = pread(package->inspection->fd, &found, sizeof(found), 0) == sizeof(found);

	if (status && has_expired_early(package->inspection) && !search_begin(package))
		return;
	assistd_inspection_cancel(package);
	if (any)
		assistd_record(package, "remains", "text=\"%s\"", assist_field_clean(found.text));
	halt_judge(package, any ? &found : NULL, !status);
}

static int search_begin(struct assistd_package *package)
{
	struct assistd_inspection *inspection = calloc(1, sizeof(*inspection));
	int err = -EEXIST;

	assistd_inspection_cancel(package);
	if (!inspection)
		return -ENOMEM;
	inspection->began_ns = base_clock_ns();
	inspection->began_machine_ns = base_clock_machine_ns();
	inspection->fd = memfd_create("remnant", MFD_CLOEXEC);
	if (inspection->fd < 0) {
		free(inspection);
		return -EMFILE;
	}
	inspection->process = (struct assistd_process){
		.package = package, .service = PKG_NOBODY, .pidfd = -1, .ended = search_ended,
	};
	package->inspection = inspection;
	/* An earlier inspection may still hang in its cgroup. */
	for (u16 i = 0; err == -EEXIST && i < 10; i++) {
		base_str_print(inspection->cgroup, sizeof(inspection->cgroup), "%s/inspect-%s.%u",
			       package->assistd->cgroup, package->def.name, i);
		err = assistd_process_call(&inspection->process, inspection->cgroup, search,
					   inspection, inspection->fd);
	}
	if (!err && !package->clean &&
	    sd_event_add_time_relative(package->assistd->event, &inspection->deadline,
				       CLOCK_BOOTTIME, FAILED_US, 1000, search_late, package) < 0)
		err = -ENOMEM;
	if (err)
		assistd_inspection_cancel(package);
	return err;
}

static enum pkg_outcome remains_up(struct assistd_package *package,
				   const struct assistd_step *step)
{
	assistd_inspection_cancel(package);
	if (package->cleaned)
		assistd_footprint_remove(package);
	return PKG_OK;
}

/* The halt has failed already. Its report is to say what is left, unless that could hang. */
static enum pkg_outcome failed_down(struct assistd_package *package)
{
	if (package->down.storage_left)
		package->down.sight = PKG_SIGHT_STORAGE;
	if (((package->told || assistd_stall_silent(package)) && !package->down.recovers) ||
	    search_begin(package))
		return PKG_OK;
	package->timer = sd_event_source_disable_unref(package->timer);
	return PKG_UNABLE;
}

static enum pkg_outcome remains_down(struct assistd_package *package,
				     const struct assistd_step *step)
{
	/* A script that could not be run, or not be killed, has had no end. */
	assistd_footprint_end(package);
	if (!package->clean)
		return failed_down(package);
	if (!package->down.recovers && !package->down.doubt && !assistd_footprint_exists(package))
		return PKG_OK;
	if (package->overdue)
		return PKG_TIMEOUT;
	return search_begin(package) ? PKG_NO_RESTART : PKG_UNABLE;
}

static void remains_ended(struct assistd_package *package, const struct assistd_step *step)
{
	if (package->clean)
		assistd_footprint_remove(package);
}

const struct assistd_module assistd_module_remains = {
	.type = "", .up = remains_up, .down = remains_down, .ended = remains_ended,
};
