// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_guess.h"
#include "conf_secret_word.h"

#define BLANKS		" \t\r\n"
#define QUOTES		"\"'"
#define NAME		CONF_ALNUM "_-"
/* The short options that often take a password. */
#define OPTIONS		"pawkAKPWX"
/* Longer than any name of a variable, and any login in a URL. */
#define REACH		256
#define MIXED_MIN	8

/**
 * struct scan
 * @previous_end: of the word before @word on its line; @word if there is none
 * @option: the letter of the password's option in the program that this line runs, or 0
 * @hidden_to: the end of the last secret
 */
struct scan {
	const char *text, *end;
	enum conf_guess kind;
	conf_secret_found_t *found;
	void *arg;
	const char *word, *word_end, *previous_end, *hidden_to;
	char option;
};

static bool is_in(const struct scan *scan, const char *at, const char *set)
{
	return at >= scan->text && at < scan->end && *at && strchr(set, *at);
}

static bool is_setting(const struct scan *scan)
{
	return scan->kind != CONF_GUESS_PRINTED;
}

/* ---- values ---- */

/* $PEV_WORD or $(cat file) */
static bool is_reference(const char *at, const char *end)
{
	return end - at > 1 && *at == '$' &&
	       (at[1] == '(' || conf_word_find(at + 1, end, CONF_UPPER "_{}", false) == end ||
		conf_word_begins(at, end, "$PEV_") || conf_word_begins(at, end, "${"));
}

/* @sure: it is a password, even if it looks like an ordinary word */
static void report(struct scan *scan, const char *at, const char *end, bool sure)
{
	if (conf_word_is_plain(at, end) || is_reference(at, end))
		return;
	scan->found(scan->arg, at, (size_t)(end - at),
		    (sure && is_setting(scan)) || conf_word_is_random(at, end, CONF_RANDOM_MIN));
	if (end > scan->hidden_to)
		scan->hidden_to = end;
}

/* The shell's trace writes '\'' for a quote between quotes. */
static const char *quote_end(const struct scan *scan, const char *at, char quote)
{
	while (at < scan->end && *at != '\n') {
		if (conf_word_begins(at, scan->end, "'\\''"))
			at += strlen("'\\''");
		else if (*at == quote)
			break;
		else
			at++;
	}
	return at;
}

/* In a list of options such as a=1,b=2 the next name ends a value; a comma alone does not. */
static const char *bare_end(const struct scan *scan, const char *begin)
{
	const char *at = begin;

	for (; at < scan->end && !is_in(scan, at, BLANKS); at++)
		if (is_in(scan, at, ",;&") &&
		    is_in(scan, conf_word_find(at + 1, scan->end, NAME, false), "="))
			break;
	while (at > begin && is_in(scan, at - 1, QUOTES ",;"))
		at--;
	return at;
}

/* @at: moved behind an opening quote */
static const char *value_end(const struct scan *scan, const char **at)
{
	if (!is_in(scan, *at, QUOTES))
		return bare_end(scan, *at);
	++*at;
	return quote_end(scan, *at, (*at)[-1]);
}

static void value_report(struct scan *scan, const char *at, bool sure)
{
	const char *end = value_end(scan, &at);

	report(scan, at, end, sure);
}

/* USER:PASSWORD or USER%PASSWORD. @signs: those that may part the two */
static void login_report(struct scan *scan, const char *at, const char *signs)
{
	const char *end = value_end(scan, &at), *sign = conf_word_find(at, end, signs, true);

	/* docker -u has a user and a group. */
	if (sign < end && conf_word_find(at, end, CONF_DIGITS ":", false) < end)
		report(scan, sign + 1, end, true);
}

/* ---- NAME=VALUE and NAME: VALUE ---- */

static const char *name_before(const struct scan *scan, const char *end)
{
	const char *name = end;

	while (end - name < REACH && is_in(scan, name - 1, NAME))
		name--;
	return name;
}

static bool names_secret(const struct scan *scan, const char *name, const char *end)
{
	return is_setting(scan) ? conf_secret_name(name, (size_t)(end - name)) :
	       conf_word_names_password(name, end);
}

static void assignment_scan(struct scan *scan, const char *sign)
{
	const char *name = name_before(scan, sign), *value = sign + 1;

	if (conf_word_is(name, sign, "user") || conf_word_is(name, sign, "username"))
		login_report(scan, value, "%");
	else if (conf_word_is(name, sign, "--user"))
		login_report(scan, value, "%:");
	else if (!names_secret(scan, name, sign))
		return;
	else if (is_in(scan, name - 1, QUOTES) && !is_in(scan, value, QUOTES))
		report(scan, value, quote_end(scan, value, name[-1]), true);
	else
		value_report(scan, value, true);
}

/*
 * As in YAML, JSON and INI files.  Errors have the same form: "/etc/passwd: Permission denied",
 * "unexpected token: }".  So a word that is not quoted must look random, or end a line of settings.
 */
static void label_scan(struct scan *scan, const char *sign)
{
	const char *end = sign - is_in(scan, sign - 1, " " QUOTES), *name = name_before(scan, end);
	const char *value = conf_word_find(sign + 1, scan->end, " ", false), *stop;
	bool quoted = is_in(scan, value, QUOTES), parser;

	if (is_in(scan, name - 1, "/") || !conf_word_names_password(name, end))
		return;
	parser = conf_word_is(name, end, "token") && is_in(scan, name - 1, " ") &&
		 is_in(scan, name - 2, CONF_LOWER);
	stop = value_end(scan, &value);
	if (conf_word_is_random(value, stop, CONF_RANDOM_MIN) ||
	    (!parser && (quoted || stop == scan->end || !is_in(scan, stop, " \t"))))
		report(scan, value, stop, true);
}

/* ---- URLs and logins ---- */

/* The path or the query of a webhook is its password. @at: behind the host */
static void webhook_scan(struct scan *scan, const char *host, const char *at)
{
	const char *end = conf_word_find(at, scan->word_end, QUOTES, true);
	const char *query = conf_word_find(at, end, "?", true);
	bool own = (scan->kind == CONF_GUESS_PROBE && scan->word == scan->text) ||
		   conf_word_begins(host, end, "localhost") || conf_word_begins(host, end, "127.");

	if (!own && query - at > 1)
		scan->found(scan->arg, at, (size_t)(query - at),
			    conf_word_is_random(at, query, MIXED_MIN));
	if (query < end)
		report(scan, query + 1, end, false);
}

/* @host: behind the :// */
static void url_scan(struct scan *scan, const char *host)
{
	const char *limit = scan->word_end - host < REACH ? scan->word_end : host + REACH;
	const char *end = conf_word_find(host, limit, "/", true);
	const char *colon = conf_word_find(host, limit, ":/", true), *scheme = host - strlen("://");
	const char *sign = NULL;

	/* A password may have a slash, unless the colon is that of a port. */
	if (colon < end && conf_word_find(colon + 1, end, CONF_DIGITS, false) < end)
		end = conf_word_find(conf_word_find(colon, limit, "@", true), limit, "/", true);
	for (const char *at = colon; at < end; at++)
		sign = *at == '@' ? at : sign;
	if (sign)
		report(scan, colon + 1, sign, true);
	if (is_setting(scan) && conf_word_begins(name_before(scan, scheme), scheme, "http"))
		webhook_scan(scan, sign ? sign + 1 : host,
			     conf_word_find(sign ?: host, scan->word_end, "/?", true));
}

/* USER:PASSWORD@HOST, and Oracle's USER/PASSWORD@DATABASE, but no image@sha256:DIGEST. */
static void at_sign_scan(struct scan *scan, const char *sign)
{
	const char *at = sign, *user;

	while (at > scan->word && sign - at < REACH && !is_in(scan, at - 1, ":/"))
		at--;
	if (at == scan->word || !is_in(scan, at - 1, ":/"))
		return;
	user = name_before(scan, at - 1);
	if (user < at - 1 && !is_in(scan, user - 1, "/.") &&
	    !conf_word_begins(sign, scan->end, "@sha256:"))
		report(scan, at, sign, true);
}

/* ---- options ---- */

/* "80", "8080:80" or "127.0.0.1:53/udp" */
static bool is_port(const char *at, const char *end)
{
	u32 number = 0;

	for (; at < end && !strchr("/" QUOTES, *at); at++) {
		if (*at == ':' || *at == '.')
			number = 0;
		else if (*at >= '0' && *at <= '9')
			number = 10 * number + (u32)(*at - '0');
		else
			return false;
		if (number > 65535)
			return false;
	}
	return number;
}

static void program_note(struct scan *scan)
{
	static const struct {
		const char *prefix;
		char option;
	} programs[] = {
		{ "mysql", 'p' }, { "mariadb", 'p' }, { "sshpass", 'p' }, { "mongo", 'p' },
		{ "redis-cli", 'a' }, { "ldap", 'w' }, { "ipmitool", 'P' }, { "sqlcmd", 'P' },
	};
	const char *name = name_before(scan, scan->word_end);

	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]); i++)
		if (conf_word_begins(name, scan->word_end, programs[i].prefix))
			scan->option = programs[i].option;
}

/* @dash: of -p, -a or a like option, whose value follows with or without a blank */
static void option_scan(struct scan *scan, const char *dash)
{
	const char *value = conf_word_find(dash + 2, scan->end, " \t", false), *end;
	bool apart = value > dash + 2, sure = dash[1] == scan->option;

	if (is_in(scan, dash + 1, "uU"))
		login_report(scan, value, "%:");
	if (!is_in(scan, dash + 1, OPTIONS) || (!sure && !is_setting(scan)) ||
	    is_in(scan, value, "-/") || conf_word_begins(dash, scan->end, "-port"))
		return;
	/* Java's -Xmx1g and its like */
	if (dash[1] == 'X' && !apart)
		return;
	end = value_end(scan, &value);
	if (sure || dash[1] != 'p' || !apart || !is_port(value, end))
		report(scan, value, end, sure);
}

/* --password VALUE, "Bearer VALUE", and SQL's PASSWORD 'VALUE'. */
static void successor_scan(struct scan *scan)
{
	const char *end = scan->previous_end, *name = name_before(scan, end), *value = scan->word;
	bool option = is_in(scan, name, "-"), quoted = is_in(scan, value, QUOTES);

	if (name == end || is_in(scan, name - 1, "/.=$") || is_in(scan, value, "-=:"))
		return;
	if (conf_word_is(name, end, "--user")) {
		login_report(scan, value, "%:");
	} else if (conf_word_is(name, end, "bearer") || conf_word_is(name, end, "basic")) {
		end = value_end(scan, &value);
		if (conf_word_is_random(value, end, MIXED_MIN))
			report(scan, value, end, true);
	} else if (quoted && conf_word_is(name, end, "by") && name - scan->text > 11 &&
		   conf_word_is(name - 11, name, "identified ")) {
		value_report(scan, value, true);
	} else if (names_secret(scan, name, end) &&
		   (option || is_setting(scan) || (quoted && !conf_word_is(name, end, "token")))) {
		value_report(scan, value, true);
	}
}

/* ---- words that look like passwords ---- */

static bool is_mixed(const char *at, const char *end)
{
	static const char letters[] = CONF_ALNUM "!#$%&*+?@^~";

	while ((at = conf_word_find(at, end, letters, true)) < end) {
		const char *stop = conf_word_find(at, end, letters, false);

		if (stop - at >= MIXED_MIN && conf_word_find(at, stop, CONF_LOWER, true) < stop &&
		    conf_word_find(at, stop, CONF_UPPER, true) < stop &&
		    conf_word_find(at, stop, CONF_DIGITS, true) < stop)
			return true;
		at = stop;
	}
	return false;
}

/* Paths and options such as -Xmx1024m are left alone. */
static void mixed_scan(struct scan *scan)
{
	for (const char *at = scan->word, *end; at < scan->word_end; at = end + 1) {
		end = conf_word_find(at, scan->word_end, "=,:" QUOTES, true);
		if (at >= scan->hidden_to && !is_in(scan, at, "/-") && is_mixed(at, end) &&
		    !is_reference(at, end))
			scan->found(scan->arg, at, (size_t)(end - at), true);
		if (end == scan->word_end)
			break;
	}
}

/* ---- the whole text ---- */

static void word_scan(struct scan *scan)
{
	successor_scan(scan);
	for (const char *at = scan->word; at < scan->word_end; at++) {
		if (at < scan->hidden_to)
			continue;
		if (*at == ':' && conf_word_begins(at, scan->end, "://"))
			url_scan(scan, at + strlen("://"));
		else if (*at == ':' || (*at == '=' && at == scan->word))
			label_scan(scan, at);
		else if (*at == '=')
			assignment_scan(scan, at);
		else if (*at == '@' && is_setting(scan))
			at_sign_scan(scan, at);
		else if (*at == '-' && at + 1 < scan->word_end &&
			 (at == scan->word || is_in(scan, at - 1, "=" QUOTES)))
			option_scan(scan, at);
	}
	if (is_setting(scan))
		mixed_scan(scan);
	program_note(scan);
}

void conf_guess(const char *text, size_t length, enum conf_guess kind, conf_secret_found_t *found,
		void *arg)
{
	struct scan scan = {
		.text = text, .end = text + length, .kind = kind, .found = found, .arg = arg,
		.word = text, .word_end = text, .hidden_to = text,
	};

	for (;;) {
		const char *next = conf_word_find(scan.word_end, scan.end, BLANKS, false);
		bool first = conf_word_find(scan.word_end, next, "\n", true) < next;

		if (next == scan.end)
			return;
		scan.previous_end = first ? next : scan.word_end;
		scan.option = first ? 0 : scan.option;
		scan.word = next;
		scan.word_end = conf_word_find(next, scan.end, BLANKS, true);
		word_scan(&scan);
	}
}

void conf_secret_in_text(const char *text, size_t length, conf_secret_found_t *found, void *arg)
{
	conf_guess(text, length, CONF_GUESS_PRINTED, found, arg);
}
