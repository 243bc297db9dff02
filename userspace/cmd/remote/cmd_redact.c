// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_redact.h"

#include <ctype.h>
#include <stdlib.h>
#include <conf/conf_print.h>

#define SECRET_MIN	4
#define BLANKS		" \t\r\n"
/* Longer than any name of a variable, and any login in a URL. */
#define REACH		256
/* A path as short as /status or /tocsin is no secret, and is part of other paths. */
#define URL_PATH_PLAIN	12

void redact_add(struct redact *redact, const char *text, size_t length)
{
	char **more;

	if (length < SECRET_MIN)
		return;
	more = reallocarray(redact->secret, redact->count + 1, sizeof(*more));
	if (more) {
		redact->secret = more;
		more[redact->count] = strndup(text, length);
	}
	if (more && more[redact->count])
		redact->count++;
	else
		redact->failed = true;
}

/* To the closing quote, or without quotes to one of @ends. @at: moved behind an opening quote */
static size_t value_length(const char **at, const char *end, const char *ends)
{
	const char quote[] = { *at < end && (**at == '"' || **at == '\'') ? **at : '\0', '\n', 0 };
	size_t length = 0;

	*at += *quote != '\0';
	while (*at + length < end && !strchr(*quote ? quote : ends, (*at)[length]))
		length++;
	return length;
}

static void value_add(struct redact *redact, const char *at, const char *end)
{
	size_t length = value_length(&at, end, BLANKS ",;&\"'");
	const char *colon = memchr(at, ':', length);

	redact_add(redact, at, length);
	if (colon)
		redact_add(redact, colon + 1, (size_t)(at + length - colon - 1));
}

/* The path of a webhook is its password. @at: behind the :// of a URL */
static void url_add(struct redact *redact, const char *at, const char *end)
{
	size_t length = value_length(&at, end, BLANKS "\"'");
	const char *path = memchr(at, '/', length);

	if (path && at + length - path > URL_PATH_PLAIN)
		redact_add(redact, path, (size_t)(at + length - path));
}

/* NAME=VALUE, --option VALUE, -pVALUE, user:VALUE@host, user/VALUE@database, and a URL's path. */
void redact_add_value(struct redact *redact, const char *text, size_t length)
{
	const char *end = text + length, *word = text, *login = NULL;

	redact_add(redact, text, length);
	for (const char *at = text; at < end; at++) {
		bool option = *word == '-' && at - word == 2 &&
			      strchr("pu" CONF_SECRET_OPTIONS, word[1]);

		if (option && *at != ' ')
			value_add(redact, at, end);
		if ((*at == '=' || (*at == ' ' && *word == '-')) &&
		    (option || conf_secret_word(word, (size_t)(at - word))))
			value_add(redact, at + 1, end);
		if (*at == '@' && login)
			redact_add(redact, login, (size_t)(at - login));
		if (end - at > 3 && !memcmp(at, "://", 3))
			url_add(redact, at + 3, end);
		if (*at == ':' || *at == '/')
			login = at + 1;
		if (strchr(BLANKS ",;&?", *at)) {
			word = at + 1;
			login = NULL;
		}
	}
}

static void conf_value_add(void *arg, const char *text, size_t length)
{
	redact_add_value(arg, text, length);
}

void redact_add_conf(struct redact *redact, const struct conf *conf)
{
	conf_secret_each(conf, NULL, conf_value_add, redact);
	for (u16 i = 0; i < conf->package_count; i++)
		conf_secret_each(conf, &conf->package[i], conf_value_add, redact);
}

void redact_free(struct redact *redact)
{
	while (redact->count)
		free(redact->secret[--redact->count]);
	free(redact->secret);
}

/* ---- texts ---- */

/* Fewer words than in a package file: logs speak of the keys of reservations, and of "passed". */
static const char *const words[] = { "password", "passwd", "secret", "token" };

static bool names_password(const char *text, const char *equal)
{
	const char *name = equal;

	while (name > text && equal - name < REACH &&
	       (isalnum((unsigned char)name[-1]) || name[-1] == '_' || name[-1] == '-'))
		name--;
	for (; name < equal; name++)
		for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
			if ((size_t)(equal - name) >= strlen(words[i]) &&
			    !strncasecmp(name, words[i], strlen(words[i])))
				return true;
	return false;
}

/* As in YAML, JSON and INI files. The name must end with the word: "tokens: No such file" stays. */
static bool labels_password(const char *text, const char *sign)
{
	if (sign > text && (sign[-1] == ' ' || sign[-1] == '"' || sign[-1] == '\''))
		sign--;
	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if ((size_t)(sign - text) >= strlen(words[i]) &&
		    !strncasecmp(sign - strlen(words[i]), words[i], strlen(words[i])))
			return true;
	return false;
}

/* Return: where the password behind the sign at @at begins, or NULL. */
static const char *password_behind(const char *text, const char *at, const char *end)
{
	if ((*at == '=' || *at == ':') && labels_password(text, at))
		return at + 1 + (end - at > 1 && at[1] == ' ');
	return *at == '=' && names_password(text, at) ? at + 1 : NULL;
}

/* @at: behind the :// of a URL */
static void login_mark(const char *text, const char *at, const char *end, bool *hidden)
{
	const char *colon = NULL;

	for (const char *c = at; c < end && c - at < REACH && !strchr(BLANKS "/", *c); c++) {
		if (*c == '@' && colon)
			memset(hidden + (colon + 1 - text), true, (size_t)(c - colon - 1));
		if (*c == ':' && !colon)
			colon = c;
	}
}

static void patterns_mark(const char *text, size_t size, bool *hidden)
{
	const char *end = text + size, *value;

	for (const char *at = text; at < end; at++) {
		if (end - at > 3 && !memcmp(at, "://", 3)) {
			login_mark(text, at + 3, end, hidden);
		} else if ((value = password_behind(text, at, end))) {
			size_t length = value_length(&value, end, BLANKS);

			memset(hidden + (value - text), true, length);
			at = value + length - 1;
		}
	}
}

int redact_write(const struct redact *redact, const char *text, size_t size, FILE *out)
{
	bool *hidden = redact->failed ? NULL : calloc(size + 1, sizeof(*hidden));

	if (!hidden)
		return -ENOMEM;
	for (size_t i = 0; i < redact->count; i++) {
		size_t length = strlen(redact->secret[i]);

		for (const char *at = text;
		     (at = memmem(at, (size_t)(text + size - at), redact->secret[i], length)); at++)
			memset(hidden + (at - text), true, length);
	}
	patterns_mark(text, size, hidden);
	for (size_t i = 0; i < size; i++) {
		if (!hidden[i])
			fputc(text[i], out);
		else if (!i || !hidden[i - 1])
			fputs(CONF_HIDDEN_TEXT, out);
	}
	free(hidden);
	return 0;
}
