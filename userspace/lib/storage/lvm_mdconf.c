// SPDX-License-Identifier: GPL-2.0-or-later
/* A line that begins with white space continues the one before; keywords may be cut to three. */
#include "mdconf.h"

#include <ctype.h>
#include <strings.h>

#define WORD_MAX	256

/* Return: what follows the word; NULL: there is none. @first: it begins a line */
static const char *word_next(const char *text, const char *at, char word[WORD_MAX], bool *first)
{
	size_t used = 0;

	for (at += strspn(at, " \t\r\n"); *at == '#'; at += strspn(at, " \t\r\n"))
		at += strcspn(at, "\n");
	if (!*at)
		return NULL;
	*first = at == text || at[-1] == '\n';
	for (; *at && !strchr(" \t\r\n", *at); at++)
		if (*at != '"' && *at != '\'' && used < WORD_MAX - 1)
			word[used++] = *at;
	word[used] = '\0';
	return at;
}

static bool is_keyword(const char *word, const char *keyword)
{
	return strlen(word) >= 3 && !strncasecmp(word, keyword, strlen(word));
}

static bool names_uuid(const char *word, const char *uuid)
{
	if (strncasecmp(word, "uuid=", 5))
		return false;
	for (word += 5; *word; word++)
		if (!strchr(":.-", *word) && (!*uuid || tolower((u8)*word) != *uuid++))
			return false;
	return !*uuid;
}

/* The first word that matches decides; the array was made on one of the nodes. */
static void auto_take(const char *word, struct mdconf_verdict *verdict)
{
	bool covers = (word[0] == '+' || word[0] == '-') &&
		      (!strcasecmp(word + 1, "all") || !strcasecmp(word + 1, "1.x"));

	if (verdict->decided || (!covers && strcasecmp(word, "homehost")))
		return;
	verdict->decided = true;
	verdict->refused = word[0] == '-';
}

void mdconf_scan(const char *text, const char *uuid, struct mdconf_verdict *verdict)
{
	bool first, in_array = false, in_auto = false, ignore = false;
	char word[WORD_MAX];

	for (const char *at = text; (at = word_next(text, at, word, &first));) {
		if (first) {
			in_array = is_keyword(word, "array");
			in_auto = is_keyword(word, "auto");
			ignore = false;
		} else if (in_auto) {
			auto_take(word, verdict);
		} else if (in_array && !strcasecmp(word, "<ignore>")) {
			ignore = true;
		} else if (in_array && names_uuid(word, uuid)) {
			verdict->ignored |= ignore;
			verdict->listed |= !ignore;
		}
	}
}

bool mdconf_assembles(const struct mdconf_verdict *verdict)
{
	return verdict->listed || (!verdict->ignored && !verdict->refused);
}
