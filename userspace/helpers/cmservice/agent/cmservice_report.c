// SPDX-License-Identifier: GPL-2.0-or-later
/* What an agent reports goes to the package's log, the journal and the attributes. */
#include "cmservice_replica.h"

#include <base/base_pause.h>
#include <inttypes.h>
#include <stdlib.h>
#include <syslog.h>
#include <time.h>
#include <unistd.h>

#include <log/event_redact.h>

#define FILE_MAX	65536
/* So many changes of the problem are logged at once, and after them one in each period. */
#define LOG_BURST	10
#define LOG_PERIOD_NS	(60 * BASE_NS_PER_S)
/* After a promote the rest of the primary package starts. */
#define START_ROOM_NS	BASE_NS_PER_S
#define RETRY_NS	(30 * BASE_NS_PER_S)

/* Of the last periodic monitor, and the role that it has checked. */
static struct replica_report report;
static enum conf_replica_role report_role;
static char logged[REPORT_PROBLEM_SIZE];

void replica_event(const struct service *service, const char *what, const char *why)
{
	struct event_fields fields = { 0 };
	char whole[EVENT_TEXT_MAX], text[EVENT_TEXT_MAX];
	struct event_line line;
	struct timespec now;

	if (!service->promotable)
		return;
	base_str_print(whole, sizeof(whole), EVENT_PREFIX "t=%" PRIu64 " node=%s what=%s "
		       "package=%s run=%s primary=%s why=\"%s\"", base_clock_machine_ns(),
		       getenv("SG_NODE") ?: "-", what, service_package(),
		       getenv("SG_RUN_ID") ?: "0",
		       base_json_text_or(replica_view.table, "primary", "-"), why);
	event_redact_and_keep(ASSIST_LOG_DIR, whole, text);
	if (event_line_parse(&line, text, strlen(text)))
		return;
	clock_gettime(CLOCK_REALTIME, &now);
	event_fields_add(&fields, "MESSAGE=%s", text);
	event_fields_add(&fields, "PRIORITY=%d", LOG_INFO);
	event_fields_add(&fields, "SYSLOG_IDENTIFIER=cmsrvassistd");
	event_fields_add(&fields, "TOCSIN_REALTIME_NS=%lld%09ld", (long long)now.tv_sec,
			 now.tv_nsec);
	event_fields_take(&fields, &line);
	event_journal_send(&fields);
}

static void problem_log(const struct service *service)
{
	static u64 paid_ns;
	u64 now_ns = base_clock_ns();

	if (!strcmp(logged, report.problem) ||
	    (*report.problem && paid_ns > now_ns + LOG_BURST * LOG_PERIOD_NS))
		return;
	paid_ns = (paid_ns > now_ns ? paid_ns : now_ns) + LOG_PERIOD_NS;
	memcpy(logged, report.problem, sizeof(logged));
	if (*logged)
		service_log(service, "its agent reports it as degraded: %s", logged);
	else
		service_log(service, "it is no longer degraded");
	replica_event(service, *logged ? "replica-degraded" : "replica-cleared", logged);
}

void replica_end_tell(const struct service *service)
{
	replica_event(service, "replica-failed", service->why);
	if (*logged)
		replica_event(service, "replica-cleared", "");
}

void replica_report_remove(const struct service *service)
{
	char path[BASE_PATH_MAX];

	replica_path(service, REPLICA_REPORT_SUFFIX, path);
	unlink(path);
}

void service_report_take(const struct service *service, bool degraded)
{
	char path[BASE_PATH_MAX], *text = NULL;

	if (service->promotable) {
		replica_path(service, REPLICA_REPORT_SUFFIX, path);
		base_file_read(path, FILE_MAX, &text);
	}
	replica_report_parse(&report, text);
	free(text);
	report_role = replica_role.role;
	if (!degraded)
		report.problem[0] = '\0';
	else if (!*report.problem)
		replica_report_text(report.problem, sizeof(report.problem),
				    *service->reason ? service->reason : "no reason is given");
	problem_log(service);
}

static int part_write(const struct service *service, int part, const char *value)
{
	char name[sizeof(REPORT_ATTRIBUTE) + 1];

	base_str_print(name, sizeof(name), REPORT_ATTRIBUTE "%d", part);
	if (!strcmp(value, replica_get(replica_view.self, name)))
		return 0;
	return replica_set(service, replica_view.self, name, value, NULL);
}

/* The pieces of a problem are written before part 0 names them, and deleted afterwards. */
static int parts_write(const struct service *service)
{
	char parts[REPORT_PARTS][REPORT_PART_SIZE];
	int err = 0, part = 1;

	replica_report_encode(&report, (u32)strtoul(getenv("SG_RUN_ID") ?: "0", NULL, 10),
			      (u8)report_role, parts);
	for (; part < REPORT_PARTS && *parts[part] && !err; part++)
		err = part_write(service, part, parts[part]);
	/* Even without room for the text, part 0 says that there is a problem. */
	if ((err && err != -ENOSPC) || part_write(service, 0, parts[0]))
		return -EAGAIN;
	for (; part < REPORT_PARTS && !err; part++)
		err = part_write(service, part, "");
	return err;
}

u64 replica_report_publish(const struct service *service)
{
	const struct replica_view *view = &replica_view;
	static u64 primary, promoted, quiet_ns;

	/* The cluster decides one write at a time, and those of a takeover go first. */
	if (primary != view->primary || promoted != view->promoted)
		quiet_ns = base_clock_ns() + (view->primary ? START_ROOM_NS : REPLICA_ROOM_NS);
	primary = view->primary;
	promoted = view->promoted;
	if (base_clock_ns() < quiet_ns)
		return quiet_ns;
	if (report_role && view->fresh && view->self && parts_write(service))
		quiet_ns = base_clock_ns() + RETRY_NS;
	return SERVICE_NEVER;
}
