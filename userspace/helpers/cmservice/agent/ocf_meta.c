// SPDX-License-Identifier: GPL-2.0-or-later
/* A scanner for tags and attributes. Agents print their XML by hand, so it accepts anything. */
#include "ocf.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define SPACE " \t\r\n"

/* Return: what follows the next "<" outside of comments and CDATA, or NULL. */
static const char *tag_next(const char *at)
{
	while (at && (at = strchr(at, '<'))) {
		if (!strncmp(at, "<!--", 4))
			at = strstr(at, "-->");
		else if (!strncmp(at, "<![CDATA[", 9))
			at = strstr(at, "]]>");
		else
			return at + 1;
	}
	return NULL;
}

static bool is_name(const char *at, const char *name)
{
	return !strncmp(at, name, strlen(name)) && strchr(SPACE "=/>", at[strlen(name)]);
}

/* @out is empty if the tag has no such attribute. */
static void attribute_get(const char *tag, const char *name, char *out, size_t size)
{
	const char *at = tag + strcspn(tag, SPACE "<>");

	*out = 0;
	for (;;) {
		const char *key = at + strspn(at, SPACE);
		const char *quote = key + strcspn(key, "\"'<>");

		at = *quote == '"' || *quote == '\'' ? strchr(quote + 1, *quote) : NULL;
		if (!at)
			return;
		if (is_name(key, name))
			snprintf(out, size, "%.*s", (int)(at - quote - 1), quote + 1);
		at++;
	}
}

bool ocf_parameter_next(const char **xml, struct ocf_parameter *parameter)
{
	const char *tag = tag_next(*xml);
	char value[2];

	while (tag && !is_name(tag, "parameter"))
		tag = tag_next(tag);
	if (!tag)
		return false;
	*xml = tag;
	attribute_get(tag, "name", parameter->name, sizeof(parameter->name));
	attribute_get(tag, "required", value, sizeof(value));
	parameter->required = value[0] == '1';
	attribute_get(tag, "unique", value, sizeof(value));
	parameter->unique = value[0] == '1';
	attribute_get(tag, "unique-group", value, sizeof(value));
	parameter->grouped = value[0];
	parameter->has_default = false;
	while ((tag = tag_next(tag)) && !is_name(tag, "parameter")) {
		if (!is_name(tag, "content"))
			continue;
		attribute_get(tag, "default", value, sizeof(value));
		parameter->has_default = value[0];
	}
	return true;
}

/* Return: the character or entity at @at, which is moved behind it. */
static char character_take(const char **at)
{
	static const char *const entities[] = { "&lt;", "&gt;", "&amp;", "&quot;", "&apos;" };

	for (size_t i = 0; i < sizeof(entities) / sizeof(entities[0]); i++) {
		if (!strncmp(*at, entities[i], strlen(entities[i]))) {
			*at += strlen(entities[i]);
			return "<>&\"'"[i];
		}
	}
	return *(*at)++;
}

/* Copies up to the text @until, with single blanks. @out may be @at. */
static void text_copy(const char *at, const char *until, char *out, size_t size)
{
	const char *end = strstr(at, until) ?: at + strlen(at);
	size_t used = 0;

	while (at < end && used + 1 < size) {
		char c = character_take(&at);

		if ((unsigned char)c > ' ' && c != 0x7f)
			out[used++] = c;
		else if (used && out[used - 1] != ' ')
			out[used++] = ' ';
	}
	out[used - (used && out[used - 1] == ' ')] = 0;
}

static void element_get(const char *tag, char *out, size_t size)
{
	const char *at = strchr(tag, '>');

	if (!at || at[-1] == '/')
		return;
	at += 1 + strspn(at + 1, SPACE);
	if (!strncmp(at, "<![CDATA[", 9))
		text_copy(at + 9, "]]>", out, size);
	else
		text_copy(at, "</", out, size);
}

void ocf_description_read(const char *xml, struct ocf_description *out)
{
	memset(out, 0, sizeof(*out));
	while ((xml = tag_next(xml)) && !is_name(xml, "parameter") && !is_name(xml, "/parameter")) {
		if (is_name(xml, "shortdesc") && !*out->summary) {
			element_get(xml, out->summary, sizeof(out->summary));
		} else if (is_name(xml, "longdesc") && !*out->text) {
			element_get(xml, out->text, sizeof(out->text));
		} else if (is_name(xml, "content")) {
			attribute_get(xml, "type", out->type, sizeof(out->type));
			attribute_get(xml, "default", out->preset, sizeof(out->preset));
			text_copy(out->type, "</", out->type, sizeof(out->type));
			text_copy(out->preset, "</", out->preset, sizeof(out->preset));
		}
	}
}

/* A number with one of Pacemaker's units, or seconds. Return: 0 if it is malformed. */
static unsigned int time_ms(const char *text)
{
	static const struct {
		const char *name;
		unsigned int ms;
	} units[] = {
		{ "", 1000 }, { "s", 1000 }, { "sec", 1000 }, { "ms", 1 }, { "msec", 1 },
		{ "m", 60000 }, { "min", 60000 }, { "h", 3600000 }, { "hr", 3600000 },
	};
	unsigned long number = strtoul(text, NULL, 10);
	const char *unit = text + strspn(text, "0123456789");

	for (size_t i = 0; unit > text && i < sizeof(units) / sizeof(units[0]); i++)
		if (!strcasecmp(unit + strspn(unit, SPACE), units[i].name))
			return number > OCF_TIMEOUT_MAX_MS / units[i].ms ? OCF_TIMEOUT_MAX_MS :
			       (unsigned int)number * units[i].ms;
	return 0;
}

unsigned int ocf_action_timeout_ms(const char *xml, const char *action, unsigned int depth)
{
	unsigned int longest = 0;
	char value[32];

	while ((xml = tag_next(xml))) {
		if (!is_name(xml, "action"))
			continue;
		attribute_get(xml, "name", value, sizeof(value));
		if (strcmp(value, action))
			continue;
		attribute_get(xml, "depth", value, sizeof(value));
		if (strtoul(value, NULL, 10) > depth)
			continue;
		attribute_get(xml, "timeout", value, sizeof(value));
		if (time_ms(value) > longest)
			longest = time_ms(value);
	}
	return longest;
}
