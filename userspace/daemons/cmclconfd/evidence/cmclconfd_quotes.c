// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_quotes.h"

#include <assist/assist.h>
#include <log/event_redact.h>
#include <log/spool.h>
#include <status/redact.h>

#include <inttypes.h>
#include <libgen.h>
#include <stdlib.h>

#define ID_MAX	80

static const char *id_of(u64 t_ns, const char *what, char id[ID_MAX])
{
	base_str_print(id, ID_MAX, "%" PRIu64 " %s", t_ns, what);
	return id;
}

/* @wanted: the events that still lack their quotation, by id_of() */
static void spool_search(const char *directory, json_t *wanted)
{
	char *text = json_object_size(wanted) ? spool_read(directory, SPOOL_QUOTES) : NULL;
	char *rest = text, *line, id[ID_MAX];
	struct event_line whole;

	while ((line = strsep(&rest, "\n"))) {
		const char *key, *value;
		json_t *event;

		if (event_line_parse(&whole, line, strlen(line)))
			continue;
		event = json_object_get(wanted, id_of(whole.t_ns, whole.what, id));
		key = redact_event_key(event);
		value = key ? event_line_value(&whole, key) : NULL;
		if (!value)
			continue;
		redact_event_requote(event, key, value);
		json_object_del(wanted, id);
	}
	free(text);
}

/* A disk that hangs is read only if the copy in memory is not enough. */
void clconfd_quotes_restore(const struct clconfd *daemon, json_t *events)
{
	json_auto_t *wanted = json_object();
	char disk[BASE_PATH_MAX], id[ID_MAX];
	json_t *event;
	size_t at;

	json_array_foreach(events, at, event)
		if (redact_event_key(event) && strstr(base_json_text(event, "text"), EVENT_HIDDEN))
			utf8_object_set(wanted, id_of((u64)base_json_int(event, "t_ns"),
						      base_json_text(event, "what"), id), event);
	base_str_print(disk, sizeof(disk), "%s", daemon->options.disk);
	spool_search(daemon->options.run, wanted);
	spool_search(ASSIST_LOG_DIR, wanted);
	spool_search(dirname(disk), wanted);
}
