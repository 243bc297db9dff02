// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_who.h"

#include <errno.h>

#include <base/base.h>

#include "cmcld_log.h"

#define TEXT_MAX	600

/* No blanks, no control characters: it goes into lines of the log. */
static bool is_word(const char *text)
{
	const char *at = text;

	while ((unsigned char)*at > ' ' && *at != 0x7f)
		at++;
	return at != text && !*at;
}

bool cmcld_who_read(struct cmcld_who *who, const struct conf *conf, const json_t *as)
{
	const char *user = json_string_value(json_object_get(as, "user"));
	const char *host = json_string_value(json_object_get(as, "host"));

	if (!user || !host || !is_word(user) || !is_word(host) ||
	    base_str_copy(who->name, sizeof(who->name), user) ||
	    base_str_copy(who->host, sizeof(who->host), host))
		return false;
	who->root = role_is_root(conf, user, host);
	return true;
}

json_t *cmcld_who_json(const struct cmcld_who *who)
{
	return utf8_pack("{s:s, s:s}", "user", who->name, "host", who->host);
}

struct role_user cmcld_who_user(const struct cmcld_who *who)
{
	return (struct role_user){ .name = who->name, .host = who->host, .root = who->root };
}

static void add(char what[CMCLD_WHAT_MAX], const char *before, const char *text)
{
	size_t used = strlen(what);

	if (text && is_word(text))
		base_str_print(what + used, CMCLD_WHAT_MAX - used, "%s%s", before, text);
}

void cmcld_who_what(char what[CMCLD_WHAT_MAX], const char *op, const json_t *args)
{
	const json_t *enable = json_object_get(args, "enable"), *move;
	size_t at;

	base_str_print(what, CMCLD_WHAT_MAX, "%s", op);
	add(what, " ", json_string_value(json_object_get(args, "package")));
	json_array_foreach(json_object_get(args, "moves"), at, move) {
		add(what, at ? ", " : " ", json_string_value(json_object_get(move, "package")));
		add(what, " node ", json_string_value(json_object_get(move, "node")));
	}
	add(what, " ", json_string_value(json_object_get(args, "interface")));
	add(what, " ", json_string_value(json_object_get(args, "service")));
	add(what, " node ", json_string_value(json_object_get(args, "node")));
	if (enable)
		add(what, " ", json_is_true(enable) ? "enable" : "disable");
	if (json_is_true(json_object_get(args, "abandon")))
		add(what, " ", "abandon");
	if (json_is_true(json_object_get(args, "force")))
		add(what, " ", "force");
}

/* A refusal repeats what was sent: it stays one line. */
static void one_line(char out[TEXT_MAX], const char *text)
{
	char *at;

	base_str_print(out, TEXT_MAX, "%s", text);
	for (at = out; *at; at++)
		if ((unsigned char)*at < ' ' || *at == 0x7f)
			*at = '?';
}

void cmcld_who_log(const struct cmcld_who *who, const char *op, const char *what, int code,
		   const char *text)
{
	char line[TEXT_MAX];

	one_line(line, strcmp(text, "done") ? text : "");
	cmcld_log(code ? LOG_WARNING : LOG_NOTICE, "Asked for by %s on %s%s%s%s: %s: %s%s%s",
		  who->name, who->host, *who->through ? " (" : "", who->through,
		  *who->through ? ")" : "", what, code ? "not done" : "done", *line ? ": " : "",
		  line);
	cmcld_event("request", "op=%s user=%s host=%s code=%d", op, who->name, who->host, code);
}
