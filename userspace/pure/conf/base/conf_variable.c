// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_variable.h"
#include <conf/conf_dirs.h>
#include <conf/conf_out.h>

/* A directory below a variable comes before the variable. */
static const struct {
	const char *name;
	const char *below;
	const char *value;
} variables[] = {
	{ "SGCONF", "", "/etc/tocsin" },
	{ "SGRUN", "/log", "/var/log/tocsin" },
	{ "SGRUN", "", "/run/tocsin" },
	{ "SGSBIN", "", CONF_DIR_SBIN },
	{ "SGLBIN", "", CONF_DIR_LIBEXEC },
	{ "SGLIB", "", CONF_DIR_LIB },
	{ "SGROOT", "/conf", "/etc/tocsin" },
	{ "SGROOT", "/bin", CONF_DIR_SBIN },
	{ "SGROOT", "", CONF_DIR_LIB },
	{ "SGAUTOSTART", "", "/etc/tocsin/tocsin.conf" },
};

static bool is_name_byte(char c)
{
	return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
	       c == '_';
}

static bool begins(const char *text, size_t length, const char *with)
{
	return length >= strlen(with) && !memcmp(text, with, strlen(with));
}

/* The variable that stands at @text, which is a dollar sign: how long it is in the
 * text, with what is below it; 0: none of the table's. */
static size_t match(const char *text, size_t length, size_t row)
{
	bool braces = length > 1 && text[1] == '{';
	size_t at = braces ? 2 : 1;
	size_t name = strlen(variables[row].name);

	if (!begins(text + at, length - at, variables[row].name))
		return 0;
	at += name;
	if (braces && (at == length || text[at++] != '}'))
		return 0;
	if (at < length && !braces && is_name_byte(text[at]))
		return 0;
	if (!begins(text + at, length - at, variables[row].below))
		return 0;
	at += strlen(variables[row].below);
	if (*variables[row].below && at < length && (is_name_byte(text[at]) || text[at] == '-'))
		return 0;
	return at;
}

int conf_variable_expand(const char *text, size_t length, char out[CONF_TEXT_MAX])
{
	struct conf_out to = conf_out_start(out, CONF_TEXT_MAX);

	/* The disk monitor is the one command that such files name without a directory. */
	if (begins(text, length, "cmresserviced ") || begins(text, length, "cmresserviced\t"))
		conf_out_text(&to, CONF_DIR_SBIN "/");
	for (size_t i = 0; i < length; ) {
		size_t used = 0, row = 0;

		if (text[i] == '$' && !(i && text[i - 1] == '\\'))
			for (; row < sizeof(variables) / sizeof(variables[0]) && !used; row++)
				used = match(text + i, length - i, row);
		if (used)
			conf_out_text(&to, variables[row - 1].value);
		else
			conf_out_bytes(&to, text + i, 1);
		i += used ? used : 1;
	}
	return to.cut ? -ENOSPC : (int)to.used;
}
