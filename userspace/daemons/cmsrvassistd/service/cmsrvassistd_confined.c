// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_confined.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_wait.h"

#include <assist/assist_confine.h>
#include <conf/conf_service.h>

#include <signal.h>
#include <time.h>
#include <unistd.h>

#define TAIL_BYTES	8192
#define ADVICE		"scripts and commands cannot reach systemd or a container engine; use " \
			"service_unit or cmmakepkg --container, or add 'unconfined yes'"

/* A definition has the setting only for "unconfined no". */
bool assistd_is_confined(const struct assistd_package *package, u16 word)
{
	const struct assist_package *def = &package->def;

	return assist_setting(def, "unconfined") &&
	       (assist_step_value(def, word, "pre") || assist_step_value(def, word, "external") ||
		assist_step_detail(def, word, "cmd"));
}

static void log_line(const struct assistd_package *package, const char *text)
{
	int fd = assistd_log_open(package);

	if (fd < 0)
		return;
	dprintf(fd, "cmsrvassistd: %s\n", text);
	close(fd);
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
	log_line(package, "error: " ADVICE);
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

/* ---- the processes that a stop has left ---- */

static int term_over(sd_event_source *source, u64 usec, void *data)
{
	struct assistd_package *package = data;
	char cgroup[ASSISTD_PATH_MAX];

	assistd_script_path(package, &package->step[package->at], "start", cgroup);
	assistd_record(package, "left-over-killed", "cgroup=%s", cgroup);
	assistd_cgroup_kill(cgroup);
	return 0;
}

/* They get as long as a service, but at most half of the time that the halt has left. */
static u64 term_us(const struct assistd_package *package)
{
	u64 most_us = CONF_SERVICE_STOP_S * BASE_NS_PER_S / BASE_NS_PER_US, now_us, due_us;

	if (!package->timer || sd_event_source_get_time(package->timer, &due_us) < 0 ||
	    sd_event_now(package->assistd->event, CLOCK_BOOTTIME, &now_us) < 0 ||
	    due_us > now_us + 2 * most_us)
		return most_us;
	return due_us > now_us ? (due_us - now_us) / 2 : 0;
}

static enum pkg_outcome processes_end(struct assistd_package *package, const char *cgroup)
{
	enum pkg_outcome outcome;

	assistd_cgroup_signal(cgroup, SIGTERM);
	outcome = assistd_wait_empty(package, cgroup);
	if (outcome == PKG_UNABLE &&
	    sd_event_add_time_relative(package->assistd->event, &package->term_timer,
				       CLOCK_BOOTTIME, term_us(package), 1000, term_over,
				       package) < 0)
		assistd_cgroup_kill(cgroup);
	return outcome;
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
	if (access(mark, F_OK))
		return outcome;
	if (outcome != PKG_OK) {
		log_line(package, "the exit status is ignored if nothing is left");
		package->down.doubt = true;
	}
	return processes_end(package, cgroup);
}
