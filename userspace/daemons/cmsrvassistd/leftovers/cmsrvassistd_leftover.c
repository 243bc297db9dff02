// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Units, agents and modules can be active outside the package's cgroup. cmservice keeps a note
 * of each until it is stopped. While a note is left, no start goes on and no halt succeeds.
 */
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_limited.h"
#include "cmsrvassistd_probe.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_socket.h"

#include <base/base.h>

#include <dirent.h>
#include <glob.h>
#include <sys/stat.h>
#include <unistd.h>

static void notes_path(const struct assistd_package *package, char out[ASSISTD_PATH_MAX])
{
	base_str_print(out, ASSISTD_PATH_MAX, "%s/%s.active", package->assistd->state_dir,
		       package->def.name);
}

void assistd_note_path(const struct assistd_package *package, enum assistd_stage stage, u16 index,
		       const char *suffix, char out[ASSISTD_PATH_MAX])
{
	char directory[ASSISTD_PATH_MAX];

	notes_path(package, directory);
	base_str_print(out, ASSISTD_PATH_MAX, "%s/" ASSISTD_NOTE "%s", directory, stage, index,
		       suffix);
}

void assistd_notes_prepare(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	notes_path(package, path);
	mkdir(path, 0700);
}

void assistd_note_tidy(const struct assistd_package *package, u16 service)
{
	char pattern[ASSISTD_PATH_MAX];
	glob_t found = { 0 };

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ".*", pattern);
	glob(pattern, GLOB_NOESCAPE | GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		unlink(found.gl_pathv[i]);
	globfree(&found);
}

/* Return: is there a note? @tidy: remove the other files, whose names have a suffix. */
static bool notes_scan(const struct assistd_package *package, bool tidy)
{
	char path[ASSISTD_PATH_MAX];
	const struct dirent *entry;
	bool found = false;
	DIR *directory;

	notes_path(package, path);
	directory = opendir(path);
	if (!directory)
		return !access(path, F_OK);
	while ((entry = readdir(directory))) {
		if (!strchr(entry->d_name, '.'))
			found = true;
		else if (tidy)
			unlinkat(dirfd(directory), entry->d_name, 0);
	}
	closedir(directory);
	if (tidy)
		rmdir(path);
	return found;
}

bool assistd_notes_exist(const struct assistd_package *package)
{
	return notes_scan(package, false);
}

static enum pkg_outcome sweep(struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX], **envp;

	if (!notes_scan(package, true))
		return PKG_OK;
	notes_path(package, path);
	assistd_step_send(package, "stop what an earlier run left active");
	envp = assistd_environment_make(package, PKG_NOBODY);
	if (package->phase == ASSISTD_STARTING && package->cleaned)
		assist_environment_add(&envp, ASSIST_DETAIL "cleaned=yes");
	return assistd_helper_step(package, "--sweep", path, envp, -1);
}

static enum pkg_outcome leftover_up(struct assistd_package *package,
				    const struct assistd_step *step)
{
	/* What a probe has found is stopped before the package's storage can hide its files. */
	bool found = package->phase == ASSISTD_STARTING && assistd_probe_adopt(package);

	if (package->prepared)
		return found ? sweep(package) : PKG_OK;
	assistd_limited_choose(package);
	return sweep(package);
}

/* A halt that has failed already does not repeat its stops. */
static enum pkg_outcome leftover_down(struct assistd_package *package,
				      const struct assistd_step *step)
{
	if (package->clean && !package->overdue)
		return sweep(package);
	return notes_scan(package, true) ? PKG_NO_RESTART : PKG_OK;
}

static enum pkg_outcome purged(struct assistd_package *package, const struct assistd_step *step)
{
	return package->phase == ASSISTD_PURGING ? sweep(package) : PKG_OK;
}

const struct assistd_module assistd_module_leftover = {
	.type = "", .up = leftover_up, .down = leftover_down,
};

/* After the services, so that a purge stops applications before it takes their storage. */
const struct assistd_module assistd_module_purged = {
	.type = "", .lasting = true, .up = purged, .down = purged,
};
