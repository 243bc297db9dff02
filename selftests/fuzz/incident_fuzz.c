// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/incident/*.c lib/log/event_line.c lib/base/base_[ts]e*.c lib/base/*json*.c
// libs: -ljansson
/* Any text as a spool, or as the stored record of incidents. */
#include <stdlib.h>

#include <incident/incident_archive.h>
#include <pkg/pkg_cause.h>

#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

/* The real one would bring the whole package manager along. */
const char *pkg_reason_id(enum pkg_reason reason)
{
	return "unknown";
}

static void tell(json_t *record)
{
	json_auto_t *list = incident_list(record, &(struct incident_query){ .now_us = 1 });
	json_auto_t *found = incident_case(record, &(struct incident_query){ .package = "p" });

	must(list && found);
	incident_trim(record);
}

/* No input is long enough to fill a record. */
static void archive(json_t *record, size_t room)
{
	struct position horizon = { json_array_size(json_object_get(record, "views")), 0 };

	if (position_is_before(incident_horizon(record), horizon))
		incident_archive_advance(record, horizon, room);
	tell(record);
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	char *text = strndup((const char *)data, size);
	json_auto_t *record = json_loads(text, 0, NULL) ?: json_object();
	json_auto_t *other = json_object(), *views = NULL;

	incident_spool_note(record, text);
	views = incident_export(record, 0);
	incident_merge(other, views, 5);
	incident_merge_archive(other, json_object_get(record, "archive"), 5);
	tell(record);
	tell(other);
	archive(record, size % 8);
	free(text);
	return 0;
}
