// SPDX-License-Identifier: GPL-2.0-or-later
/* Read a service's definition; write its note and its messages. */
#include "cmservice.h"

#include <conf/conf_agent.h>

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define DEFINITION_MAX	(4 * ASSIST_MESSAGE_MAX)
/* The last entry of a note, if it is there. */
#define STOP_FAILED	ASSIST_DETAIL "stop_failed=yes"

static const char *detail(const struct service *service, const char *name)
{
	char key[80];

	base_str_print(key, sizeof(key), ASSIST_DETAIL "%s=", name);
	for (size_t at = 0; at < service->length; at += strlen(service->text + at) + 1)
		if (!strncmp(service->text + at, key, strlen(key)))
			return service->text + at + strlen(key);
	return NULL;
}

static u64 number(const struct service *service, const char *name, u64 usual)
{
	const char *text = detail(service, name);
	u64 value;

	return text && !base_str_u64(text, 0, UINT64_MAX, &value) ? value : usual;
}

static u64 time_ns(const struct service *service, const char *name, u64 usual_s)
{
	return number(service, name, usual_s * 1000) * BASE_NS_PER_MS;
}

static void details_read(struct service *service)
{
	const char *memory = detail(service, "service_memory_limit");
	const char *cpu = detail(service, "service_cpu_limit");

	service->cmd = detail(service, "cmd");
	service->unit = detail(service, "service_unit");
	service->units = detail(service, "units");
	service->agent = detail(service, "ocf_agent");
	service->script = detail(service, "script");
	service->probe = detail(service, "service_probe");
	service->cgroup = detail(service, "cgroup");
	service->control = detail(service, "control");
	service->promotable = detail(service, "ocf_promotable");
	service->trust_stop = detail(service, "ocf_trust_stop") ||
			      (service->agent &&
			       conf_agent_has(service->agent, CONF_AGENT_OUTLASTS_STOP));
	service->has_storage = detail(service, "storage");
	service->may_mount = detail(service, "mounts");
	service->confined = detail(service, "confined");
	service->tells_accounts = detail(service, "accounts");
	service->start_ns = time_ns(service, "service_start_timeout", CONF_SERVICE_START_S);
	service->halt_ns = number(service, "service_halt", 0) ?:
			   CONF_SERVICE_STOP_S * BASE_NS_PER_S;
	service->crash_ns = time_ns(service, "service_crash_timeout", CONF_SERVICE_CRASH_S);
	service->monitor_interval_ns = time_ns(service, "ocf_monitor_interval",
					       CONF_OCF_INTERVAL_S);
	service->monitor_timeout_ns = time_ns(service, "ocf_monitor_timeout", CONF_OCF_TIMEOUT_S);
	service->package_run_ns = number(service, "package_run", 0);
	service->package_halt_ns = number(service, "package_halt", 0);
	service->start_given = detail(service, "service_start_timeout");
	service->halt_given = number(service, "service_halt", 0);
	service->monitor_given = detail(service, "ocf_monitor_timeout");
	service->check_level = number(service, "ocf_check_level", 0);
	service->probe_interval_ns = time_ns(service, "service_probe_interval",
					     CONF_PROBE_INTERVAL_S);
	service->probe_timeout_ns = time_ns(service, "service_probe_timeout", CONF_PROBE_TIMEOUT_S);
	service->allowed = number(service, "service_probe_failures", CONF_PROBE_FAILURES);
	service->memory_bytes = memory ? conf_memory_parse(memory, strlen(memory)) : 0;
	service->cpu_percent = cpu ? conf_cpu_parse(cpu, strlen(cpu)) : 0;
}

static bool ends_with_failure(const char *text, size_t length)
{
	return length >= sizeof(STOP_FAILED) &&
	       !memcmp(text + length - sizeof(STOP_FAILED), STOP_FAILED, sizeof(STOP_FAILED));
}

int service_load(struct service *service, const char *path)
{
	char *text;
	ssize_t length = base_file_read(path, DEFINITION_MAX, &text);

	if (length < 0)
		return (int)length;
	clearenv();
	free(service->text);
	*service = (struct service){ .text = text, .length = (size_t)length, .ready_fd = -1 };
	service->stop_failed = ends_with_failure(text, service->length);
	service->length -= service->stop_failed ? sizeof(STOP_FAILED) : 0;
	for (char *at = text; at < text + length; at += strlen(at) + 1)
		if (strncmp(at, ASSIST_DETAIL, strlen(ASSIST_DETAIL)) && putenv(at))
			return -errno;
	details_read(service);
	service->name = service->script ?: getenv("SG_SERVICE_NAME");
	service->type = service->unit ? &service_family : service->agent ? &service_agent :
			service->cmd ? &service_command : NULL;
	return service->name && (service->type || service->script) ? 0 : -EINVAL;
}

bool service_note_save(struct service *service)
{
	size_t more = service->stop_failed ? sizeof(STOP_FAILED) : 0;
	char *text = malloc(service->length + more);
	int err = -ENOMEM;

	if (text) {
		memcpy(text, service->text, service->length);
		memcpy(text + service->length, STOP_FAILED, more);
		err = base_file_write(service->note, text, service->length + more, 0600);
	}
	free(text);
	return !err || service_fail(service, ASSIST_CAUSE_START, "%s: %s", service->note,
				    strerror(-err));
}

bool service_note_recall(struct service *service)
{
	char *text;
	ssize_t length = base_file_read(service->note, DEFINITION_MAX, &text);

	if (length < 0)
		return false;
	service->stop_failed = ends_with_failure(text, (size_t)length);
	free(text);
	return true;
}

bool service_note_cgroup(const struct service *service, char cgroup[BASE_PATH_MAX])
{
	struct service former = { 0 };
	ssize_t length = base_file_read(service->note, DEFINITION_MAX, &former.text);

	if (length < 0)
		return false;
	former.length = (size_t)length;
	base_str_print(cgroup, BASE_PATH_MAX, "%s", detail(&former, "cgroup") ?: "");
	free(former.text);
	return cgroup[0];
}

void service_log(const struct service *service, const char *format, ...)
{
	char text[sizeof(service->why) + 100], date[32];
	time_t now = time(NULL);
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	strftime(date, sizeof(date), "%F %T", localtime(&now));
	fprintf(stderr, "%s %s: %s\n", date, service->name, text);
}

bool service_fail(struct service *service, enum assist_cause cause, const char *format, ...)
{
	char text[sizeof(service->why)];	/* an argument may be the former text */
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	base_str_print(service->why, sizeof(service->why), "%s", text);
	service->cause = cause;
	service_log(service, "%s", text);
	return false;
}

void service_why_save(const struct service *service)
{
	char path[BASE_PATH_MAX], text[sizeof(service->why) + 8];

	base_str_print(path, sizeof(path), "%s" ASSIST_WHY_SUFFIX, service->note);
	base_str_print(text, sizeof(text), "%d %s", service->cause, service->why);
	if (service->cause)
		base_file_write(path, text, strlen(text), 0600);
}

void service_kill_save(const struct service *service)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s" ASSIST_KILLED_SUFFIX, service->note);
	base_file_write(path, "", 0, 0600);
}

const char *service_package(void)
{
	return getenv("SG_PACKAGE") ?: "-";
}

static void finding_print(const char *severity, const char *format, va_list args)
{
	printf("%s ", severity);
	vprintf(format, args);
	putchar('\n');
	fflush(stdout);
}

void service_finding(bool error, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	finding_print(error ? "error" : "warning", format, args);
	va_end(args);
}

void service_hazard(bool only_failover, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	finding_print(only_failover ? "failover-hazard" : "hazard", format, args);
	va_end(args);
}
