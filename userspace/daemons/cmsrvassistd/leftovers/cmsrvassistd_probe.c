// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A probe runs "cmservice --find" for each unit and agent of a package, one after the other.
 * It leaves the package's entry and its log alone: the log may be on storage that is elsewhere.
 */
#include "cmsrvassistd_probe.h"
#include "cmsrvassistd_errand.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_socket.h"

#include <base/base.h>
#include <base/base_log.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/**
 * struct probe
 * @word, @service: the step being probed, and the number of services before it
 * @active: the first service that was found, or PKG_NOBODY
 */
struct probe {
	struct assistd_errand errand;
	int word;
	u16 service, active;
};

static struct assistd_errand *probes;

/* @service PKG_NOBODY: the directory. Notes have the names of those of a run. */
static void found_path(const struct assistd *assistd, const char *name, u16 service,
		       char out[ASSISTD_PATH_MAX])
{
	char note[16] = "";

	if (service != PKG_NOBODY)
		base_str_print(note, sizeof(note), "/" ASSISTD_NOTE, ASSISTD_STAGE_SERVICE,
			       service);
	base_str_print(out, ASSISTD_PATH_MAX, "%s/%s" ASSIST_FOUND_SUFFIX "%s", assistd->state_dir,
		       name, note);
}

static void found_remove(const struct assistd *assistd, const char *name)
{
	char path[ASSISTD_PATH_MAX];

	for (u16 i = 0; i < CONF_SERVICES_MAX; i++) {
		found_path(assistd, name, i, path);
		unlink(path);
	}
	found_path(assistd, name, PKG_NOBODY, path);
	rmdir(path);
}

static void cancel(const char *name)
{
	struct assistd_errand *errand = assistd_errand_find(probes, name);

	if (errand)
		assistd_errand_free(&probes, errand);
}

static int find_spawn(struct probe *probe, const char *service)
{
	struct assistd_package *package = &probe->errand.package;
	char helper[BASE_PATH_MAX], note[ASSISTD_PATH_MAX];
	char *argv[] = { helper, (char *)"--find", note, NULL };
	char **envp = assist_environment_make(&package->def,
					      &(struct assist_run){ .service = service });

	assist_helper_path(helper, sizeof(helper));
	found_path(package->assistd, package->def.name, probe->service, note);
	assist_environment_service(&envp, &package->def, (u16)probe->word);
	return assistd_errand_spawn(&probe->errand, "probe", argv, envp);
}

static void finish(struct probe *probe)
{
	struct assistd_package *package = &probe->errand.package;
	struct assist_message message = {
		.head = { .type = ASSIST_PROBED, .run = package->run, .service = probe->active },
		.package.name = package->def.name,
	};

	if (probe->active == PKG_NOBODY)
		found_remove(package->assistd, package->def.name);
	assistd_send(package->assistd, &message);
	cancel(package->def.name);
}

static void advance(struct probe *probe)
{
	const struct assist_package *def = &probe->errand.package.def;

	while ((probe->word = assist_step_next(def, probe->word)) < def->word_count) {
		u16 word = (u16)probe->word;
		const char *service = assist_step_value(def, word, "service");
		int err;

		if (assist_step_detail(def, word, "service_unit") ||
		    assist_step_detail(def, word, "ocf_agent")) {
			err = find_spawn(probe, service);
			if (!err)
				return;
			base_log(BASE_LOG_WARNING, "package %s: service %s cannot be probed: %s",
				 def->name, service, strerror(-err));
		}
		probe->service += service != NULL;
	}
	finish(probe);
}

static void find_ended(struct assistd_process *process, int status)
{
	struct probe *probe = (struct probe *)process->package;

	if (status == W_EXITCODE(ASSIST_FIND_ACTIVE, 0) && probe->active == PKG_NOBODY)
		probe->active = probe->service;
	assistd_errand_kill(&probe->errand);
	probe->service++;
	advance(probe);
}

void assistd_probe(struct assistd *assistd, const void *bytes, size_t length)
{
	const char *why;
	struct probe *probe =
		assistd_errand_make(assistd, sizeof(*probe), bytes, length, find_ended, &why);
	char path[ASSISTD_PATH_MAX];

	if (!probe) {
		base_log(BASE_LOG_ERROR, "a package cannot be probed: %s", why);
		return;
	}
	cancel(probe->errand.package.def.name);
	probe->errand.package.def.log_file = "/dev/null";
	probe->word = -1;
	probe->active = PKG_NOBODY;
	probe->errand.next = probes;
	probes = &probe->errand;
	found_path(assistd, probe->errand.package.def.name, PKG_NOBODY, path);
	mkdir(path, 0700);
	advance(probe);
}

void assistd_probe_forget(struct assistd *assistd, const char *name)
{
	cancel(name);
	found_remove(assistd, name);
}

bool assistd_probe_survived(const struct assistd_package *package, u16 service)
{
	char path[ASSISTD_PATH_MAX];

	base_str_print(path, sizeof(path), "%s" ASSIST_SURVIVORS "/%s:" ASSISTD_NOTE,
		       package->assistd->state_dir, package->def.name, ASSISTD_STAGE_SERVICE,
		       service);
	return !access(path, F_OK);
}

bool assistd_probe_adopt(struct assistd_package *package)
{
	char found[ASSISTD_PATH_MAX], note[ASSISTD_PATH_MAX];
	bool any = false;

	cancel(package->def.name);
	found_path(package->assistd, package->def.name, PKG_NOBODY, found);
	if (access(found, F_OK))
		return false;
	assistd_notes_prepare(package);
	for (u16 i = 0; i < package->service_count; i++) {
		/* The service's own start then tries the stop, and goes on if that fails. */
		if (assistd_probe_survived(package, i) &&
		    !assist_has_storage(&package->def, CONF_STORAGE_DATA))
			continue;
		found_path(package->assistd, package->def.name, i, found);
		assistd_note_path(package, ASSISTD_STAGE_SERVICE, i, "", note);
		if (package->service_def[i].cmd || package->service_def[i].scripted ||
		    renameat2(AT_FDCWD, found, AT_FDCWD, note, RENAME_NOREPLACE))
			continue;
		assistd_record(package, "service-adopted", "service=%s",
			       package->service_def[i].name);
		any = true;
	}
	found_remove(package->assistd, package->def.name);
	return any;
}
