// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_socket.h"

#include <base/base.h>
#include <base/base_log.h>

#include <fcntl.h>
#include <glob.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* For what was killed to be gone. */
#define PATIENCE_US	(5ULL * 1000000)

static bool schedule(struct assistd_batch *batch);

u64 assistd_setting(const struct assistd_package *package, const char *name, u64 usual)
{
	const char *text = assist_setting(&package->def, name);
	u64 number;

	if (text && !strcmp(text, "yes"))
		return 1;
	return text && !base_str_u64(text, 0, UINT32_MAX, &number) ? number : usual;
}

u16 assistd_batch_running(const struct assistd_batch *batch, u8 stage)
{
	u16 count = 0;

	for (u16 i = 0; i < batch->count; i++)
		count += batch->job[i].process.pid && batch->job[i].stage == stage;
	return count;
}

static bool is_repair(const struct assistd_job *job)
{
	return job->batch->work->repairs >> job->stage & 1;
}

u64 assistd_repair_left_ns(struct assistd_package *package)
{
	u64 end_ns, now_ns = base_clock_ns();

	for (u16 i = 0; package->batch && i < package->batch->count; i++) {
		struct assistd_job *job = &package->batch->job[i];
		u64 before_us = job->cpu_us;

		if (!job->process.pid || !is_repair(job))
			continue;
		job->cpu_us = assistd_cgroup_cpu_us(job->cgroup);
		if (job->cpu_us > before_us)
			package->repair_ns = now_ns;
	}
	end_ns = package->repair_ns + package->def.run_timeout_ns;
	return end_ns > now_ns ? end_ns - now_ns : 0;
}

/* ---- what the processes say ---- */

static void line_take(struct assistd_job *job)
{
	struct assistd_package *package = job->batch->package;

	job->said[job->said_used] = 0;
	job->said_used = 0;
	assistd_step_send(package, "%s", job->said);
	assistd_record(package, "storage", "text=\"%s\"", job->said);
}

static void talk_read(struct assistd_job *job)
{
	char piece[256];
	ssize_t length;

	while ((length = read(job->talk_fd, piece, sizeof(piece))) > 0)
		for (ssize_t i = 0; i < length; i++) {
			if (piece[i] == '\n')
				line_take(job);
			else if (job->said_used < sizeof(job->said) - 1)
				job->said[job->said_used++] = piece[i];
		}
}

static int talk_ready(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd_job *job = data;

	talk_read(job);
	if (events & EPOLLHUP)
		job->talk = sd_event_source_disable_unref(job->talk);
	return 0;
}

static void talk_end(struct assistd_job *job)
{
	job->talk = sd_event_source_disable_unref(job->talk);
	if (job->talk_fd < 0)
		return;
	talk_read(job);
	close(job->talk_fd);
	job->talk_fd = -1;
}

/* ---- one process ---- */

void assistd_batch_path(const struct assistd_package *package, char *out, size_t size)
{
	base_str_print(out, size, "%s/work-%s", package->assistd->cgroup, package->def.name);
}

static void job_clean(struct assistd_job *job)
{
	talk_end(job);
	job->deadline = sd_event_source_disable_unref(job->deadline);
	assist_cgroup_remove(job->cgroup);
}

/* A file system is known by its directory. */
static const char *job_name(const struct assistd_job *job)
{
	const struct assist_package *def = &job->batch->package->def;

	return assist_step_detail(def, job->word, "fs_directory") ?:
	       strchr(def->word[job->word], '=') + 1;
}

const char *assistd_batch_name(const struct assistd_package *package)
{
	for (u16 i = 0; package->batch && i < package->batch->count; i++)
		if (package->batch->job[i].process.pid)
			return job_name(&package->batch->job[i]);
	return NULL;
}

static void job_fail(struct assistd_job *job, enum pkg_outcome outcome)
{
	struct assistd_batch *batch = job->batch;

	job->over = true;
	if (batch->outcome == PKG_OK) {
		batch->outcome = outcome;
		batch->package->down.batch_failed = job_name(job);
		assistd_error_set(batch->package, "%s", job->said);
		if (!batch->up && !batch->package->down.failed_name && job->said[0])
			assistd_record(batch->package, "storage-left", "text=\"%s\"", job->said);
	}
	base_log(BASE_LOG_ERROR, "package %s: %s", batch->package->def.name, job->said[0] ?
		 "a step of its storage has failed; its log says why" :
		 "a process for its storage cannot be started, or was killed");
}

static enum pkg_outcome outcome_of(struct assistd_batch *batch, int code)
{
	if (batch->package->overdue)
		return PKG_TIMEOUT;
	if (!batch->up || code == ASSISTD_EXIT_FAILED)
		return PKG_NO_RESTART;
	if (code == ASSISTD_EXIT_BUSY)
		return PKG_UNABLE;
	/* With fail_fast the node is not reset for it. */
	batch->package->lacking = true;
	return PKG_RESTART;
}

static void batch_free(struct assistd_batch *batch)
{
	char all[ASSISTD_PATH_MAX];

	assistd_batch_path(batch->package, all, sizeof(all));
	assist_cgroup_remove(all);
	batch->package->batch = NULL;
	free(batch);
}

static void batch_continue(struct assistd_batch *batch)
{
	struct assistd_package *package = batch->package;
	enum pkg_outcome outcome;

	if (!schedule(batch))
		return;
	/* Nothing is to be undone, and without the daemon that would fail. */
	if (package->phase == ASSISTD_STARTING && !batch->effects)
		package->step[package->at].begun = false;
	if (batch->up && !batch->effects)
		assistd_amend_untouched(package);
	outcome = batch->outcome;
	batch_free(batch);
	assistd_package_advance(package, outcome);
}

static void job_ended(struct assistd_process *process, int status)
{
	struct assistd_job *job = (struct assistd_job *)process;

	job_clean(job);
	if (is_repair(job))
		job->batch->package->repair_ns = base_clock_ns();
	job->batch->effects -= status == W_EXITCODE(ASSISTD_EXIT_UNASKED, 0);
	if (status != -1 && WIFEXITED(status) && !WEXITSTATUS(status))
		job->over = ++job->stage == job->batch->work->stages;
	else
		job_fail(job, outcome_of(job->batch, status != -1 && WIFEXITED(status) ?
					 WEXITSTATUS(status) : -1));
	batch_continue(job->batch);
}

static int deadline_over(sd_event_source *source, u64 usec, void *data)
{
	struct assistd_job *job = data;

	if (!job->late) {
		job->late = true;
		assistd_record(job->batch->package, "storage-killed", "last=\"%s\"", job->said);
		assistd_cgroup_kill(job->cgroup);
		if (sd_event_source_set_time_relative(source, PATIENCE_US) >= 0 &&
		    sd_event_source_set_enabled(source, SD_EVENT_ONESHOT) >= 0)
			return 0;
	}
	/* It hangs in the kernel, and is reaped whenever it ends. */
	assistd_record(job->batch->package, "storage-given-up", "last=\"%s\"", job->said);
	assistd_process_forget(&job->process);
	job_clean(job);
	job_fail(job, outcome_of(job->batch, -1));
	batch_continue(job->batch);
	return 0;
}

static int work_run(void *arg, int fd)
{
	const struct assistd_job *job = arg;

	return job->batch->work->run(job, fd);
}

/* In a cgroup of its own; what an earlier process has left running (a file system in user
 * space) may be in the next. */
int assistd_batch_call(struct assistd_process *process, char cgroup[ASSISTD_PATH_MAX],
		       int (*function)(void *arg, int fd), void *arg, int fd)
{
	struct assistd_package *package = process->package;
	char all[ASSISTD_PATH_MAX - 16];
	int err = -EEXIST;

	assistd_batch_path(package, all, sizeof(all));
	for (u32 i = 0; err == -EEXIST && i <= CONF_PKG_ITEMS_MAX; i++) {
		base_str_print(cgroup, ASSISTD_PATH_MAX, "%s/%u.%u", all, package->jobs++,
			       package->def.word_count);
		err = assistd_process_call(process, cgroup, function, arg, fd);
	}
	return err;
}

static int job_start(struct assistd_job *job)
{
	struct assistd_package *package = job->batch->package;
	u64 timeout_us = package->assistd->storage_timeout_us;
	int talk[2], err;

	if (!timeout_us)
		timeout_us = (job->batch->work->timeout_ns ? job->batch->work->timeout_ns(job) :
			      3600 * BASE_NS_PER_S) / 1000;
	job->late = false;
	job->batch->effects++;
	job->said[0] = 0;
	if (pipe2(talk, O_CLOEXEC | O_NONBLOCK))
		return -errno;
	job->talk_fd = talk[0];
	err = assistd_batch_call(&job->process, job->cgroup, work_run, job, talk[1]);
	close(talk[1]);
	if (!err)
		err = sd_event_add_io(package->assistd->event, &job->talk, talk[0], EPOLLIN,
				      talk_ready, job);
	if (err >= 0)
		err = sd_event_add_time_relative(package->assistd->event, &job->deadline,
						 CLOCK_BOOTTIME, timeout_us, 1000, deadline_over,
						 job);
	if (err >= 0)
		return 0;
	assistd_cgroup_kill(job->cgroup);
	assistd_process_forget(&job->process);
	job_clean(job);
	return err;
}

/* ---- all of them ---- */

/* Begin the job's stage if it may. Return: has anything changed? */
static bool job_step(struct assistd_job *job)
{
	const struct assistd_work *work = job->batch->work;
	enum assistd_turn turn = work->turn ? work->turn(job) : ASSISTD_TURN_GO;
	int err;

	if (turn == ASSISTD_TURN_WAIT)
		return false;
	if (turn == ASSISTD_TURN_SKIP) {
		job->over = ++job->stage == work->stages;
		return true;
	}
	err = job_start(job);
	if (err) {
		base_str_print(job->said, sizeof(job->said), "no process can be started: %s",
			       strerror(-err));
		job_fail(job, job->batch->up ? assistd_failure(job->batch->package) :
			 PKG_NO_RESTART);
	}
	return true;
}

/* A start goes on only as long as it is wanted and nothing has failed. */
static bool batch_wanted(const struct assistd_batch *batch)
{
	return !batch->up || (batch->outcome == PKG_OK && !batch->package->overdue &&
			      (batch->package->phase == ASSISTD_STARTING ||
			       assistd_amend_starts(batch->package)));
}

/* Return: is all done? */
static bool schedule(struct assistd_batch *batch)
{
	bool changed = true;

	while (changed) {
		changed = false;
		for (u16 i = 0; i < batch->count && batch_wanted(batch); i++)
			if (!batch->job[i].over && !batch->job[i].process.pid)
				changed |= job_step(&batch->job[i]);
	}
	for (u16 i = 0; i < batch->count; i++)
		if (batch->job[i].process.pid)
			return false;
	return true;
}

static struct assistd_batch *batch_make(struct assistd_package *package, const char *type)
{
	const struct assist_package *def = &package->def;
	struct assistd_batch *batch;
	u16 count = 0;

	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at))
		count += assist_step_value(def, at, type) != NULL;
	batch = calloc(1, sizeof(*batch) + count * sizeof(batch->job[0]));
	if (!batch)
		return NULL;
	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at)) {
		struct assistd_job *job = &batch->job[batch->count];

		if (!assist_step_value(def, at, type) ||
		    (package->amend && !assist_extra_has(assistd_amend_extra(package), at)))
			continue;
		job->batch = batch;
		job->word = at;
		job->talk_fd = -1;
		job->process = (struct assistd_process){
			.package = package, .service = PKG_NOBODY, .pidfd = -1,
			.ended = job_ended };
		batch->count++;
	}
	batch->package = package;
	return batch;
}

enum pkg_outcome assistd_batch_start(struct assistd_package *package, const char *type,
				     const struct assistd_work *work, bool up)
{
	struct assistd_batch *batch = batch_make(package, type);
	enum pkg_outcome outcome;

	core_assert(!package->batch);
	if (!batch)
		return assistd_failure(package);
	batch->work = work;
	batch->up = up;
	package->batch = batch;
	if (!schedule(batch))
		return PKG_UNABLE;
	outcome = batch->outcome;
	batch_free(batch);
	return outcome;
}

void assistd_batch_cut(struct assistd_package *package)
{
	struct assistd_batch *batch = package->batch;

	for (u16 i = 0; batch && i < batch->count; i++)
		if (batch->job[i].process.pid)
			assistd_cgroup_kill(batch->job[i].cgroup);
}

/* The processes of an earlier definition may serve a file system that stays. */
void assistd_batch_kill_orphans(const struct assistd_package *package)
{
	char all[ASSISTD_PATH_MAX - 16], pattern[ASSISTD_PATH_MAX];
	glob_t found = { 0 };

	assistd_batch_path(package, all, sizeof(all));
	base_str_print(pattern, sizeof(pattern), "%s/*.%u", all, package->def.word_count);
	glob(pattern, GLOB_NOESCAPE | GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		assistd_cgroup_kill(found.gl_pathv[i]);
	globfree(&found);
}

void assistd_batch_drop(struct assistd_package *package)
{
	struct assistd_batch *batch = package->batch;

	if (!batch)
		return;
	assistd_batch_cut(package);
	for (u16 i = 0; i < batch->count; i++) {
		assistd_process_forget(&batch->job[i].process);
		job_clean(&batch->job[i]);
	}
	batch_free(batch);
}

enum pkg_outcome assistd_batch_up(struct assistd_package *package, const struct assistd_step *step)
{
	return assistd_batch_start(package, assistd_step_type(&package->def, step),
				   step->module->work, true);
}

enum pkg_outcome assistd_batch_down(struct assistd_package *package,
				    const struct assistd_step *step)
{
	return package->hopeless ? PKG_TIMEOUT :
	       assistd_batch_start(package, assistd_step_type(&package->def, step),
				   step->module->work, false);
}
