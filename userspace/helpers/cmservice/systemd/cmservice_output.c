// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_output.h"
#include "cmservice_logs.h"
#include "cmservice_unit.h"

#include <assist/assist_error.h>

#include <sys/mman.h>
#include <systemd/sd-journal.h>
#include <time.h>

#include <base/base_utf8.h>

#define LINES_MAX	30
#define LINE_SIZE	400
#define FIELD		"MESSAGE="
/* journald may store the last line after systemd has reported the failure. */
#define LAG_NS		(100 * BASE_NS_PER_MS)
#define READ_NS		(2 * BASE_NS_PER_S)
#define LOGS_ROOT	"/var/log"
/* A disk that hangs delays a start by so much, and the report of a failure by the other time. */
#define LOGS_MARK_NS	(250 * BASE_NS_PER_MS)
#define LOGS_READ_NS	BASE_NS_PER_S
/* The exit code of the child that has found an error in the journal. */
#define ERROR_PRINTED	2

static u64 since_us;
/* Of the last start, in memory that is shared with the child that fills it; or NULL. */
static struct service_logs *logs;

static void logs_forget(void)
{
	if (logs)
		munmap(logs, sizeof(*logs));
	logs = NULL;
}

void service_output_begin(u64 ago_ns)
{
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	since_us = ((u64)now.tv_sec * BASE_NS_PER_S + (u64)now.tv_nsec - ago_ns) / BASE_NS_PER_US;
	logs_forget();
}

static int logs_mark(const void *unit)
{
	service_logs_mark(logs, LOGS_ROOT, unit);
	return 0;
}

void service_output_start(const char *unit)
{
	void *shared = mmap(NULL, sizeof(*logs), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS,
			    -1, 0);

	service_output_begin(0);
	if (shared == MAP_FAILED)
		return;
	logs = shared;
	if (service_child_call(logs_mark, unit, LOGS_MARK_NS))
		logs_forget();
}

static void line_log(const char *path, const char *line, const void *service)
{
	service_log(service, ASSIST_ERROR_FROM "%s: %s", path, line);
}

static int logs_log(const void *service)
{
	service_logs_read(logs, LOGS_ROOT, line_log, service);
	return 0;
}

/* Return: the entry is an error. */
static bool entry_log(const struct service *service, sd_journal *journal)
{
	char line[LINE_SIZE];
	const void *data;
	size_t length;
	u64 at_us;

	if (sd_journal_get_realtime_usec(journal, &at_us) < 0 || at_us < since_us ||
	    sd_journal_get_data(journal, "MESSAGE", &data, &length) < 0)
		return false;
	base_str_print(line, sizeof(line), "%.*s", (int)(length - strlen(FIELD)),
		       (const char *)data + strlen(FIELD));
	base_utf8_line(line);
	service_log(service, "%s: %s", service->unit, line);
	return assist_error_is_telling(line);
}

/* What systemd itself has to say, as of a missing program or directory, comes with an errno. */
static bool is_telling(sd_journal *journal, const char *unit)
{
	const size_t head = strlen("_SYSTEMD_UNIT=");
	const void *data;
	size_t length;

	if (sd_journal_get_data(journal, "UNIT", &data, &length) < 0 ||
	    sd_journal_get_data(journal, "ERRNO", &data, &length) >= 0)
		return true;
	return sd_journal_get_data(journal, "_SYSTEMD_UNIT", &data, &length) >= 0 &&
	       length == head + strlen(unit) &&
	       !memcmp((const char *)data + head, unit, strlen(unit));
}

static bool matches_add(sd_journal *journal, const char *unit)
{
	char own[UNIT_NAME_SIZE + 16], about[UNIT_NAME_SIZE + 16];

	base_str_print(own, sizeof(own), "_SYSTEMD_UNIT=%s", unit);
	base_str_print(about, sizeof(about), "UNIT=%s", unit);
	return sd_journal_add_match(journal, own, 0) >= 0 &&
	       sd_journal_add_disjunction(journal) >= 0 &&
	       sd_journal_add_match(journal, about, 0) >= 0 &&
	       sd_journal_add_match(journal, "_UID=0", 0) >= 0;
}

static int journal_log(const void *arg)
{
	const struct service *service = arg;
	bool error = false;
	sd_journal *journal;
	int count = 0;

	if (sd_journal_open(&journal, SD_JOURNAL_LOCAL_ONLY) < 0)
		return 1;
	if (matches_add(journal, service->unit) && sd_journal_seek_tail(journal) >= 0)
		count = sd_journal_previous_skip(journal, LINES_MAX);
	while (count-- > 0) {
		if (is_telling(journal, service->unit))
			error |= entry_log(service, journal);
		if (sd_journal_next(journal) <= 0)
			break;
	}
	sd_journal_close(journal);
	return error ? ERROR_PRINTED : 0;
}

/* The start lasts until the probe has passed. */
bool service_output_is_of_start(const struct service *service, const struct unit_state *state)
{
	return service_unit_is_new() || (service->ready_fd >= 0 && !unit_is_up(state));
}

/* A child reads the journal, whose disk may hang. The journal does not know aliases. */
void service_output_log(const struct service *service, const char *unit)
{
	struct service real = *service;
	struct unit_state state;

	if (!unit_is(unit, ".service") || service_bus_state(unit, &state) < 0)
		return;
	real.unit = state.id;
	service_wait(-1, base_clock_ns() + LAG_NS);
	if (service_child_call(journal_log, &real, READ_NS) == ERROR_PRINTED || !logs ||
	    !service_output_is_of_start(service, &state))
		return;
	service_child_call(logs_log, service, LOGS_READ_NS);
	logs_forget();
}
