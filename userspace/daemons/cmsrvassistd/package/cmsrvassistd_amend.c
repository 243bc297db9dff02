// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd_table.h"
#include "cmsrvassistd_wait.h"

#include <base/base.h>
#include <base/base_utf8.h>
#include <base/base_log.h>
#include <pkg/pkg_amend.h>

#include <stdlib.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Added services must last so long, and no other host may claim an added address meanwhile. */
#define TRIAL_NS	(3 * BASE_NS_PER_S)

enum stage {
	STAGE_RESUMED,
	STAGE_UP,
	STAGE_TRIAL,
	STAGE_DOWN,
	STAGE_SWEEP,	/* a service is stopped, and the rest of its processes were killed */
};

/**
 * struct assistd_amend
 * @order: the head of cmcld's last message
 * @removes: cmcld has asked for @small; @storage: some extra steps are storage
 * @untouched: see assistd_amend_untouched()
 * @why: the first failure, or ""
 * @small: the package's definition without @extra
 */
struct assistd_amend {
	struct assist_head order;
	enum stage stage;
	bool removes, storage, untouched;
	char why[400];
	struct assist_extra extra;
	struct assist_package small;
};

const struct assist_extra *assistd_amend_extra(const struct assistd_package *package)
{
	return package->amend ? &package->amend->extra : NULL;
}

bool assistd_amend_has(const struct assistd_package *package, u16 service)
{
	return package->amend &&
	       assist_extra_has(&package->amend->extra, package->service_def[service].word);
}

bool assistd_amend_starts(const struct assistd_package *package)
{
	return package->amend && package->amend->stage == STAGE_UP && !*package->amend->why;
}

const struct assist_package *assistd_amend_watched(const struct assistd_package *package)
{
	return package->amend && package->amend->storage ? &package->amend->small : &package->def;
}

void assistd_amend_untouched(struct assistd_package *package)
{
	if (package->amend)
		package->amend->untouched = true;
}

/* Is @step about an extra word, or without @extra about another? A whole step may be both. */
static bool covers(const struct assistd_package *package, const struct assistd_step *step,
		   bool extra)
{
	const char *type = assistd_step_type(&package->def, step);
	u16 end = step->module->whole ? package->def.word_count : (u16)(step->word + 1);

	if (!*type)
		return !extra;
	for (u16 at = step->word; at < end; at++)
		if (assist_step_value(&package->def, at, type) &&
		    assist_extra_has(&package->amend->extra, at) == extra)
			return true;
	return false;
}

/* ---- the end ---- */

static void answer(struct assistd *assistd, const char *name, const struct assist_head *order,
		   enum pkg_amended how, const char *why)
{
	struct assist_message message = {
		.head = { .type = ASSIST_AMENDED, .slot = order->slot, .run = order->run,
			  .number = (s32)how },
		.package.name = name, .text = *why ? why : NULL,
	};

	assistd_send(assistd, &message);
	assistd_monitor_tell_all(assistd);
}

/* cmcld has not heard of the end of a service from @first on. */
static void exits_send(struct assistd_package *package, u16 first)
{
	for (u16 i = first; i < package->service_count; i++)
		if (!package->service[i].pid)
			assistd_service_exit_send(package, i, -1);
}

static void finish(struct assistd_package *package, enum pkg_amended how)
{
	struct assistd_amend *amend = package->amend;

	package->timer = sd_event_source_disable_unref(package->timer);
	package->amend = NULL;
	if (how == PKG_AMENDED_DONE)
		*amend->why = '\0';
	assistd_record(package, "amend-end", "why=\"%.240s\"", assist_field_clean(amend->why));
	/* Once cmcld counts on the added parts, a restart of this daemon must not stop them. */
	assistd_state_save(package);
	assistd_source_extend(package);
	assistd_barrier_review(package);
	answer(package->assistd, package->def.name, &amend->order, how, amend->why);
	if (amend->storage)
		assistd_monitor_renew(package);
	free(amend);
}

__attribute__((format(printf, 2, 3)))
static void blame(struct assistd_package *package, const char *format, ...)
{
	va_list args;

	if (*package->amend->why)
		return;
	va_start(args, format);
	vsnprintf(package->amend->why, sizeof(package->amend->why), format, args);
	va_end(args);
}

/* The end of the log belongs to the service that was started last. */
static void blame_service(struct assistd_package *package, u16 service)
{
	char last[ASSIST_OUTPUT_MAX] = "";

	if (service + 1 == package->service_count || !package->service[service + 1].pid)
		assistd_output_last(package, last);
	if (!*last || strstr(last, strchr(package->down.doing, ':') ?: package->down.doing))
		blame(package, "%s", package->down.doing);
	else
		blame(package, "%s; its log ends with: %s", package->down.doing, last);
}

/* The package keeps the larger definition, so its halt tries again. */
static void stuck(struct assistd_package *package)
{
	struct assistd_amend *amend = package->amend;
	char first[sizeof(amend->why)];
	u16 kept = 0;

	while (kept < package->service_count && !assistd_amend_has(package, kept))
		kept++;
	memcpy(first, amend->why, sizeof(first));
	*amend->why = '\0';
	blame(package, "an added part cannot be stopped again (%.*s)%s%s",
	      base_utf8_fit(package->down.doing, 150), package->down.doing,
	      *first ? " after this: " : "", first);
	finish(package, amend->removes ? PKG_AMENDED_KEPT : PKG_AMENDED_STUCK);
	exits_send(package, kept);
}

/* ---- waits ---- */

/* Return: true if a process of the present step is still to end. */
static bool step_cut(struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	if (package->awaited) {
		assistd_service_path(package, package->awaited->service, path, sizeof(path));
		assistd_stray_recall(package->awaited);
		assistd_cgroup_kill(path);
	}
	if (package->batch && package->batch->up)
		assistd_batch_cut(package);
	assistd_wait_end(package);
	return package->batch || package->script.pid;
}

static void start_cut(struct assistd_package *package)
{
	enum stage stage = package->amend->stage;

	if ((stage == STAGE_UP || stage == STAGE_TRIAL) && !step_cut(package))
		assistd_amend_advance(package, PKG_NO_RESTART);
}

static void trial_end(struct assistd_package *package)
{
	for (u16 i = 0; i < package->step_count; i++) {
		const struct assistd_step *step = &package->step[i];

		if (step->module == &assistd_module_address && covers(package, step, true) &&
		    package->address[step->index].sure)
			blame(package, "another host has address %s", step->value);
	}
	if (*package->amend->why)
		start_cut(package);
	else
		finish(package, PKG_AMENDED_DONE);
}

static int on_timer(sd_event_source *source, u64 usec, void *data)
{
	struct assistd_package *package = data;
	char path[ASSISTD_PATH_MAX];

	if (package->amend->stage == STAGE_TRIAL) {
		trial_end(package);
	} else if (package->amend->stage == STAGE_UP) {
		if (assistd_package_extend(package))
			return 0;
		blame(package, "run_script_timeout has passed at: %s", package->down.doing);
		start_cut(package);
	} else {
		assistd_cgroup_path(package, package->script_part, path, sizeof(path));
		if (package->script.pid)
			assistd_cgroup_kill(path);
		assistd_process_forget(&package->script);
		assistd_batch_drop(package);
		assistd_wait_end(package);
		stuck(package);
	}
	return 0;
}

static void stage_begin(struct assistd_package *package, enum stage stage, u64 timeout_ns)
{
	package->amend->stage = stage;
	package->timer = sd_event_source_disable_unref(package->timer);
	if (timeout_ns &&
	    sd_event_add_time_relative(package->assistd->event, &package->timer, CLOCK_BOOTTIME,
				       timeout_ns / BASE_NS_PER_US, 1000, on_timer, package) < 0)
		base_log(BASE_LOG_ERROR, "package %s: cannot set a timer", package->def.name);
}

/* ---- down ---- */

/* A halt ends with the package's whole cgroup; here each service has to be seen gone. */
static enum pkg_outcome service_sweep(struct assistd_package *package, u16 service)
{
	char path[ASSISTD_PATH_MAX];

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, "", path);
	if (!access(path, F_OK))
		return PKG_NO_RESTART;
	assistd_service_path(package, service, path, sizeof(path));
	assistd_cgroup_kill(path);
	assistd_process_forget(&package->service[service]);
	assistd_note_tidy(package, service);
	package->restarts[service] = 0;
	return assistd_wait_empty(package, path);
}

/* Return: true if the next step is due. */
static bool down_ended(struct assistd_package *package, enum pkg_outcome outcome)
{
	struct assistd_step *step = &package->step[package->at];

	if (outcome == PKG_OK && step->module == &assistd_module_service &&
	    package->amend->stage == STAGE_DOWN) {
		package->amend->stage = STAGE_SWEEP;
		outcome = service_sweep(package, step->index);
	}
	if (outcome == PKG_OK) {
		package->amend->stage = STAGE_DOWN;
		step->begun = covers(package, step, false);
	} else if (outcome != PKG_UNABLE) {
		stuck(package);
	}
	return outcome == PKG_OK;
}

static void walk_down(struct assistd_package *package)
{
	while (--package->at >= 0) {
		const struct assistd_step *step = &package->step[package->at];

		if (step->begun && covers(package, step, true) &&
		    !down_ended(package, step->module->down(package, step)))
			return;
	}
	if (assistd_package_redefine(package, &package->amend->small))
		stuck(package);
	else
		finish(package, package->amend->removes ? PKG_AMENDED_DONE : PKG_AMENDED_NOT);
}

/* Takes down the extra steps before @end. */
static void down_begin(struct assistd_package *package, int end)
{
	assistd_record(package, "amend-begin", "way=down");
	package->halt_reason = PKG_HALT_USER;
	assistd_barrier_review(package);
	stage_begin(package, STAGE_DOWN, package->def.halt_timeout_ns);
	package->at = end < package->step_count ? end : package->step_count;
	walk_down(package);
}

/* ---- up ---- */

static void up_failed(struct assistd_package *package)
{
	blame(package, "%s", package->down.doing);
	down_begin(package, package->at + !package->amend->untouched);
}

static void walk_up(struct assistd_package *package)
{
	while (++package->at < package->step_count) {
		struct assistd_step *step = &package->step[package->at];
		enum pkg_outcome outcome;

		if (!covers(package, step, true))
			continue;
		step->begun = true;
		outcome = step->module->up(package, step);
		if (outcome != PKG_OK && outcome != PKG_UNABLE)
			up_failed(package);
		if (outcome != PKG_OK)
			return;
	}
	assistd_step_send(package, "watching the added parts");
	stage_begin(package, STAGE_TRIAL, TRIAL_NS);
}

void assistd_amend_advance(struct assistd_package *package, enum pkg_outcome outcome)
{
	if (!package->amend)
		return;
	if (package->amend->stage >= STAGE_DOWN) {
		if (down_ended(package, outcome))
			walk_down(package);
	} else if (outcome == PKG_OK && !*package->amend->why) {
		walk_up(package);
	} else {
		up_failed(package);
	}
}

bool assistd_amend_exit(struct assistd_process *process, int status)
{
	struct assistd_package *package = process->package;

	if (!assistd_amend_has(package, process->service))
		return false;
	if (package->amend->stage != STAGE_UP && package->amend->stage != STAGE_TRIAL)
		return true;
	assistd_step_send(package, "service %s has ended with %s %d",
			  package->service_def[process->service].name,
			  WIFEXITED(status) ? "exit code" : "signal",
			  WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status));
	assistd_helper_status(package, process->service, status);
	blame_service(package, process->service);
	start_cut(package);
	return true;
}

bool assistd_amend_abandon(struct assistd_package *package)
{
	bool busy;

	if (!package->amend)
		return false;
	busy = step_cut(package);
	blame(package, "the package was halted");
	/* The state file must never show half-started parts as those of a package that is up. */
	package->phase = ASSISTD_HALTING;
	finish(package, package->amend->removes ? PKG_AMENDED_NOT : PKG_AMENDED_HALTED);
	return busy;
}

/* ---- the beginning ---- */

/* @package has the larger definition. */
static void attach(struct assistd_package *package, struct assistd_amend *amend)
{
	package->amend = amend;
	assist_extra_omit(&amend->extra, &amend->small, &package->def);
	for (u16 at = 0; at < package->def.word_count; at++)
		amend->storage |= assist_extra_has(&amend->extra, at) &&
				  assist_step_storage(&package->def, at, CONF_STORAGE_DATA);
	if (amend->storage)
		assistd_monitor_renew(package);
}

void assistd_amend_resume(struct assistd_package *package, const struct assist_extra *extra)
{
	struct assistd_amend *amend = calloc(1, sizeof(*amend));

	if (!amend)
		return;
	amend->extra = *extra;
	attach(package, amend);
	assistd_batch_kill_orphans(package);
	blame(package, "cmsrvassistd was restarted");
}

static void up_begin(struct assistd_package *package)
{
	for (u16 i = 0; i < package->step_count; i++)
		package->step[i].begun = covers(package, &package->step[i], false);
	assistd_record(package, "amend-begin", "way=up");
	stage_begin(package, STAGE_UP, package->def.run_timeout_ns);
	package->at = -1;
	if (*package->fault)
		blame(package, "%s", package->fault);
	assistd_amend_advance(package, PKG_OK);
}

/* Return: NULL, or why nothing was begun. */
static const char *begin(struct assistd_package *package, const struct assist_message *message)
{
	const struct assist_package *next = &message->package, *now = &package->def;
	bool removes = next->word_count <= now->word_count;
	u64 run_ns = (removes ? next : now)->run_timeout_ns;
	u64 halt_ns = (removes ? next : now)->halt_timeout_ns;
	struct assistd_amend *amend;
	struct assist_extra extra;

	if (!assist_extra_find(&extra, removes ? next : now, removes ? now : next))
		return "the package runs with other steps, and needs a restart";
	amend = calloc(1, sizeof(*amend));
	if (!amend || (!removes && assistd_package_redefine(package, next))) {
		free(amend);
		return "cmsrvassistd is out of memory";
	}
	amend->order = message->head;
	amend->removes = removes;
	amend->extra = extra;
	attach(package, amend);
	amend->small.run_timeout_ns = run_ns;
	amend->small.halt_timeout_ns = halt_ns;
	if (assistd_state_save(package))
		blame(package, "the state file in %s cannot be written",
		      package->assistd->state_dir);
	if (removes)
		down_begin(package, package->step_count);
	else
		up_begin(package);
	return NULL;
}

static void cancel(struct assistd_package *package, const struct assist_message *message)
{
	package->amend->order = message->head;
	package->amend->removes = message->package.word_count < package->def.word_count;
	blame(package, "the change was cancelled");
	if (package->amend->stage == STAGE_RESUMED)
		down_begin(package, package->step_count);
	else
		start_cut(package);
}

static bool is_same(const struct assist_package *a, const struct assist_package *b)
{
	struct assist_extra none;

	return a->word_count == b->word_count && a->run_timeout_ns == b->run_timeout_ns &&
	       a->halt_timeout_ns == b->halt_timeout_ns && assist_extra_find(&none, a, b);
}

void assistd_amend(struct assistd *assistd, const struct assist_message *message)
{
	const char *name = message->package.name, *why = "the package is not running";
	struct assistd_package *package = assistd_package_find(assistd, name);
	bool known = package && package->run == message->head.run;
	bool up = known && package->phase == ASSISTD_UP;

	if (up && package->amend) {
		cancel(package, message);
	} else if (known && is_same(&package->def, &message->package)) {
		answer(assistd, name, &message->head, up ? PKG_AMENDED_DONE : PKG_AMENDED_HALTED,
		       up ? "" : why);
		if (up)
			exits_send(package, message->head.service);
	} else {
		if (up)
			why = message->head.number ? "the change was interrupted" :
			      begin(package, message);
		if (why)
			answer(assistd, name, &message->head, PKG_AMENDED_NOT, why);
	}
}
