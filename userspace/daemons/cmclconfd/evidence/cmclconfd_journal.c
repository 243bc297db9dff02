// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads this node's journal: events by their MESSAGE_ID, all lines of the daemons, or of units. */
#include "cmclconfd_events.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <syslog.h>
#include <systemd/sd-journal.h>
#include <log/event.h>

#define LIMIT_DEFAULT	2000
#define LIMIT_MAX	10000
/* A journal on a slow disk: what was read until then is the answer. */
#define READ_NS_MAX	(8 * BASE_NS_PER_S)
#define US_PER_S	1000000.0
#define FIELD_BYTES_MAX	4096

static const char *const programs[] = {
	"cmcld", "cmsrvassistd", "cmclconfd", "cmlvmd", "cmtaped", "cmlogd", "cmomd", "cmsnmpd",
	"qs", "tocsin",
};

struct reading {
	sd_journal *journal;
	json_t *events;
	u64 since_us;
	u64 until_us;
	unsigned int limit;
	const json_t *units;		/* their lines instead of the daemons' */
	bool lines;			/* those for people, too */
	bool cut;			/* there is more */
};

bool clconfd_events_all_lines(const json_t *args)
{
	return json_is_true(json_object_get(args, "lines"));
}

static int match(sd_journal *journal, const char *field, const char *value)
{
	char text[300];

	base_str_print(text, sizeof(text), "%s=%s", field, value);
	return sd_journal_add_match(journal, text, 0);
}

/* Adds an alternative: the events of other kinds than a package's, or those with @field. */
static int match_kinds(sd_journal *journal, const char *field, const char *package)
{
	const struct event_kind *kind = NULL;
	int err = match(journal, "_UID", "0");

	while (err >= 0 && (kind = event_kind_next(kind)))
		if (kind->what && !strncmp(kind->keys, "package", strlen("package")) == !!field)
			err = match(journal, "MESSAGE_ID", kind->id);
	if (err >= 0 && field)
		err = match(journal, field, package);
	return err < 0 ? err : sd_journal_add_disjunction(journal);
}

static int match_package(sd_journal *journal, const char *package)
{
	return match_kinds(journal, NULL, NULL) ?:
	       match_kinds(journal, "TOCSIN_PACKAGE", package) ?:
	       match_kinds(journal, "TOCSIN_PRIMARY", package);
}

/* Anybody may write to the journal; these fields with _ are journald's own word. */
static int match_daemons(struct reading *reading, const json_t *args)
{
	const json_t *level = json_object_get(args, "level");
	const struct event_kind *kind;
	int err = match(reading->journal, "_UID", "0");
	char number[2] = "0";

	if (!reading->lines) {
		for (kind = NULL; err >= 0 && (kind = event_kind_next(kind)); )
			if (kind->what)
				err = match(reading->journal, "MESSAGE_ID", kind->id);
		return err;
	}
	for (size_t i = 0; err >= 0 && i < sizeof(programs) / sizeof(programs[0]); i++)
		err = match(reading->journal, "SYSLOG_IDENTIFIER", programs[i]);
	for (int i = 0; err >= 0 && json_is_integer(level) && i <= LOG_DEBUG &&
	     i <= json_integer_value(level); i++) {
		number[0] = (char)('0' + i);
		err = match(reading->journal, "PRIORITY", number);
	}
	return err;
}

/* Their own lines, and what systemd says of a failure, such as an unknown user. */
static int match_units(struct reading *reading)
{
	sd_journal *journal = reading->journal;
	const json_t *value;
	const char *unit;
	char number[2] = "0";
	int err = match(journal, "_UID", "0");

	for (; err >= 0 && number[0] <= '0' + LOG_NOTICE; number[0]++)
		err = match(journal, "PRIORITY", number);
	json_object_foreach((json_t *)reading->units, unit, value)
		err = err < 0 ? err : match(journal, "UNIT", unit);
	err = err < 0 ? err : sd_journal_add_disjunction(journal);
	json_object_foreach((json_t *)reading->units, unit, value)
		err = err < 0 ? err : match(journal, "_SYSTEMD_UNIT", unit);
	return err;
}

static void take_key(json_t *fields, const char *name, size_t length, json_t *value)
{
	char key[64];
	size_t i;

	for (i = 0; i < length && i < sizeof(key) - 1; i++)
		key[i] = (char)tolower((unsigned char)name[i]);
	key[i] = '\0';
	utf8_object_set_new(fields, key, value);
}

static void take_field(json_t *event, json_t *fields, const char *data, size_t size)
{
	static const struct {
		const char *field;
		const char *name;
		bool number;
	} known[] = {
		{ "MESSAGE", "text", false }, { "PRIORITY", "priority", true },
		{ "SYSLOG_IDENTIFIER", "program", false }, { "_BOOT_ID", "boot", false },
		{ "TOCSIN_WHAT", "what", false }, { "TOCSIN_NODE", "node", false },
		{ "TOCSIN_T_NS", "t_ns", true },
	};
	const char ours[] = "TOCSIN_";
	const char *equals = memchr(data, '=', size);
	size_t name = equals ? (size_t)(equals - data) : size, length = size - name - 1;
	char number[24];

	if (!equals)
		return;
	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		if (strlen(known[i].field) != name || memcmp(known[i].field, data, name))
			continue;
		if (known[i].number) {
			base_str_print(number, sizeof(number), "%.*s", (int)length, equals + 1);
			utf8_object_set_new(event, known[i].name,
					    json_integer(strtoll(number, NULL, 10)));
		} else {
			utf8_object_set_new(event, known[i].name, utf8_stringn(equals + 1, length));
		}
		return;
	}
	if (name > strlen(ours) && !memcmp(data, ours, strlen(ours)))
		take_key(fields, data + strlen(ours), name - strlen(ours),
			 utf8_stringn(equals + 1, length));
}

/* When it was written, not when journald took it. */
static u64 written_us(const json_t *fields, u64 taken_us)
{
	const char *text = json_string_value(json_object_get(fields, "realtime_ns"));
	u64 ns = text ? strtoull(text, NULL, 10) : 0;

	return ns ? ns / 1000 : taken_us;
}

static json_t *entry_json(sd_journal *journal, u64 taken_us)
{
	json_t *event = json_object(), *fields = json_object();
	const void *data;
	size_t size;

	SD_JOURNAL_FOREACH_DATA(journal, data, size)
		take_field(event, fields, data, size);
	json_object_set_new(event, "time_us",
			    json_integer((json_int_t)written_us(fields, taken_us)));
	json_object_del(fields, "realtime_ns");
	json_object_del(fields, "clock_ns");
	json_object_del(fields, "thread");
	json_object_set_new(event, "fields", fields);
	return event;
}

static json_t *field_json(sd_journal *journal, const char *name)
{
	size_t size, skipped = strlen(name) + 1;
	const void *data;

	if (sd_journal_get_data(journal, name, &data, &size) < 0 || size < skipped)
		return NULL;
	size -= skipped;
	return utf8_stringn((const char *)data + skipped,
			    size < FIELD_BYTES_MAX ? size : FIELD_BYTES_MAX);
}

/* An application may give its entries any field, so none but these is taken. */
static json_t *unit_entry_json(sd_journal *journal, u64 taken_us)
{
	return utf8_pack("{s:I,s:o,s:o}", "time_us", (json_int_t)taken_us,
			 "program", field_json(journal, "SYSLOG_IDENTIFIER") ?: utf8_string("unit"),
			 "text", field_json(journal, "MESSAGE") ?: utf8_string(""));
}

/* Each is one step further: back in time, or on from a cursor. */
static int read_entries(struct reading *reading, int (*step)(sd_journal *journal))
{
	u64 end_ns = base_clock_ns() + READ_NS_MAX;
	uint64_t taken_us;
	int err;

	while ((err = step(reading->journal)) > 0) {
		err = sd_journal_get_realtime_usec(reading->journal, &taken_us);
		if (err < 0)
			break;
		if (taken_us < reading->since_us)
			return 0;
		if (taken_us > reading->until_us)
			continue;
		if (json_array_size(reading->events) == reading->limit ||
		    base_clock_ns() > end_ns) {
			reading->cut = true;
			return 0;
		}
		json_array_append_new(reading->events, reading->units ?
				      unit_entry_json(reading->journal, taken_us) :
				      entry_json(reading->journal, taken_us));
	}
	return err;
}

static json_t *reversed(json_t *list)
{
	json_t *other = json_array();

	for (size_t i = json_array_size(list); i > 0; i--)
		json_array_append(other, json_array_get(list, i - 1));
	json_decref(list);
	return other;
}

/* The newest ones that fit; what is new since a cursor from its oldest on. */
static int read_matches(struct reading *reading, const char *after)
{
	int err;

	if (after && *after) {
		err = sd_journal_seek_cursor(reading->journal, after);
		if (err >= 0)
			err = sd_journal_next(reading->journal);
		/* It stands on the entry of the cursor, or behind it if that is gone. */
		if (err > 0 && sd_journal_test_cursor(reading->journal, after) <= 0)
			sd_journal_previous(reading->journal);
		return err < 0 ? err : read_entries(reading, sd_journal_next);
	}
	err = reading->until_us == UINT64_MAX ? sd_journal_seek_tail(reading->journal) :
	      sd_journal_seek_realtime_usec(reading->journal, reading->until_us + 1);
	if (err >= 0)
		err = read_entries(reading, sd_journal_previous);
	reading->events = reversed(reading->events);
	return err;
}

/* Of the newest line of all, so that the next question goes on from there. */
static json_t *newest_cursor(struct reading *reading, const char *after)
{
	json_t *answer = utf8_string(after ? after : "");
	char *cursor;

	if (!reading->cut || !after || !*after) {
		if (sd_journal_seek_tail(reading->journal) < 0 ||
		    sd_journal_previous(reading->journal) <= 0)
			return answer;
	}
	if (sd_journal_get_cursor(reading->journal, &cursor) < 0)
		return answer;
	json_decref(answer);
	answer = utf8_string(cursor);
	free(cursor);
	return answer;
}

static u64 time_us(const json_t *args, const char *name, u64 otherwise)
{
	const json_t *value = json_object_get(args, name);
	double seconds = json_number_value(value);

	if (!json_is_number(value) || seconds < 0 || seconds > 1e11)
		return otherwise;
	return (u64)(seconds * US_PER_S);
}

int clconfd_journal_units_read(const char *directory, const json_t *units, const json_t *args,
			       json_t **answer)
{
	const char *after = json_string_value(json_object_get(args, "after"));
	const char *about = json_string_value(json_object_get(args, "about"));
	json_int_t limit = json_integer_value(json_object_get(args, "limit"));
	struct reading reading = {
		.since_us = time_us(args, "since", 0),
		.until_us = time_us(args, "until", UINT64_MAX),
		.limit = limit > 0 && limit <= LIMIT_MAX ? (unsigned int)limit : LIMIT_DEFAULT,
		.units = units,
		.lines = clconfd_events_all_lines(args),
	};
	int err = directory ? sd_journal_open_directory(&reading.journal, directory, 0) :
		  sd_journal_open(&reading.journal, SD_JOURNAL_LOCAL_ONLY | SD_JOURNAL_SYSTEM);

	if (err < 0)
		return err;
	reading.events = json_array();
	sd_journal_set_data_threshold(reading.journal, FIELD_BYTES_MAX);
	if (units)
		err = match_units(&reading);
	else if (about && !reading.lines)
		err = match_package(reading.journal, about);
	else
		err = match_daemons(&reading, args);
	if (err >= 0)
		err = read_matches(&reading, after);
	if (err >= 0)
		*answer = utf8_pack("{s:O,s:b,s:o}", "events", reading.events, "cut", reading.cut,
				    "cursor", newest_cursor(&reading, after));
	json_decref(reading.events);
	sd_journal_close(reading.journal);
	return err < 0 ? err : 0;
}

int clconfd_journal_read(const char *directory, const json_t *args, json_t **answer)
{
	return clconfd_journal_units_read(directory, NULL, args, answer);
}
