// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_objects.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <base/base_utf8.h>

#define COLUMNS_MAX	64

const char *objects_fields(const char *class)
{
	static const char *const table[][2] = {
		{ "cluster", "name,status,coordinator,epoch,generation" },
		{ "node", "name,status,state" },
		{ "package", "name,status,state,node,auto_run" },
		{ "service", "package,name,status,node,restarts" },
		{ "interface", "node,name,address,status,heartbeat" },
		{ "subnet", "name,status,heartbeat,ip_monitor" },
		{ "path", "node,peer,path,state,rtt_ns,lost" },
		{ "volume_group", "node,name,active,holder,for,reservation,missing" },
		{ "disk", "node,device,volume_group,holder,for" },
		{ "tape_drive", "node,name,type,device,holder,for" },
		{ "quorum_server", "name,status,state,address" },
		{ "configuration", "node,generation,cluster,version,cmcld,kernel" },
		{ "version", "node,version,installed_version" },
		{ "drill", "package,result,time_us,changed" },
		{ "problem", "severity,id,text" },
		{ "event", "time_us,node,what,text" },
	};

	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]); i++)
		if (!strcmp(table[i][0], class))
			return table[i][1];
	return NULL;
}

/* For free(). Texts of others do not move the terminal's cursor. */
static char *text_of(const json_t *value)
{
	char *text;

	if (!value || json_is_null(value))
		return strdup("-");
	text = json_is_string(value) ? strdup(json_string_value(value)) :
	       json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY);
	for (char *at = text; at && *at; at++)
		if (iscntrl((unsigned char)*at))
			*at = ' ';
	return text ? base_utf8_plain(text) : NULL;
}

/* As people read it: times of the clock on the wall. */
static char *shown_of(const char *name, const json_t *value)
{
	json_int_t us = json_integer_value(value);
	time_t seconds = us / 1000000;
	char text[40], *shown;
	struct tm local;

	if (strcmp(name, "time_us") || !json_is_integer(value) || !localtime_r(&seconds, &local))
		return text_of(value);
	strftime(text, sizeof(text), "%Y-%m-%d %H:%M:%S", &local);
	return asprintf(&shown, "%s.%03d", text, (int)(us / 1000 % 1000)) < 0 ? NULL : shown;
}

/* Characters, not bytes. */
static int width_of(const char *text)
{
	return (int)u8_mbsnlen((const uint8_t *)text, strlen(text));
}

static void cell(FILE *out, const char *text, int width, bool last)
{
	fputs(text, out);
	if (last)
		fputc('\n', out);
	else
		fprintf(out, "%*s", width - width_of(text) + 2, "");
}

static void widths_take(const json_t *items, const json_t *head, int width[COLUMNS_MAX])
{
	const json_t *item, *value;
	const char *name;
	size_t i;

	json_array_foreach(items, i, item) {
		int column = 0;

		json_object_foreach((json_t *)head, name, value) {
			char *text = shown_of(name, json_object_get(item, name));
			int length = text ? width_of(text) : 0;

			free(text);
			if (column == COLUMNS_MAX)
				break;
			if (length > width[column])
				width[column] = length;
			column++;
		}
	}
}

static void row(FILE *out, const json_t *item, const json_t *head, const int *width)
{
	size_t column = 0, last = json_object_size(head) - 1;
	const json_t *value;
	const char *name;

	if (last >= COLUMNS_MAX)
		last = COLUMNS_MAX - 1;
	json_object_foreach((json_t *)head, name, value) {
		char *text = item ? shown_of(name, json_object_get(item, name)) : strdup(name);

		for (char *at = text; !item && at && *at; at++)
			*at = (char)toupper((unsigned char)*at);
		cell(out, text ? text : "", width[column], column == last);
		free(text);
		if (column++ == last)
			break;
	}
}

void objects_table(FILE *out, const json_t *items)
{
	const json_t *head = json_array_get(items, 0), *item, *value;
	int width[COLUMNS_MAX] = { 0 }, column = 0;
	const char *name;
	size_t i;

	if (!head)
		return;
	json_object_foreach((json_t *)head, name, value)
		if (column < COLUMNS_MAX)
			width[column++] = width_of(name);
	widths_take(items, head, width);
	row(out, NULL, head, width);
	json_array_foreach(items, i, item)
		row(out, item, head, width);
}

/* "name=httpd status=up", or the value itself. */
static void entry_print(FILE *out, const json_t *entry)
{
	const json_t *value;
	const char *name, *space = "";
	char *text;

	if (!json_is_object(entry)) {
		text = text_of(entry);
		fputs(text ? text : "", out);
		free(text);
		return;
	}
	json_object_foreach((json_t *)entry, name, value) {
		text = shown_of(name, value);
		fprintf(out, "%s%s=%s", space, name, text ? text : "");
		space = " ";
		free(text);
	}
}

void objects_sheet(FILE *out, const json_t *object)
{
	const json_t *value, *entry;
	const char *name;
	int width = 0;
	size_t i;

	json_object_foreach((json_t *)object, name, value)
		width = width_of(name) > width ? width_of(name) : width;
	json_object_foreach((json_t *)object, name, value) {
		fprintf(out, "%-*s  ", width, name);
		if (!json_is_array(value) || !json_array_size(value)) {
			entry_print(out, json_is_array(value) ? NULL : value);
			fputc('\n', out);
		}
		json_array_foreach(value, i, entry) {
			fprintf(out, "%*s", i ? width + 2 : 0, "");
			entry_print(out, entry);
			fputc('\n', out);
		}
	}
}

void objects_lines(FILE *out, const char *class, const json_t *items)
{
	const json_t *item, *value;
	const char *name;
	size_t i;

	json_array_foreach(items, i, item) {
		json_t *own = json_object_get(item, "name");
		char *of = text_of(own ? own : json_object_get(item, "node"));

		json_object_foreach((json_t *)item, name, value) {
			char *text = text_of(value);

			fprintf(out, "%s:%s|%s=%s\n", class, of ? of : "", name, text ? text : "");
			free(text);
		}
		free(of);
	}
}
