// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_confined.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_socket.h"

#include <assist/assist_confine.h>

#include <unistd.h>

#define TAIL_BYTES	8192
#define ADVICE		"scripts and commands cannot reach systemd or a container engine; use " \
			"service_unit or tocsin make --container, or add 'unconfined yes'"

/* A definition has the setting only for "unconfined no". */
bool assistd_is_confined(const struct assistd_package *package, u16 word)
{
	const struct assist_package *def = &package->def;

	return assist_setting(def, "unconfined") &&
	       (assist_step_value(def, word, "pre") || assist_step_value(def, word, "external") ||
		assist_step_detail(def, word, "cmd"));
}

void assistd_confined_advise(struct assistd_package *package, const char *service)
{
	const char *line[ASSIST_TAIL_LINES];
	char text[TAIL_BYTES + 1];
	size_t size = assistd_output_read(package, text, sizeof(text), 0);
	u16 count = size ? assist_tail_of(text, size, service, line, ASSIST_TAIL_LINES) : 0;

	while (count && !assist_confine_has_refused(line[count - 1]))
		count--;
	if (!count)
		return;
	assistd_log_print(package, "cmsrvassistd: error: %s\n", ADVICE);
	assistd_error_set(package, ADVICE);
}

/* ---- is the work of a script its processes? ---- */

/* This file says so. Only a start that succeeds, and leaves no process, shows the opposite. */
static void mark_path(const struct assistd_package *package, const struct assistd_step *step,
		      char path[ASSISTD_PATH_MAX])
{
	base_str_print(path, ASSISTD_PATH_MAX, "%s/%s.%s-%u.daemon", package->assistd->state_dir,
		       package->def.name, step->module->type, step->index);
}

/* A start that fails says nothing about the work that a failed halt has left. */
void assistd_confined_begin(const struct assistd_package *package)
{
	const struct assistd_step *step = &package->step[package->at];
	char mark[ASSISTD_PATH_MAX];

	mark_path(package, step, mark);
	if (package->cleaned && assistd_is_confined(package, step->word))
		base_file_write(mark, "", 0, 0600);
}

void assistd_confined_forget(const struct assistd_package *package)
{
	char mark[ASSISTD_PATH_MAX];

	for (const struct assistd_step *step = package->step;
	     step < package->step + package->step_count; step++) {
		if (step->module != &assistd_module_pre && step->module != &assistd_module_external)
			continue;
		mark_path(package, step, mark);
		unlink(mark);
	}
}

enum pkg_outcome assistd_confined_ended(struct assistd_package *package, enum pkg_outcome outcome)
{
	const struct assistd_step *step = &package->step[package->at];
	char mark[ASSISTD_PATH_MAX], cgroup[ASSISTD_PATH_MAX];

	mark_path(package, step, mark);
	assistd_script_path(package, step, "start", cgroup);
	if (package->phase == ASSISTD_STARTING) {
		if (outcome == PKG_OK && assistd_cgroup_empty(cgroup))
			unlink(mark);
		else if (outcome == PKG_OK && !package->cleaned)
			base_file_write(mark, "", 0, 0600);
		return outcome;
	}
	if (outcome == PKG_OK || access(mark, F_OK))
		return outcome;
	assistd_log_print(package, "cmsrvassistd: the exit status is ignored if nothing is left\n");
	package->down.doubt = true;
	return PKG_OK;
}
