// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_redact.h>
#include <conf/keyword/conf_store.h>

#define PATH_BYTES	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._+-"

static bool is_command(const struct conf_keyword *keyword)
{
	return keyword->kind == CONF_KIND_COMMAND || keyword->tag == CONF_TAG_PROBE;
}

size_t conf_redact_value(const struct conf_keyword *keyword, const char *text, size_t length)
{
	size_t shown = 0;

	if (!(keyword->flags & CONF_SECRET))
		return length;
	if (conf_keyword_is_parameter(keyword)) {
		while (shown < length && text[shown] != '=')
			shown++;
		return shown < length ? shown + 1 : 0;
	}
	if (is_command(keyword) && length && *text == '/')
		while (shown < length && text[shown] && strchr(PATH_BYTES, text[shown]))
			shown++;
	return shown;
}

/* ---- lines of the history: "WHERE: KEYWORD: new VALUE", "WHERE: KEYWORD: OLD -> NEW" ---- */

/* Return: what follows @word at @text, or NULL if it is not there. */
static const char *after(const char *text, const char *word)
{
	return strncmp(text, word, strlen(word)) ? NULL : text + strlen(word);
}

/* Return: the end of what may be shown of one value. */
static const char *value_cut(const struct conf_keyword *keyword, const char *value)
{
	const char *end = value + conf_redact_value(keyword, value, strlen(value));

	return after(end, CONF_HIDDEN_TEXT) ?: end;
}

/* The same for all that follows the keyword. */
static const char *values_cut(const struct conf_keyword *keyword, const char *rest)
{
	const char *only = after(rest, CONF_LINE_NEW) ?: after(rest, CONF_LINE_REMOVED) ?:
			   after(rest, CONF_LINE_MOVED);
	const char *end = value_cut(keyword, only ?: rest), *new = after(end, CONF_LINE_ARROW);

	return only || !new || end == rest ? end : value_cut(keyword, new);
}

/* A name that is no keyword is that of a module's attribute. */
static const struct conf_keyword *keyword_of(const char *name, size_t length)
{
	return conf_keyword_find(CONF_FILE_PACKAGE, name, length) ?:
	       conf_keyword_find(CONF_FILE_CLUSTER, name, length) ?:
	       conf_keyword_find(CONF_FILE_TAPES, name, length) ?:
	       conf_keyword_by_tag(CONF_TAG_ATTRIBUTE);
}

size_t conf_redact_change(const char *line)
{
	const char *name = line, *rest;

	if (after(line, CONF_LINE_CLUSTER))
		return strlen(line);
	/* The keyword is the first part before a colon that has no blank. */
	for (const char *at = line; *at; at++) {
		rest = after(at, ": ");
		if (!rest)
			continue;
		if (name + strcspn(name, " ") < at) {
			name = rest;
			continue;
		}
		return (size_t)(values_cut(keyword_of(name, (size_t)(at - name)), rest) - line);
	}
	return strlen(line);
}
