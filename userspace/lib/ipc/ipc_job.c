// SPDX-License-Identifier: GPL-2.0-or-later
#include "ipc_job.h"

#include <base/base_pool.h>

#include <malloc.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#define REPEAT_US	(10 * 1000000ULL)

/*
 * Threads touch a job's fields, and say by its mark that the loop has to look: @lock
 * guards the marks and what the job waits for.  The list is the loop's alone.
 */
struct entry {
	struct ipc_job job;		/* first: the thread's pointer is this one, too */
	bool said;
	bool ended;
};

struct ipc_jobs {
	pthread_mutex_t lock;
	int wake_fd;
	struct ipc_job *first;
	unsigned int running;
};

static struct entry *entry_of(struct ipc_job *job)
{
	return (struct entry *)job;
}

static void wake(struct ipc_jobs *jobs)
{
	u64 one = 1;

	/* Full is awake. */
	if (write(jobs->wake_fd, &one, sizeof(one)) < 0 && errno != EAGAIN)
		abort();
}

static void finish(struct ipc_jobs *jobs, struct ipc_job *job)
{
	jobs->running--;
	if (job->done)
		job->done(job);
	if (job->request && job->error)
		ipc_reply_error(job->request, -job->error, "%s", job->text);
	else if (job->request)
		ipc_reply_result(job->request, job->result ? json_incref(job->result) :
				 json_object());
	json_decref(job->args);
	json_decref(job->result);
	free(job->data);
	free(entry_of(job));
	/* Trees of JSON are many small pieces, which stay in the heap. */
	malloc_trim(0);
}

/* @again: also what was told before */
static void tell(struct ipc_jobs *jobs, struct ipc_job *job, bool again, bool *ended)
{
	char text[IPC_JOB_TEXT_MAX];
	bool said;

	pthread_mutex_lock(&jobs->lock);
	said = entry_of(job)->said || again;
	entry_of(job)->said = false;
	*ended = entry_of(job)->ended;
	memcpy(text, job->waits, sizeof(text));
	pthread_mutex_unlock(&jobs->lock);
	if (said && text[0] && job->request)
		ipc_reply_progress(job->request, utf8_string(text));
}

static void look(struct ipc_jobs *jobs, bool again)
{
	struct ipc_job **at = &jobs->first;

	while (*at) {
		struct ipc_job *job = *at;
		bool ended;

		tell(jobs, job, again, &ended);
		if (!ended) {
			at = &job->next;
			continue;
		}
		*at = job->next;
		finish(jobs, job);
	}
}

static int on_wake(sd_event_source *source, int fd, uint32_t events, void *arg)
{
	u64 count;

	if (read(fd, &count, sizeof(count)) == sizeof(count))
		look(arg, false);
	return 0;
}

static int on_repeat(sd_event_source *source, uint64_t usec, void *arg)
{
	look(arg, true);
	sd_event_source_set_time_relative(source, REPEAT_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int ipc_jobs_create(sd_event *event, struct ipc_jobs **out)
{
	struct ipc_jobs *jobs = calloc(1, sizeof(*jobs));
	int err;

	if (!jobs)
		return -ENOMEM;
	pthread_mutex_init(&jobs->lock, NULL);
	jobs->wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	err = jobs->wake_fd < 0 ? -errno :
	      sd_event_add_io(event, NULL, jobs->wake_fd, EPOLLIN, on_wake, jobs);
	if (err >= 0)
		err = sd_event_add_time_relative(event, NULL, CLOCK_BOOTTIME, REPEAT_US, 0,
						 on_repeat, jobs);
	if (err < 0) {
		if (jobs->wake_fd >= 0)
			close(jobs->wake_fd);
		free(jobs);
		return err;
	}
	*out = jobs;
	return 0;
}

unsigned int ipc_jobs_running(const struct ipc_jobs *jobs)
{
	return jobs->running;
}

static void job_run(void *arg)
{
	struct ipc_job *job = arg;
	struct ipc_jobs *jobs = job->jobs;

	job->run(job);
	pthread_mutex_lock(&jobs->lock);
	entry_of(job)->ended = true;
	pthread_mutex_unlock(&jobs->lock);
	wake(jobs);
}

static int start(struct ipc_jobs *jobs, const struct ipc_job *template)
{
	struct entry *entry;
	int err;

	if (jobs->running >= IPC_JOBS_MAX)
		return -EBUSY;
	entry = calloc(1, sizeof(*entry));
	if (!entry)
		return -ENOMEM;
	entry->job = (struct ipc_job){
		.jobs = jobs,
		.request = template->request,
		.args = template->args ? json_deep_copy(template->args) : json_object(),
		.arg = template->arg,
		.data = template->data,
		.size = template->size,
		.run = template->run,
		.done = template->done,
	};
	err = entry->job.args ? base_pool_start(job_run, &entry->job) : -ENOMEM;
	if (err) {
		json_decref(entry->job.args);
		free(entry);
		return err;
	}
	entry->job.next = jobs->first;
	jobs->first = &entry->job;
	jobs->running++;
	return 0;
}

int ipc_job_start(struct ipc_jobs *jobs, const struct ipc_job *template)
{
	int err = start(jobs, template);

	if (err)
		free(template->data);
	if (err && template->request)
		ipc_reply_error(template->request, -err, "%s", err == -EBUSY ?
				"too many requests at a time; try again" : strerror(-err));
	return err;
}

void ipc_job_progress(struct ipc_job *job, const char *format, ...)
{
	va_list args;

	pthread_mutex_lock(&job->jobs->lock);
	va_start(args, format);
	vsnprintf(job->waits, sizeof(job->waits), format, args);
	va_end(args);
	entry_of(job)->said = true;
	pthread_mutex_unlock(&job->jobs->lock);
	wake(job->jobs);
}

int ipc_job_fail(struct ipc_job *job, int error, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	vsnprintf(job->text, sizeof(job->text), format, args);
	va_end(args);
	job->error = error < 0 ? error : -error;
	return job->error;
}
