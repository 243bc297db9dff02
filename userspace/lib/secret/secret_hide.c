// SPDX-License-Identifier: GPL-2.0-or-later
/* Finding secrets in a text, also where a shell, a URL or an earlier release has altered them. */
#include "secret_private.h"

#include <base/base.h>

#include <stdlib.h>

/* The beginning of a secret counts at the end of a line that is long enough to have been cut. */
#define CUT_LINE_MIN	72
#define CUT_PART_MIN	4

/* @hidden: a flag for each byte of @text, allocated at the first secret */
struct marks {
	const char *text, *end;
	bool *hidden;
	bool failed;
};

static void mark(void *arg, const char *text, size_t length, bool known)
{
	struct marks *marks = arg;

	if (!marks->hidden)
		marks->hidden = calloc((size_t)(marks->end - marks->text), sizeof(bool));
	if (marks->hidden)
		memset(marks->hidden + (text - marks->text), true, length);
	else
		marks->failed = true;
}

/* ---- known secrets ---- */

static bool begins(const char *at, const char *end, const char *prefix)
{
	return (size_t)(end - at) >= strlen(prefix) && !memcmp(at, prefix, strlen(prefix));
}

static bool is_percent_code(const char *at, const char *end, char c)
{
	char code[3] = "";
	u8 byte;

	if (end - at < 3 || *at != '%')
		return false;
	memcpy(code, at + 1, 2);
	return !base_hex_read(code, &byte, 1) && byte == (u8)c;
}

/* Return: how many bytes at @at stand for the byte @c of a secret; 0: none do. */
static size_t byte_match(const char *at, const char *end, char c)
{
	if (secret_is_alnum(c))
		return *at == c;
	if (c == '\'' && (begins(at, end, "'\\''") || begins(at, end, "'?''")))
		return strlen("'\\''");
	if (is_percent_code(at, end, c))
		return strlen("%40");
	if (*at == c)
		return 1;
	if ((*at == '\\' || *at == '?') && end - at > 1 && at[1] == c)
		return strlen("\\$");
	/* See assist_field_clean(), which up to release 0.5 also replaced all bytes above 127. */
	return c == '"' ? *at == '\'' : *at == '?' && (c == '\\' || (u8)c < ' ' || (u8)c > '~');
}

/* @at: where a secret breaks off. An event's line ends with a quote, a subject with dots. */
static bool is_cut(const struct marks *marks, const char *at)
{
	const char *stop = at;

	while (stop < marks->end && stop - at < 3 && (*stop == '"' || *stop == '.'))
		stop++;
	return (stop == marks->end || *stop == '\n') && at - marks->text >= CUT_LINE_MIN &&
	       !memchr(at - CUT_LINE_MIN, '\n', CUT_LINE_MIN);
}

/* The value of a short option follows it without a blank, as in -pVALUE. */
static bool begins_word(const struct marks *marks, const char *at)
{
	return at == marks->text || !secret_is_alnum(at[-1]) || !secret_is_alnum(*at) ||
	       (at - marks->text > 2 && at[-2] == '-' && !secret_is_alnum(at[-3]));
}

/* Return: how many bytes at @begin are @secret; 0: it is not there. */
static size_t secret_match(const struct marks *marks, const char *begin,
			   const struct secret *secret)
{
	const char *at = begin;
	size_t done = 0, step;

	if (secret->word && !begins_word(marks, begin))
		return 0;
	for (; done < secret->length && at < marks->end; done++, at += step) {
		step = byte_match(at, marks->end, secret->text[done]);
		if (!step)
			break;
	}
	if (done < secret->length)
		return done >= CUT_PART_MIN && is_cut(marks, at) ? (size_t)(at - begin) : 0;
	if (secret->word && at < marks->end && secret_is_alnum(*at) && secret_is_alnum(at[-1]))
		return 0;
	return (size_t)(at - begin);
}

static void known_mark(const struct secrets *secrets, struct marks *marks)
{
	for (const char *at = marks->text; at < marks->end; at++) {
		for (const struct secret *secret = secrets->list[secret_list_of(*at)]; secret;
		     secret = secret->next) {
			size_t length = secret_match(marks, at, secret);

			if (length)
				mark(marks, at, length, true);
		}
	}
}

/* ---- texts ---- */

static struct marks marks_find(const struct secrets *secrets, const char *text, size_t length)
{
	struct marks marks = { text, text + length, .failed = secrets->failed };

	known_mark(secrets, &marks);
	conf_secret_in_text(text, length, mark, &marks);
	return marks;
}

/* @out: NULL only counts. Return: the length. */
static size_t marks_write(const struct marks *marks, char *out)
{
	size_t used = 0;

	for (size_t i = 0; marks->text + i < marks->end; i++) {
		if (!marks->hidden || !marks->hidden[i]) {
			if (out)
				out[used] = marks->text[i] ?: '?';
			used++;
		} else if (!i || !marks->hidden[i - 1]) {
			if (out)
				memcpy(out + used, CONF_HIDDEN_TEXT, sizeof(CONF_HIDDEN_TEXT));
			used += strlen(CONF_HIDDEN_TEXT);
		}
	}
	return used;
}

/* Frees the flags of @marks. */
static char *marks_apply(struct marks *marks)
{
	char *shown = marks->failed ? NULL : calloc(marks_write(marks, NULL) + 1, 1);

	if (shown)
		marks_write(marks, shown);
	free(marks->hidden);
	return shown;
}

char *secrets_hide(const struct secrets *secrets, const char *text, size_t length)
{
	struct marks marks = marks_find(secrets, text, length);

	return marks_apply(&marks);
}

void secrets_hide_into(const struct secrets *secrets, const char *text, char *out, size_t size)
{
	char *shown = secrets_hide(secrets, text, strlen(text));

	base_str_print(out, size, "%s", shown ?: CONF_HIDDEN_TEXT);
	free(shown);
}

/* ---- JSON ---- */

static json_t *string_hide(const struct secrets *secrets, json_t *string)
{
	struct marks marks = marks_find(secrets, json_string_value(string),
					json_string_length(string));
	char *shown;

	if (!marks.hidden && !marks.failed)
		return json_incref(string);
	shown = marks_apply(&marks);
	string = json_string(shown);
	free(shown);
	return string;
}

/*
 * One member of @value has become @shown, which is taken over.
 * @own: @value, or its copy since an earlier member has changed; taken over
 * Return: the new @own; NULL without memory.
 */
static json_t *member_put(json_t *own, json_t *value, const char *key, size_t at, json_t *shown)
{
	if (shown == (key ? json_object_get(value, key) : json_array_get(value, at))) {
		json_decref(shown);
		return own;
	}
	if (own == value) {
		own = json_copy(value);
		json_decref(value);
	}
	if (!(key ? json_object_set_new(own, key, shown) : json_array_set_new(own, at, shown)))
		return own;
	json_decref(own);
	return NULL;
}

/* A program may print a single word. */
static bool is_free_text(const char *name, const char *text)
{
	static const char *const names[] = { "text", "why", "error", "detail", "degraded" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (!strcmp(name, names[i]))
			return true;
	return strchr(text, ' ') || strstr(text, "://");
}

static json_t *value_hide(const struct secrets *secrets, const char *name, json_t *value)
{
	const char *text = json_string_value(value), *key;
	json_t *own, *member;
	size_t at;

	if (text && is_free_text(name, text))
		return string_hide(secrets, value);
	own = json_incref(value);
	json_array_foreach(value, at, member)
		if (own)
			own = member_put(own, value, NULL, at, value_hide(secrets, name, member));
	json_object_foreach(value, key, member)
		if (own)
			own = member_put(own, value, key, 0, value_hide(secrets, key, member));
	return own;
}

json_t *secrets_hide_json(const struct secrets *secrets, json_t *value)
{
	return value_hide(secrets, "", value);
}
