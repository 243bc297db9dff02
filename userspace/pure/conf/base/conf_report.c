// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_report.h>

struct conf_error conf_error_start(enum conf_severity severity, struct conf_place place)
{
	return (struct conf_error){ .severity = severity, .place = place };
}

static void make_printable(char *text)
{
	for (; *text; text++)
		if ((unsigned char)*text < ' ' || (unsigned char)*text >= 0x7f)
			*text = '?';
}

static void count_up(u32 *counter)
{
	if (*counter < UINT32_MAX)
		(*counter)++;
}

/* Errors first, each in the order of the files; what has no place comes last. */
static bool comes_before(const struct conf_error *a, const struct conf_error *b)
{
	if (a->severity != b->severity)
		return a->severity == CONF_ERROR;
	if (!a->place.line || !b->place.line)
		return a->place.line && !b->place.line;
	if (a->place.file != b->place.file)
		return a->place.file < b->place.file;
	if (a->place.line != b->place.line)
		return a->place.line < b->place.line;
	return a->place.column < b->place.column;
}

void conf_report_add(struct conf_report *report, const struct conf_error *error)
{
	struct conf_error *own;
	u16 at = report->count;

	/* A warning about what this run did not bring is no news. */
	if (error->severity == CONF_WARNING && !error->place.line)
		return;
	count_up(error->severity == CONF_ERROR ? &report->errors : &report->warnings);
	while (at && comes_before(error, &report->error[at - 1]))
		at--;
	if (at == CONF_ERRORS_MAX)
		return;
	if (report->count < CONF_ERRORS_MAX)
		report->count++;
	own = &report->error[at];
	memmove(own + 1, own, (size_t)(report->count - at - 1) * sizeof(*own));
	*own = *error;
	make_printable(own->what);
	make_printable(own->found);
	make_printable(own->allowed);
	make_printable(own->remedy);
}

static bool same_cause(const struct conf_error *a, const struct conf_error *b)
{
	return a->severity == b->severity && a->place.file == b->place.file &&
	       !strcmp(a->what, b->what) && !strcmp(a->allowed, b->allowed) &&
	       !strcmp(a->remedy, b->remedy);
}

void conf_report_add_once(struct conf_report *report, const struct conf_error *error)
{
	if (error->severity == CONF_WARNING && !error->place.line)
		return;
	for (u16 i = 0; i < report->count; i++) {
		if (same_cause(&report->error[i], error)) {
			count_up(&report->error[i].more);
			return;
		}
	}
	conf_report_add(report, error);
}

u32 conf_report_unlisted(const struct conf_report *report, enum conf_severity severity)
{
	u32 all = severity == CONF_ERROR ? report->errors : report->warnings;

	for (u16 i = 0; i < report->count; i++)
		all -= report->error[i].severity == severity;
	return all;
}
