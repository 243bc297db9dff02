// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlogd_spool.h"

#include <inttypes.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <systemd/sd-id128.h>

#include <base/base.h>
#include <log/event.h>
#include <log/spool.h>

/* The events of one change share a sync, which comes after that of cmcld's vote. */
#define GATHER_MS	200
#define RETRY_MS	2000
#define STOP_S		3

/* @waiting: lines that are not on the disk yet; the thread removes them from its front */
static struct {
	const char *run, *state;
	char boot[SD_ID128_STRING_MAX];
	pthread_mutex_t lock;
	pthread_cond_t changed;
	size_t used;
	char waiting[SPOOL_BYTES];
} spool;

static void *write_on(void *arg)
{
	int err = 0;

	for (;;) {
		size_t size;

		pthread_mutex_lock(&spool.lock);
		while (!spool.used)
			pthread_cond_wait(&spool.changed, &spool.lock);
		pthread_mutex_unlock(&spool.lock);
		poll(NULL, 0, err ? RETRY_MS : GATHER_MS);
		pthread_mutex_lock(&spool.lock);
		size = spool.used;
		pthread_mutex_unlock(&spool.lock);
		err = spool_append(spool.state, spool.waiting, size);
		if (err)
			continue;
		pthread_mutex_lock(&spool.lock);
		spool.used -= size;
		memmove(spool.waiting, spool.waiting + size, spool.used);
		pthread_cond_broadcast(&spool.changed);
		pthread_mutex_unlock(&spool.lock);
	}
	return NULL;
}

int cmlogd_spool_start(const char *run, const char *state)
{
	sd_id128_t boot = SD_ID128_NULL;
	sigset_t all, former;
	pthread_t thread;
	int err;

	sd_id128_get_boot(&boot);
	sd_id128_to_string(boot, spool.boot);
	spool.run = run;
	spool.state = state;
	pthread_mutex_init(&spool.lock, NULL);
	pthread_cond_init(&spool.changed, NULL);
	sigfillset(&all);
	pthread_sigmask(SIG_SETMASK, &all, &former);
	err = pthread_create(&thread, NULL, write_on, NULL);
	pthread_sigmask(SIG_SETMASK, &former, NULL);
	return err ? -err : -pthread_detach(thread);
}

void cmlogd_spool_put(const struct logring_record *record)
{
	static struct event_line event;
	char line[LOGRING_TEXT + 80];
	size_t size;

	if (!spool.run || record->kind != LOGRING_EVENT ||
	    event_line_parse(&event, record->text, record->length) || !spool_wants(event.what))
		return;
	base_str_print(line, sizeof(line), "%" PRIu64 " %s %.*s;", record->real_ns / 1000,
		       spool.boot, (int)record->length, record->text);
	for (size = 0; line[size]; size++)
		if (line[size] == '\n')
			line[size] = ' ';
	line[size++] = '\n';
	spool_append(spool.run, line, size);
	pthread_mutex_lock(&spool.lock);
	if (size <= sizeof(spool.waiting) - spool.used) {
		memcpy(spool.waiting + spool.used, line, size);
		spool.used += size;
	}
	pthread_cond_broadcast(&spool.changed);
	pthread_mutex_unlock(&spool.lock);
}

void cmlogd_spool_stop(void)
{
	struct timespec until;

	if (!spool.run)
		return;
	clock_gettime(CLOCK_MONOTONIC, &until);
	until.tv_sec += STOP_S;
	pthread_mutex_lock(&spool.lock);
	while (spool.used &&
	       !pthread_cond_clockwait(&spool.changed, &spool.lock, CLOCK_MONOTONIC, &until))
		continue;
	pthread_mutex_unlock(&spool.lock);
}
