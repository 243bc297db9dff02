// SPDX-License-Identifier: GPL-2.0-or-later
/* One run of a service: start, wait for the first good probe, watch. */
#include "cmservice_awaited.h"
#include "cmservice_output.h"
#include "cmservice_replica.h"

#include <base/base_pause.h>
#include <signal.h>
#include <unistd.h>

/* Many servers listen a moment after their start, and clients may wait for the first good probe. */
#define START_PAUSE_MIN_NS	(10 * BASE_NS_PER_MS)
#define START_PAUSE_MAX_NS	(100 * BASE_NS_PER_MS)
#define UNREADY_PAUSE_NS	(500 * BASE_NS_PER_MS)
#define STORAGE_POLL_NS		(2 * BASE_NS_PER_S)
/* A failing probe is told after so long, and again and again for nodes that have joined since. */
#define AWAITED_TELL_NS		(5 * BASE_NS_PER_S)

/* No probe runs meanwhile, since each might hang in the kernel. Return: as watch(). */
static bool await_storage(struct service *service, const char *why)
{
	service_log(service, "its probe is suspended while its storage is away: %s", why);
	do {
		if (!service->type->watch(service, base_clock_ns() + STORAGE_POLL_NS))
			return false;
	} while (service_storage_is_away(service));
	return true;
}

/* @told: set once the status has been told of the wait */
static bool probe_until(struct service *service, u64 end_ns, bool *told)
{
	u64 pause_ns = START_PAUSE_MIN_NS, tell_ns = base_clock_ns() + AWAITED_TELL_NS;
	char why[300];

	while (!service_probe(service, why, sizeof(why))) {
		bool is_last = base_clock_ns() >= end_ns;

		if (is_last || base_clock_ns() >= tell_ns) {
			service_awaited_tell(service, why, sizeof(why));
			tell_ns = base_clock_ns() + AWAITED_TELL_NS;
			*told = true;
		}
		if (!is_last) {
			if (!service->type->watch(service, base_clock_ns() + pause_ns))
				return false;
			pause_ns *= 2;
			if (pause_ns > START_PAUSE_MAX_NS)
				pause_ns = START_PAUSE_MAX_NS;
			continue;
		}
		if (!service_storage_is_away(service)) {
			if (service->unit)
				service_output_log(service, service->unit);
			return service_fail(service, ASSIST_CAUSE_PROBE, "its probe did not pass "
					    "within service_start_timeout: %s", why);
		}
		if (!await_storage(service, why))
			return false;
		end_ns = base_clock_ns() + service->start_ns;
	}
	return true;
}

static bool await_probe(struct service *service, u64 end_ns)
{
	bool told = false, passed = probe_until(service, end_ns, &told);

	if (told)
		service_awaited_tell(service, NULL, 0);
	return passed;
}

/* After a restart that was asked of systemd the probe has as long to pass as after a start. */
static bool is_coming_up(const struct service *service)
{
	return service->restarted_ns && base_clock_ns() < service->restarted_ns + service->start_ns;
}

static u64 probe_due_ns(const struct service *service)
{
	bool awaited = service->unready && is_coming_up(service);

	return base_clock_ns() + (awaited ? UNREADY_PAUSE_NS : service->probe_interval_ns);
}

static void marks_clear(struct service *service)
{
	service_coming_set(service, false);
	service_unready_set(service, false);
}

static void watch_with_probe(struct service *service)
{
	unsigned int failures = 0;
	char why[120];

	while (service->type->watch(service, probe_due_ns(service))) {
		bool passed = service_probe(service, why, sizeof(why));

		service_unwell_set(service, SERVICE_CHECK_PROBE, !passed);
		if (passed) {
			failures = 0;
			marks_clear(service);
			service->restarted_ns = 0;
		} else if (service->unit && !service->type->watch(service, 0)) {
			return;
		} else if (is_coming_up(service)) {
			if (service_is_unwatched(service))
				marks_clear(service);
			else
				service_coming_set(service, true);
			failures = 0;
		} else if (base_pause_recovers()) {
			service_log(service, "tolerated after an isolation: %s", why);
		} else if (++failures <= service->allowed) {
			service_log(service, "probe failure %u is tolerated: %s", failures, why);
		} else if (service_is_paused(service)) {
			marks_clear(service);
			failures = 0;
		} else if (service_storage_is_away(service)) {
			failures = 0;
			if (!await_storage(service, why))
				return;
		} else {
			service_fail(service, ASSIST_CAUSE_PROBE, "its probe failed (%u in a row): "
				     "%s", failures, why);
			return;
		}
	}
}

static void ready(struct service *service)
{
	service_log(service, "it is up");
	marks_clear(service);
	if (service->ready_fd < 0)
		return;
	signal(SIGPIPE, SIG_IGN);
	if (write(service->ready_fd, "", 1) != 1)
		service_log(service, "cmsrvassistd no longer waits for it");
	signal(SIGPIPE, SIG_DFL);
	close(service->ready_fd);
	service->ready_fd = -1;
}

void service_run(struct service *service)
{
	u64 end_ns = base_clock_ns() + service->start_ns;

	service_unwell_set(service, SERVICE_CHECK_PROBE | SERVICE_CHECK_MONITOR, false);
	if (service->type->start(service) && (!service->probe || await_probe(service, end_ns))) {
		ready(service);
		if (service->probe)
			watch_with_probe(service);
		else
			service->type->watch(service, SERVICE_NEVER);
	}
	service_why_save(service);
	replica_end_tell(service);
	if (service->cause == ASSIST_CAUSE_PROBE && service->type->abort)
		service->type->abort(service);
}
