// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_term.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_wait.h"

#include <conf/conf_service.h>

#include <signal.h>
#include <time.h>

/* Find the cgroup of the start that the step at hand undoes. Return: false if it is no script. */
static bool start_cgroup(const struct assistd_package *package, char cgroup[ASSISTD_PATH_MAX])
{
	const struct assistd_step *step = &package->step[package->at];
	const struct assistd_step *end = package->step + package->step_count;

	if (step->module == &assistd_module_halt_script) {
		while (step < end && step->module != &assistd_module_run_script)
			step++;
	} else if (step->module != &assistd_module_pre &&
		   step->module != &assistd_module_external) {
		return false;
	}
	if (step < end)
		assistd_script_path(package, step, "start", cgroup);
	return step < end;
}

static int term_over(sd_event_source *source, u64 usec, void *data)
{
	struct assistd_package *package = data;
	char cgroup[ASSISTD_PATH_MAX];

	if (start_cgroup(package, cgroup)) {
		assistd_record(package, "left-over-killed", "cgroup=%s", cgroup);
		assistd_cgroup_kill(cgroup);
	}
	return 0;
}

/* The processes get as long as a service, but at most half of the time that the halt has left. */
static u64 term_us(const struct assistd_package *package)
{
	u64 most_us = CONF_SERVICE_STOP_S * BASE_NS_PER_S / BASE_NS_PER_US, now_us, due_us;

	if (!package->timer || sd_event_source_get_time(package->timer, &due_us) < 0 ||
	    sd_event_now(package->assistd->event, CLOCK_BOOTTIME, &now_us) < 0 ||
	    due_us > now_us + 2 * most_us)
		return most_us;
	return due_us > now_us ? (due_us - now_us) / 2 : 0;
}

bool assistd_term_awaits(struct assistd_package *package, enum pkg_outcome outcome)
{
	char cgroup[ASSISTD_PATH_MAX];

	if ((package->phase != ASSISTD_HALTING && package->phase != ASSISTD_UNDOING) ||
	    package->overdue || package->cancelled || !start_cgroup(package, cgroup))
		return false;
	assist_cgroup_signal(cgroup, SIGTERM);
	if (assistd_wait_empty(package, cgroup) != PKG_UNABLE)
		return false;
	package->down.after_wait = outcome;
	if (sd_event_add_time_relative(package->assistd->event, &package->term_timer,
				       CLOCK_BOOTTIME, term_us(package), 1000, term_over,
				       package) < 0)
		assistd_cgroup_kill(cgroup);
	return true;
}
