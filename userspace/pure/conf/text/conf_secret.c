// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_secret.h"
#include <conf/conf_print.h>
#include <conf/keyword/conf_store.h>

#define LOWER		"abcdefghijklmnopqrstuvwxyz"
#define UPPER		"ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS		"0123456789"
#define SEPARATORS	" \t=\"'"
#define RANDOM_MIN	20

bool conf_secret_word(const char *text, size_t length)
{
	static const char *const words[] = {
		"pass", "pw", "secret", "token", "key", "cred", "auth", "community", "webhook",
		"bearer",
	};

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
		size_t own = strlen(words[i]);

		for (size_t at = 0; at + own <= length; at++)
			if (!strncasecmp(text + at, words[i], own))
				return true;
	}
	return false;
}

/* "80", "8080:80" or "127.0.0.1:53/udp", up to a blank. */
static bool is_port(const char *text, const char *end)
{
	u32 number = 0;

	for (; text < end && !strchr(" /\"'", *text); text++) {
		if (*text == ':' || *text == '.')
			number = 0;
		else if (*text >= '0' && *text <= '9')
			number = 10 * number + (u32)(*text - '0');
		else
			return false;
		if (number > 65535)
			return false;
	}
	return number;
}

/* @text: what follows "-p". A word without a blank before it is the password of mysql. */
static bool names_port(const char *text, const char *end)
{
	if (end - text > 3 && !memcmp(text, "ort", 3))
		text += 3;
	return text < end && (*text == ' ' || *text == '=') && is_port(text + 1, end);
}

/*
 * user:password@host, user/password@database, or one of the options -p and -u.
 * @ports: -p with a port does not count, unless another option may have the password for it
 */
static bool has_login(const char *text, size_t length, bool ports)
{
	bool separated = false, port = false, other = false;

	for (size_t i = 0; i < length; i++) {
		bool dash = text[i] == '-' && (!i || strchr(SEPARATORS, text[i - 1])) &&
			    i + 1 < length;
		char option = dash ? text[i + 1] : ' ';

		if (option == 'p' && ports && names_port(text + i + 2, text + length))
			port = true;
		else if (option == 'p' || option == 'u' || (text[i] == '@' && separated))
			return true;
		other |= option == 'a' || option == 'w' || option == 'P' || option == 'U';
		separated = text[i] == ':' || text[i] == '/' || (separated && text[i] != ' ');
	}
	return port && other;
}

static bool begins(const char *text, const char *end, const char *prefix)
{
	return (size_t)(end - text) >= strlen(prefix) && !memcmp(text, prefix, strlen(prefix));
}

/* Return: the first character that is in @set, or with !@in that is not; or @end. */
static const char *find(const char *text, const char *end, const char *set, bool in)
{
	while (text < end && !!strchr(set, *text) != in)
		text++;
	return text;
}

/* An option like that of redis-cli -a, with a value that is no path or further option. */
static bool has_secret_option(const char *text, const char *end)
{
	for (const char *at = text; end - at > 2; at++) {
		const char *value;

		if (*at != '-' || (at > text && !strchr(SEPARATORS, at[-1])) ||
		    !strchr(CONF_SECRET_OPTIONS, at[1]))
			continue;
		value = find(at + 2, end, SEPARATORS, false);
		if (value < end && *value != '/' && *value != '-')
			return true;
	}
	return false;
}

/* The path of a webhook is its password. @probe: a URL at the start is the service's own */
static bool has_webhook(const char *text, const char *end, bool probe)
{
	for (const char *at = text; at < end; at++) {
		const char *stop;

		probe &= *at != ' ';
		if (!begins(at, end, "://"))
			continue;
		stop = find(at, end, " \t\"'", true);
		if (find(at, stop, "?", true) < stop)
			return true;
		if (!probe && !begins(at, end, "://localhost") && !begins(at, end, "://127.") &&
		    stop - find(at + 3, stop, "/", true) > 1)
			return true;
	}
	return false;
}

/* Digests and serial numbers have only one case. */
static bool has_random_word(const char *text, const char *end)
{
	while ((text = find(text, end, LOWER UPPER DIGITS, true)) < end) {
		const char *stop = find(text, end, LOWER UPPER DIGITS, false);

		if (stop - text >= RANDOM_MIN && find(text, stop, LOWER, true) < stop &&
		    find(text, stop, UPPER, true) < stop && find(text, stop, DIGITS, true) < stop)
			return true;
		text = stop;
	}
	return false;
}

static bool is_free_text(const struct conf_keyword *keyword)
{
	switch (keyword->tag) {
	case CONF_TAG_ALERT_COMMAND:
	case CONF_TAG_PEV:
	case CONF_TAG_OCF_PARAM:
	case CONF_TAG_ATTRIBUTE:
	case CONF_TAG_SERVICE_CMD:
	case CONF_TAG_MONITOR_CMD:
	case CONF_TAG_PROBE:
	case CONF_TAG_FS_MOUNT_OPT:
		return true;
	default:
		return false;
	}
}

/* An agent's parameter env_NAME sets a variable, which backup tools use for their credentials. */
static bool is_variable(const struct conf_keyword *keyword, const struct conf_value *value)
{
	return keyword->tag == CONF_TAG_OCF_PARAM && value->name_length > 4 &&
	       !memcmp(value->name, "env_", 4) && value->name[4] >= 'A' && value->name[4] <= 'Z';
}

static bool suggests(const struct conf_keyword *keyword, const struct conf_value *value, bool ports)
{
	const char *text = value->text;
	size_t length = value->length;

	if (!is_free_text(keyword))
		return false;
	if (keyword->tag == CONF_TAG_ALERT_COMMAND || is_variable(keyword, value) ||
	    conf_secret_word(value->name, value->name_length))
		return true;
	return length && (conf_secret_word(text, length) || has_login(text, length, ports) ||
			  has_secret_option(text, text + length) ||
			  has_webhook(text, text + length, keyword->tag == CONF_TAG_PROBE) ||
			  has_random_word(text, text + length));
}

bool conf_secret_likely(const struct conf_keyword *keyword, const struct conf_value *value)
{
	return suggests(keyword, value, true);
}

bool conf_secret_record(const struct conf_keyword *keyword, const struct conf_value *value,
			struct conf_value *secret)
{
	bool named = keyword->tag == CONF_TAG_OCF_PARAM || keyword->tag == CONF_TAG_ATTRIBUTE;

	*secret = named ? conf_value_split(value) : *value;
	return suggests(keyword, secret, false);
}

struct search {
	void (*visit)(void *arg, const char *text, size_t length);
	void *arg;
};

static int look(void *arg, const struct conf_keyword *keyword, const struct conf_value *value)
{
	const struct search *search = arg;
	struct conf_value secret;

	if (conf_secret_record(keyword, value, &secret))
		search->visit(search->arg, secret.text, secret.length);
	return 0;
}

void conf_secret_each(const struct conf *conf, const struct conf_package *package,
		      void (*visit)(void *arg, const char *text, size_t length), void *arg)
{
	struct search search = { visit, arg };

	if (package)
		conf_walk_package(conf, package, look, &search);
	else
		conf_walk_cluster(conf, look, &search);
}

static void mode_narrow(void *arg, const char *text, size_t length)
{
	if (length)
		*(unsigned int *)arg = 0600;
}

unsigned int conf_file_mode(const struct conf *conf, const struct conf_package *package)
{
	unsigned int mode = 0644;

	conf_secret_each(conf, package, mode_narrow, &mode);
	return mode;
}

/* ---- lines that were printed before ---- */

/* A path, an option without a value, a port, an IPv4 address, or a word that says nothing. */
static bool is_plain(const char *word, const char *end)
{
	static const char *const words[] = {
		"yes", "no", "true", "false", "0", "->", CONF_HIDDEN_TEXT,
	};

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (begins(word, end, words[i]) && word + strlen(words[i]) == end)
			return true;
	if (*word == '/' || begins(word, end, "--"))
		return find(word, end, LOWER UPPER DIGITS "/._-", false) == end;
	return (*word == '-' && end - word == 2) ||
	       (find(word, end, DIGITS ".:", false) == end && is_port(word, end));
}

/* Return: the first word that is not plain, or @end. @name: of an agent's parameter, or NULL */
static const char *plain_skip(const char *at, const char *end, const char *name, size_t length)
{
	while ((at = find(at, end, SEPARATORS, false)) < end) {
		const char *stop = find(at, end, SEPARATORS, true);

		if (!is_plain(at, stop) &&
		    !(name && (size_t)(stop - at) == length && !memcmp(at, name, length)))
			break;
		at = stop;
	}
	return at;
}

/* Return: where the hidden part of the value at @at begins, or @end. */
static const char *value_cut(const char *name, size_t length, const char *at, const char *end,
			     bool strict)
{
	const struct conf_keyword *keyword = conf_keyword_find(CONF_FILE_PACKAGE, name, length) ?:
					     conf_keyword_find(CONF_FILE_CLUSTER, name, length) ?:
					     conf_keyword_by_tag(CONF_TAG_ATTRIBUTE);
	bool parameter = keyword->tag == CONF_TAG_OCF_PARAM;
	struct conf_value value = { .name = name, .name_length = length };

	if (!is_free_text(keyword))
		return end;
	if (parameter) {
		value.name = find(at, end, "\"", false);
		at = find(value.name, end, "=", true);
		value.name_length = (size_t)(at - value.name);
		at += at < end;
	}
	if (begins(at, end, CONF_HIDDEN_TEXT))
		return plain_skip(at, end, value.name, value.name_length);
	/* "OLD -> NEW" has two values. */
	for (const char *part = at, *stop = at; stop < end; part = stop + (stop < end ? 4 : 0)) {
		for (stop = part; stop < end && !begins(stop, end, " -> "); )
			stop++;
		value.text = part;
		value.length = (size_t)(stop - part);
		if (suggests(keyword, &value, true))
			return at;
	}
	return strict ? plain_skip(at, end, parameter ? value.name : NULL, value.name_length) : end;
}

size_t conf_secret_line_shown(const char *line)
{
	const char *end = line + strlen(line), *name = find(line, end, " ", false);
	const char *stop = find(name, end, " ", true);

	return (size_t)(value_cut(name, (size_t)(stop - name), find(stop, end, " ", false), end,
				  true) - line);
}

size_t conf_secret_change_shown(const char *line, bool strict)
{
	static const char *const verbs[] = { "new ", "removed ", "moved up " };
	const char *end = line + strlen(line), *name = line;

	if (begins(line, end, "new cluster "))
		return strlen(line);
	/* The keyword is the first part before a colon that has no blank. */
	for (const char *at = line; at < end; at++) {
		const char *value;

		if (!begins(at, end, ": "))
			continue;
		value = at + 2;
		if (find(name, at, " ", true) < at) {
			name = value;
			continue;
		}
		for (size_t i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
			if (begins(at + 2, end, verbs[i]))
				value += strlen(verbs[i]);
		return (size_t)(value_cut(name, (size_t)(at - name), value, end, strict) - line);
	}
	return strlen(line);
}
