// SPDX-License-Identifier: GPL-2.0-or-later
/* A message as a mail (RFC 5322, 2045, 2047). Whatever its texts are, the mail is plain ASCII. */
#include "alert.h"

#include <ctype.h>
#include <stdlib.h>
#include <unistr.h>

#define COLUMNS		76

static bool is_plain(const char *text)
{
	for (const char *at = text; *at; at++)
		if (*at < ' ' || *at > '~')
			return false;
	return !strstr(text, "=?") && strlen(text) < 900;
}

/* Encoded words, each with whole characters and on a line of its own. */
static void write_encoded(FILE *out, const char *text)
{
	int used = 0;

	fputs("=?UTF-8?Q?", out);
	for (const u8 *at = (const u8 *)text; *at; at++) {
		if (used > 40 && u8_strmblen(at) > 0) {
			fputs("?=\n =?UTF-8?Q?", out);
			used = 0;
		}
		if (*at <= ' ')
			used += fprintf(out, "_");
		else
			used += fprintf(out, *at < 0x80 && isalnum(*at) ? "%c" : "=%02X", *at);
	}
	fputs("?=", out);
}

/* Quoted-printable. A dot or "From " that begins a line means something to mail programs. */
static void write_body(FILE *out, const char *text)
{
	int used = 0;

	for (const u8 *at = (const u8 *)text; *at; at++) {
		bool plain = *at >= ' ' && *at <= '~' && *at != '=';

		if (*at == '\n') {
			fputc('\n', out);
			used = 0;
			continue;
		}
		if (used + 3 >= COLUMNS) {
			fputs("=\n", out);
			used = 0;
		}
		if ((*at == ' ' && (at[1] == '\n' || !at[1])) ||
		    (!used && (*at == '.' || !strncmp((const char *)at, "From ", 5))))
			plain = false;
		used += fprintf(out, plain ? "%c" : "=%02X", *at);
	}
}

/* From and Date are left to sendmail, which knows the site's domain. */
char *alert_mail(const json_t *message, const json_t *to)
{
	const char *subject = base_json_text(message, "subject");
	const json_t *address;
	char *text = NULL;
	size_t at, size;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return NULL;
	json_array_foreach(to, at, address)
		fprintf(out, "%s%s", at ? ",\n " : "To: ", json_string_value(address));
	fputs("\nSubject: ", out);
	if (is_plain(subject))
		fputs(subject, out);
	else
		write_encoded(out, subject);
	fprintf(out, "\nMessage-ID: <%.*s@tocsin.invalid>\nAuto-Submitted: auto-generated\n"
		"MIME-Version: 1.0\nContent-Type: text/plain; charset=UTF-8\n"
		"Content-Transfer-Encoding: quoted-printable\n\n",
		(int)strspn(base_json_text(message, "id"), "0123456789abcdef") % 64,
		base_json_text(message, "id"));
	write_body(out, base_json_text(message, "text"));
	fclose(out);
	return text;
}
