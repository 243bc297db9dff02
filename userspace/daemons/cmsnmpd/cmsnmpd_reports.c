// SPDX-License-Identifier: GPL-2.0-or-later
/* The reports of the other daemons and nodes, fetched in a thread so that no trap waits. */
#include "cmsnmpd.h"

#include <base/base_pool.h>
#include <status/reports.h>

#include <pthread.h>

#define PATIENCE_NS	(3 * BASE_NS_PER_S)
/* Every node asks every other, so members do it seldom. */
#define MEMBER_AGE_NS	(60 * BASE_NS_PER_S)
#define OUTSIDE_AGE_NS	(10 * BASE_NS_PER_S)

/* @busy: a thread is fetching new reports */
static struct {
	pthread_mutex_t lock;
	const char *run;
	bool busy;
	struct reports_cache cache;
} shared = { .lock = PTHREAD_MUTEX_INITIALIZER };

static void fetch(void *arg)
{
	json_auto_t *status = arg;
	u64 due_ns = base_clock_ns() + (reports_is_member(status) ? MEMBER_AGE_NS : OUTSIDE_AGE_NS);
	json_t *reports = reports_ask(shared.run, status, PATIENCE_NS);

	pthread_mutex_lock(&shared.lock);
	reports_cache_put(&shared.cache, reports, status, due_ns);
	shared.busy = false;
	pthread_mutex_unlock(&shared.lock);
}

json_t *snmpd_reports(const char *run, json_t *status)
{
	json_t *reports;

	pthread_mutex_lock(&shared.lock);
	if (!shared.busy && !reports_cache_is_fresh(&shared.cache, status)) {
		shared.run = run;
		shared.busy = !base_pool_start(fetch, json_incref(status));
		if (!shared.busy)
			json_decref(status);
	}
	/* A node that has just been halted goes by the last reports until it has new ones. */
	reports = !reports_is_member(status) || reports_same_view(shared.cache.status, status) ?
		  json_incref(shared.cache.reports) : NULL;
	pthread_mutex_unlock(&shared.lock);
	return reports;
}
