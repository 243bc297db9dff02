// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlogd_spool.h"

#include <inttypes.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <systemd/sd-id128.h>

#include <base/base.h>
#include <log/event_redact.h>
#include <log/spool.h>

/* The events of one change share a sync, which comes after that of cmcld's vote. */
#define GATHER_MS	200
#define RETRY_MS	2000
#define STOP_S		3

/* @waiting: lines that are not on the disk yet; the thread removes them from its front */
struct spool {
	const char *name;
	pthread_mutex_t lock;
	pthread_cond_t changed;
	size_t used;
	char waiting[SPOOL_BYTES];
};

static struct spool events, quotes;
static const char *run_directory, *state_directory;
static char boot_id[SD_ID128_STRING_MAX];

static void *write_on(void *arg)
{
	struct spool *spool = arg;
	int err = 0;

	for (;;) {
		size_t size;

		pthread_mutex_lock(&spool->lock);
		while (!spool->used)
			pthread_cond_wait(&spool->changed, &spool->lock);
		pthread_mutex_unlock(&spool->lock);
		poll(NULL, 0, err ? RETRY_MS : GATHER_MS);
		pthread_mutex_lock(&spool->lock);
		size = spool->used;
		pthread_mutex_unlock(&spool->lock);
		err = spool_append(state_directory, spool->name, spool->waiting, size, true);
		if (err)
			continue;
		pthread_mutex_lock(&spool->lock);
		spool->used -= size;
		memmove(spool->waiting, spool->waiting + size, spool->used);
		pthread_cond_broadcast(&spool->changed);
		pthread_mutex_unlock(&spool->lock);
	}
	return NULL;
}

static int spool_start(struct spool *spool, const char *name)
{
	sigset_t all, former;
	pthread_t thread;
	int err;

	spool->name = name;
	pthread_mutex_init(&spool->lock, NULL);
	pthread_cond_init(&spool->changed, NULL);
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &former);
	err = pthread_create(&thread, NULL, write_on, spool);
	pthread_sigmask(SIG_SETMASK, &former, NULL);
	return err ? -err : -pthread_detach(thread);
}

int cmlogd_spool_start(const char *run, const char *state)
{
	sd_id128_t boot = SD_ID128_NULL;

	sd_id128_get_boot(&boot);
	sd_id128_to_string(boot, boot_id);
	run_directory = run;
	state_directory = state;
	return spool_start(&events, SPOOL_NAME) ?: spool_start(&quotes, SPOOL_QUOTES);
}

/* The NUL of @line becomes its newline. */
static void spool_put(struct spool *spool, char *line)
{
	size_t size;

	for (size = 0; line[size]; size++)
		if (line[size] == '\n')
			line[size] = ' ';
	line[size++] = '\n';
	spool_append(run_directory, spool->name, line, size, false);
	pthread_mutex_lock(&spool->lock);
	if (size <= sizeof(spool->waiting) - spool->used) {
		memcpy(spool->waiting + spool->used, line, size);
		spool->used += size;
	}
	pthread_cond_broadcast(&spool->changed);
	pthread_mutex_unlock(&spool->lock);
}

void cmlogd_spool_put(const struct logring_record *record)
{
	static struct event_line event;
	char line[LOGRING_TEXT + 80];

	if (!run_directory || record->kind != LOGRING_EVENT ||
	    event_line_parse(&event, record->text, record->length))
		return;
	if (spool_wants(event.what)) {
		base_str_print(line, sizeof(line), "%" PRIu64 " %s %.*s;", record->real_ns / 1000,
			       boot_id, (int)record->length, record->text);
		spool_put(&events, line);
	} else if (event_quote_key(event.what, event_line_value(&event, "phase"))) {
		base_str_print(line, sizeof(line), "%.*s", (int)record->length, record->text);
		spool_put(&quotes, line);
	}
}

static void spool_await(struct spool *spool, const struct timespec *until)
{
	pthread_mutex_lock(&spool->lock);
	while (spool->used &&
	       !pthread_cond_clockwait(&spool->changed, &spool->lock, CLOCK_MONOTONIC, until))
		continue;
	pthread_mutex_unlock(&spool->lock);
}

void cmlogd_spool_stop(void)
{
	struct timespec until;

	if (!run_directory)
		return;
	clock_gettime(CLOCK_MONOTONIC, &until);
	until.tv_sec += STOP_S;
	spool_await(&events, &until);
	spool_await(&quotes, &until);
}
