// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A package is a list of steps, in the order of the modules' table: clear away,
 * pre-scripts, addresses, external scripts, run script, services.  A start walks it
 * up, a halt walks it down, a failed start walks down again what it had begun.
 */
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_confined.h"
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_prepare.h"
#include "cmsrvassistd_primary.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_remains.h"
#include "cmsrvassistd_renew.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_stall.h"
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd_table.h"
#include "cmsrvassistd_wait.h"

#include <base/base.h>
#include <base/base_log.h>

#include <stdlib.h>
#include <time.h>

/* Steps that took no longer are worth no event. */
#define STEP_NS_MIN	(10 * BASE_NS_PER_MS)

/* After a timeout, so long for what was killed to be gone. */
#define LAST_WAIT_US	(5ULL * 1000000)

#define PURGE_US	(10ULL * 1000000)

/* So often in a halt a step is repeated that failed while the storage was silent. */
#define PAUSES_MAX	5

static void walk(struct assistd_package *package);

static bool going_down(const struct assistd_package *package)
{
	return package->phase == ASSISTD_UNDOING || package->phase == ASSISTD_HALTING ||
	       package->phase == ASSISTD_PURGING;
}

static void timer_stop(struct assistd_package *package)
{
	package->timer = sd_event_source_disable_unref(package->timer);
}

/* What is being waited for is ended by force; its end then drives the walk. */
static void wait_cut(struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	assistd_batch_cut(package);
	assistd_cgroup_path(package, package->script.pid ? package->script_part : NULL,
			    path, sizeof(path));
	if (package->awaited)
		assistd_service_path(package, package->awaited->service, path, sizeof(path));
	assistd_stray_recall(package->awaited ?: &package->script);
	assistd_cgroup_kill(path);
}

static void report(struct assistd_package *package, enum assist_type type,
		   enum pkg_outcome outcome)
{
	struct assist_message message = { .head = {
		.type = type, .slot = package->slot, .run = package->run,
		.number = outcome, .clean = package->clean, .sight = package->down.sight,
		.commanded = package->down.commanded != 0 },
		.package.name = package->def.name };

	if (package->down.failed_name && !package->clean) {
		message.head.service = package->down.failed_kind;
		message.text = *package->down.failed_name ? package->down.failed_name : NULL;
	} else if (type == ASSIST_STARTED && package->down.start_name &&
		   (package->clean || package->down.start_kind == PKG_STEP_SCRIPT)) {
		/* Without "clean", any other step would be taken for one that is left. */
		message.head.service = package->down.start_kind;
		message.text = *package->down.start_name ? package->down.start_name : NULL;
	}
	assistd_record(package, type == ASSIST_STARTED ? "start-end" : "halt-end",
		       "outcome=%d clean=%d", outcome, package->clean);
	assistd_send(package->assistd, &message);
	package->told = true;
}

bool assistd_package_extend(struct assistd_package *package)
{
	u64 left_us = (assistd_repair_left_ns(package) ?: assistd_primary_left_ns(package)) / 1000;

	return left_us && sd_event_source_set_time_relative(package->timer, left_us) >= 0 &&
	       sd_event_source_set_enabled(package->timer, SD_EVENT_ONESHOT) >= 0;
}

static int overdue(sd_event_source *source, u64 usec, void *data)
{
	struct assistd_package *package = data;

	if (package->phase == ASSISTD_STARTING && !package->overdue &&
	    assistd_package_extend(package))
		return 0;
	/* The time that silent storage takes is not the halt's. With fail_fast it resets. */
	if (!package->overdue && going_down(package) && assistd_stall_silent(package) &&
	    !(package->def.fail_fast && package->phase == ASSISTD_HALTING)) {
		package->down.postponed = true;
		return 0;
	}
	if (package->overdue) {
		/* Even SIGKILL did not end it: go on without. */
		package->hopeless = true;
		assistd_wait_end(package);
		assistd_batch_drop(package);
		assistd_process_forget(&package->script);
		assistd_package_advance(package, PKG_TIMEOUT);
		return 0;
	}
	package->overdue = true;
	package->outcome = PKG_TIMEOUT;
	if (going_down(package) && !package->cancelled)
		assistd_step_blame(package, assistd_batch_name(package));
	if (package->phase == ASSISTD_STARTING)
		assistd_start_blame(package, assistd_batch_name(package));
	assistd_record(package, "timeout", "phase=%s",
		       package->phase == ASSISTD_STARTING ? "start" : "halt");
	if (package->def.fail_fast && package->phase != ASSISTD_UNDOING) {
		package->clean = false;
		report(package, package->phase == ASSISTD_STARTING ? ASSIST_STARTED :
		       ASSIST_HALTED, PKG_TIMEOUT);
	}
	if (sd_event_source_set_time_relative(source, LAST_WAIT_US) < 0 ||
	    sd_event_source_set_enabled(source, SD_EVENT_ONESHOT) < 0)
		base_log(BASE_LOG_ERROR, "package %s: cannot set a timer", package->def.name);
	wait_cut(package);
	return 0;
}

static void timer_start(struct assistd_package *package, u64 timeout_ns)
{
	timer_stop(package);
	package->overdue = false;
	package->hopeless = false;
	package->down.postponed = false;
	if (!timeout_ns)
		return;
	if (sd_event_add_time_relative(package->assistd->event, &package->timer, CLOCK_BOOTTIME,
				       timeout_ns / 1000, 1000, overdue, package) < 0)
		base_log(BASE_LOG_ERROR, "package %s: cannot set a timer: it may take longer "
			 "than its timeout", package->def.name);
}

static void started(struct assistd_package *package)
{
	timer_stop(package);
	assistd_prepare_end(package);
	package->phase = ASSISTD_UP;
	package->clean = true;
	assistd_state_save(package);
	assistd_source_extend(package);
	assistd_barrier_review(package);
	report(package, ASSIST_STARTED, PKG_OK);
}

static void down_begin(struct assistd_package *package, bool was_up)
{
	package->down.pauses = 0;
	assistd_state_save(package);
	assistd_barrier_close(package, was_up);
	timer_start(package, package->def.halt_timeout_ns);
	assistd_stall_begin(package);
}

/* From here on downwards, beginning with the step that failed. */
static void start_failed(struct assistd_package *package, enum pkg_outcome outcome)
{
	/* With node_fail_fast PKG_RESTART resets the node: not for something that it lacks. */
	if (package->lacking && package->def.fail_fast)
		outcome = PKG_UNABLE;
	package->outcome = package->overdue ? PKG_TIMEOUT : outcome;
	assistd_start_blame(package, package->down.batch_failed);
	assistd_prepare_end(package);
	package->phase = ASSISTD_UNDOING;
	package->halt_reason = PKG_HALT_FAILURE;
	package->clean = true;
	package->at++;
	if (package->def.fail_fast && package->outcome == PKG_RESTART) {
		package->clean = false;
		report(package, ASSIST_STARTED, package->outcome);
		package->clean = true;
	}
	down_begin(package, false);
}

/* All steps are down. */
static void stopped(struct assistd_package *package)
{
	enum assistd_phase phase = package->phase;

	timer_stop(package);
	assistd_stall_end(package);
	assistd_inspection_cancel(package);
	package->phase = ASSISTD_IDLE;
	package->down.mounts_left = package->down.storage_left = false;
	package->down.script_gave_up = package->down.doubt = package->down.repeated = false;
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++) {
		assistd_renew_cancel(&package->service[i]);
		assistd_process_forget(&package->service[i]);
	}
	if (package->clean) {
		assistd_state_remove(package);
		assistd_confined_forget(package);
	} else {
		assistd_state_save(package);
	}
	if (phase == ASSISTD_UNDOING && !package->told)
		report(package, ASSIST_STARTED, package->outcome);
	if (phase == ASSISTD_HALTING && !package->told)
		report(package, ASSIST_HALTED, package->outcome);
	package->down.sight = PKG_SIGHT_UNKNOWN;
	package->down.commanded = 0;
	if (phase == ASSISTD_PURGING)
		assistd_ready_check(package->assistd);
}

static void down_failed(struct assistd_package *package, enum pkg_outcome outcome)
{
	if (assistd_stall_silent(package) && !package->overdue &&
	    package->down.pauses++ < PAUSES_MAX) {
		package->down.paused = true;
		return;
	}
	assistd_step_blame(package, package->down.batch_failed);
	package->down.mounts_left |= package->step[package->at].module == &assistd_module_fs;
	package->clean = false;
	if (package->phase == ASSISTD_HALTING && package->outcome != PKG_TIMEOUT)
		package->outcome = outcome;
}

static void step_begin(struct assistd_package *package)
{
	package->step_ns = base_clock_ns();
	package->down.batch_failed = NULL;
	package->down.script_code = 0;
	package->down.error[0] = '\0';
}

/* The step at hand has ended, well or not. */
static void step_end(struct assistd_package *package)
{
	u64 took_ns = base_clock_ns() - package->step_ns;
	const struct assistd_step *step;
	const char *type;

	if (package->at < 0 || package->at >= package->step_count)
		return;
	step = &package->step[package->at];
	if (step->module == &assistd_module_service)
		assistd_barrier_close_deferred(package);
	if (took_ns < STEP_NS_MIN)
		return;
	type = assistd_step_type(&package->def, step);
	assistd_record(package, "step", "type=%s way=%s took_ms=%llu value=\"%s\"",
		       *type ? type : "clearing",
		       package->phase == ASSISTD_STARTING ? "up" : "down",
		       (unsigned long long)(took_ns / BASE_NS_PER_MS), step->value);
}

/* Take steps until one has to be waited for, or all are taken. */
static void walk(struct assistd_package *package)
{
	struct assistd_step *step;
	enum pkg_outcome outcome;

	while (package->phase == ASSISTD_STARTING) {
		if (package->at == package->step_count) {
			started(package);
			return;
		}
		step = &package->step[package->at];
		step->begun = true;
		step_begin(package);
		outcome = step->module->up(package, step);
		if (outcome == PKG_UNABLE)
			return;
		step_end(package);
		if (outcome == PKG_OK)
			package->at++;
		else
			start_failed(package, outcome);
	}
	while (going_down(package) && !package->down.paused && --package->at >= 0) {
		step = &package->step[package->at];
		if (!step->begun)
			continue;
		step->begun = false;
		step_begin(package);
		outcome = step->module->down(package, step);
		if (outcome == PKG_UNABLE)
			return;
		step_end(package);
		if (outcome != PKG_OK)
			down_failed(package, outcome);
	}
	if (going_down(package) && !package->down.paused)
		stopped(package);
}

void assistd_package_resume(struct assistd_package *package)
{
	if (package->overdue)
		return;
	if (package->down.postponed || package->down.paused)
		timer_start(package, package->def.halt_timeout_ns);
	if (!package->down.paused)
		return;
	package->down.paused = false;
	package->step[package->at++].begun = true;
	walk(package);
}

static void step_is_down(struct assistd_package *package, enum pkg_outcome outcome)
{
	const struct assistd_step *step = &package->step[package->at];

	core_assert(package->at < package->step_count);
	if (outcome != PKG_OK)
		down_failed(package, outcome);
	else if (step->module->ended)
		step->module->ended(package, step);
}

void assistd_package_advance(struct assistd_package *package, enum pkg_outcome outcome)
{
	if (package->phase == ASSISTD_STARTING || going_down(package))
		step_end(package);
	if (package->phase == ASSISTD_STARTING) {
		if (outcome == PKG_OK && !package->overdue)
			package->at++;
		else
			start_failed(package, outcome == PKG_OK ? PKG_TIMEOUT : outcome);
	} else if (going_down(package)) {
		package->down.paused = false;
		if (!package->cancelled)
			step_is_down(package, outcome);
		package->cancelled = false;
	} else {
		assistd_amend_advance(package, outcome);
		return;
	}
	walk(package);
}

/* To a START that changes nothing here. */
static void answer(struct assistd *assistd, const struct assist_message *start,
		   enum pkg_outcome outcome)
{
	struct assist_message message = { .head = {
		.type = ASSIST_STARTED, .slot = start->head.slot, .run = start->head.run,
		.clean = true, .number = outcome },
		.package.name = start->package.name };

	assistd_send(assistd, &message);
}

void assistd_package_start(struct assistd *assistd, const struct assist_message *message,
			   const void *bytes, size_t length)
{
	struct assistd_package *package = assistd_package_find(assistd, message->package.name);
	bool same = package && package->run == message->head.run;

	if (package && package->phase == ASSISTD_STARTING && same)
		return;
	if (package && package->phase != ASSISTD_IDLE) {
		answer(assistd, message, package->phase == ASSISTD_UP && same ? PKG_OK :
		       PKG_UNABLE);
		return;
	}
	if (!package || !assistd_prepare_take(package, message, bytes, length))
		package = assistd_package_take(assistd, message, bytes, length);
	if (!package) {
		answer(assistd, message, PKG_UNABLE);
		return;
	}
	if (package->fault[0]) {
		assistd_step_send(package, "%s", package->fault);
		assistd_record(package, "start-refused", "why=\"%s\"", package->fault);
		answer(assistd, message, PKG_UNABLE);
		return;
	}
	package->phase = ASSISTD_STARTING;
	package->told = false;
	package->cancelled = false;
	package->lacking = false;
	package->down.failed_name = package->down.start_name = NULL;
	package->cleaned = message->head.clean;
	package->down.recovers = message->head.recovers;
	package->outcome = PKG_OK;
	package->at = 0;
	memset(package->restarts, 0, sizeof(package->restarts));
	assistd_steps_begun(package, ASSISTD_BEGUN_NONE);
	assistd_state_save(package);
	assistd_record(package, "start-begin", "timeout_ms=%llu",
		       (unsigned long long)package->def.run_timeout_ns / 1000000);
	timer_start(package, package->def.run_timeout_ns);
	walk(package);
}

static void halt_begin(struct assistd_package *package)
{
	enum assistd_phase before = package->phase;
	bool busy = assistd_amend_abandon(package);

	package->phase = ASSISTD_HALTING;
	package->down.repeated = before == ASSISTD_IDLE;
	package->told = false;
	/* What cannot be taken, by a cmsrvassistd that is too old, cannot be taken down. */
	if (before != ASSISTD_UNDOING) {
		package->clean = !package->fault[0];
		package->down.failed_name = NULL;
	}
	package->outcome = package->clean ? PKG_OK : PKG_NO_RESTART;
	assistd_record(package, "halt-begin", "reason=%s",
		       pkg_halt_reason_name(package->halt_reason));
	down_begin(package, before == ASSISTD_UP && !busy);
	if (before == ASSISTD_STARTING) {
		/* Its step is cut short, and taken down when it has ended. */
		package->cancelled = true;
		package->at++;
		wait_cut(package);
		return;
	}
	if (before == ASSISTD_UNDOING || before == ASSISTD_PURGING)
		return;
	if (before == ASSISTD_IDLE)
		assistd_steps_begun(package, ASSISTD_BEGUN_ALL);
	package->down.paused = false;
	package->at = package->step_count;
	package->cancelled = busy;
	if (!busy)
		walk(package);
}

void assistd_package_halt(struct assistd *assistd, const struct assist_message *message,
			  const void *bytes, size_t length)
{
	struct assistd_package *package = assistd_package_find(assistd, message->package.name);

	if (package && package->phase == ASSISTD_HALTING && package->run == message->head.run) {
		/* A timeout was reported before its end (fail_fast): the end is waited for. */
		package->told = false;
		return;
	}
	if (package)
		assistd_prepare_end(package);
	/* A halt that is repeated has the steps of the run, too. Run 0: they are lost. */
	if (!package || (package->phase == ASSISTD_IDLE && !(message->head.begun && package->run)))
		package = assistd_package_take(assistd, message, bytes, length);
	if (!package)
		return;
	/* What runs is halted as it was started; cmcld's names for it are new. */
	package->slot = message->head.slot;
	package->run = message->head.run;
	package->halt_reason = (enum pkg_halt_reason)message->head.number;
	package->down.recovers = message->head.recovers;
	assistd_footprint_excuse(package, &message->package);
	halt_begin(package);
}

/* Storage that hangs concerns its package alone; cmcld gets PKG_UNABLE for it. */
static int purge_slow(sd_event_source *source, u64 usec, void *data)
{
	struct assistd_package *package = data;

	timer_stop(package);
	package->slow = true;
	assistd_ready_check(package->assistd);
	return 0;
}

/* Of another incarnation of this node: its processes and addresses must go. */
void assistd_package_purge(struct assistd_package *package)
{
	u64 patience_us = package->assistd->purge_patience_us;
	char path[ASSISTD_PATH_MAX];

	assistd_prepare_end(package);
	assistd_amend_abandon(package);
	assistd_record(package, "purge", "incarnation=%016llx",
		       (unsigned long long)package->incarnation);
	timer_stop(package);
	assistd_wait_end(package);
	assistd_batch_drop(package);
	assistd_inspection_cancel(package);
	assistd_stall_end(package);
	package->down.paused = false;
	assistd_process_forget(&package->script);
	assistd_cgroup_path(package, NULL, path, sizeof(path));
	assistd_cgroup_kill(path);
	assistd_steps_begun(package, ASSISTD_BEGUN_LASTING);
	package->phase = ASSISTD_PURGING;
	assistd_barrier_review(package);
	package->slow = false;
	if (sd_event_add_time_relative(package->assistd->event, &package->timer, CLOCK_BOOTTIME,
				       patience_us ? patience_us : PURGE_US, 1000, purge_slow,
				       package) < 0)
		base_log(BASE_LOG_ERROR, "package %s: cannot set a timer", package->def.name);
	package->told = true;
	package->clean = true;
	package->cancelled = false;
	package->overdue = false;
	package->hopeless = false;
	package->at = package->step_count;
	walk(package);
}
