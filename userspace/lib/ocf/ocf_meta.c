// SPDX-License-Identifier: GPL-2.0-or-later
/* A scanner for tags and attributes. Agents print their XML by hand, so it accepts anything. */
#include <tocsin/ocf.h>

#include <stdio.h>
#include <string.h>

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
	parameter->has_default = false;
	while ((tag = tag_next(tag)) && !is_name(tag, "parameter")) {
		if (!is_name(tag, "content"))
			continue;
		attribute_get(tag, "default", value, sizeof(value));
		parameter->has_default = value[0];
	}
	return true;
}
