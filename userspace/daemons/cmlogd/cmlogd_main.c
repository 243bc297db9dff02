// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmlogd: takes cmcld's messages from the log ring and gives them to the
 * journal, so that a slow log never delays cmcld.  It may die and come back at
 * any time: the ring keeps what it has not taken, and counts what did not fit.
 */
#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

#include <systemd/sd-journal.h>

#include <base/base.h>
#include <base/base_level.h>
#include <base/base_notify.h>
#include <base/base_option.h>
#include <log/event_redact.h>
#include <log/logring.h>

#include "cmlogd_pause.h"
#include "cmlogd_spool.h"

#define WAIT_MS		1000
#define PAUSE_NS	(200 * BASE_NS_PER_MS)
#define RUN_DIR		"/run/tocsin"
#define STATE_DIR	"/var/lib/tocsin"
#define IDENTIFIER	"cmcld"

struct options {
	const char *path;
	bool to_stdout;
};

static volatile sig_atomic_t stopping;

static void stop(int signal)
{
	stopping = 1;
}

/* An event gets a field for each of its keys, and the identifier that the catalog knows. */
static int journal_write(int priority, const struct logring_record *record, const char *text)
{
	static struct event_fields fields;
	static struct event_line event;
	bool is_event = record->kind == LOGRING_EVENT &&
			!event_line_parse(&event, text, strlen(text));
	const struct event_kind *kind = is_event ? event_kind_find(event.what) : NULL;

	fields.count = 0;
	fields.used = 0;
	event_fields_add(&fields, "MESSAGE=%s", text);
	event_fields_add(&fields, "PRIORITY=%d", kind ? kind->priority : priority);
	event_fields_add(&fields, "SYSLOG_IDENTIFIER=" IDENTIFIER);
	event_fields_add(&fields, "SYSLOG_FACILITY=%d", LOG_DAEMON >> 3);
	event_fields_add(&fields, "TOCSIN_CLOCK_NS=%" PRIu64, record->t_ns);
	event_fields_add(&fields, "TOCSIN_REALTIME_NS=%" PRIu64, record->real_ns);
	event_fields_add(&fields, "TOCSIN_THREAD=%u", record->thread);
	if (is_event)
		event_fields_take(&fields, &event);
	return sd_journal_sendv(fields.field, (int)fields.count);
}

static void line_write(const struct options *options, int priority,
		       const struct logring_record *record)
{
	char whole[LOGRING_TEXT + 1], shown[EVENT_TEXT_MAX];

	if (options->to_stdout) {
		printf("%" PRIu64 ".%09" PRIu64 " <%d> %.*s\n",
		       record->t_ns / 1000000000, record->t_ns % 1000000000,
		       priority, record->length, record->text);
		return;
	}
	base_str_print(whole, sizeof(whole), "%.*s", (int)record->length, record->text);
	event_redact(whole, shown);
	if (journal_write(priority, record, shown))
		syslog(priority, "%s", shown);
}

static void lost_write(const struct options *options, u64 lost)
{
	struct logring_record record = { .priority = LOG_WARNING };

	record.length = snprintf(record.text, sizeof(record.text),
				 "%" PRIu64 " messages lost: cmcld wrote faster than they could be "
				 "logged, or cmlogd was not running",
				 lost);
	line_write(options, LOG_WARNING, &record);
}

/* Events are for programs; of lines for people there may be more or fewer (cmsetlog). */
static bool is_wanted(const struct logring_record *record)
{
	int level = record->kind == LOGRING_EVENT ? -1 : base_level_now(IDENTIFIER);

	return level < 0 || (record->priority & LOG_PRIMASK) <= level;
}

static void drain(const struct options *options, struct logring *ring)
{
	struct logring_record record;
	u64 lost;

	while (logring_get(ring, &record)) {
		cmlogd_spool_put(&record);
		if (record.kind == LOGRING_PAUSE)
			cmlogd_pause(ring, record.t_ns, PAUSE_NS);
		else if (record.length && is_wanted(&record))
			line_write(options, record.priority & LOG_PRIMASK, &record);
	}
	lost = logring_lost_take(ring);
	if (lost)
		lost_write(options, lost);
	if (options->to_stdout)
		fflush(stdout);
}

/* Reads until told to stop, or until the ring's file was replaced. */
static int follow(const struct options *options)
{
	struct logring *ring;
	int err = logring_open(options->path, LOGRING_READER, &ring);

	if (err == -EPROTO) {
		sleep(1);
		return 0;
	}
	if (err) {
		fprintf(stderr, "cmlogd: %s: %s\n", options->path, err == -EPERM ?
			"another user made it, or may write to it; remove it" : strerror(-err));
		return err;
	}
	base_notify("READY=1\nSTATUS=Logging for cmcld");
	while (!stopping && logring_current(ring, options->path)) {
		drain(options, ring);
		logring_wait(ring, WAIT_MS);
		base_notify("WATCHDOG=1");
	}
	drain(options, ring);
	logring_close(ring);
	return 0;
}

static const char usage[] =
	"usage: cmlogd [--ring FILE] [--stdout]\n"
	"       cmlogd --catalog | --messages\n"
	"Writes cmcld's messages to the journal.\n"
	"Without --ring it also saves the events that the record of incidents needs.\n"
	"  --ring FILE  the log ring (default " LOGRING_PATH ")\n"
	"  --stdout     write lines to standard output instead\n"
	"  --catalog    print the journal's catalog of the events, and end\n"
	"  --messages   print the table of events as a page of the manual, and end\n"
	"Example: cmlogd --stdout   # watch, with tocsin-cmlogd.service stopped\n";

int main(int argc, char **argv)
{
	struct options options = { .path = LOGRING_PATH };
	struct sigaction action = { .sa_handler = stop };
	const char *path = NULL;
	bool catalog = false, messages = false;
	const struct base_option known[] = {
		{ "ring", &path, NULL },
		{ "stdout", NULL, &options.to_stdout },
		{ "catalog", NULL, &catalog },
		{ "messages", NULL, &messages },
		{ }
	};
	int code;

	base_files_raise();
	code = base_options_read(argc, argv, known, usage);
	if (code >= 0)
		return code;
	if (catalog || messages) {
		(catalog ? event_catalog_write : event_messages_write)(stdout);
		return 0;
	}
	if (path) {
		options.path = path;
	} else if (cmlogd_spool_start(RUN_DIR, STATE_DIR)) {
		fprintf(stderr, "cmlogd: cannot start a thread\n");
		return 1;
	}
	sigaction(SIGTERM, &action, NULL);
	sigaction(SIGINT, &action, NULL);
	openlog(IDENTIFIER, 0, LOG_DAEMON);
	while (!stopping)
		if (follow(&options))
			return 1;
	cmlogd_spool_stop();
	return 0;
}
