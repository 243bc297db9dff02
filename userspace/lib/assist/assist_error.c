// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_error.h"
#include "assist_tail.h"

#include <ctype.h>
#include <fnmatch.h>

#define LINES_MAX	100
#define END_LINES	10
/* A heading such as "Syntax error on line 3:" is quoted with so many lines after it. */
#define BODY_LINES	3
#define REASON		"ocf-exit-reason:"
/* cmservice quotes so much of an agent's reason unchanged. */
#define REASON_QUOTED	40
#define DIGITS		"0123456789"
#define EPOCH_DIGITS	10
#define EXIT_SUMMARY	"(result: exit-code)"
#define TASK_SUMMARY	"'start' task: "

/* In ascending order of what a line tells. */
enum rank {
	RANK_NOTHING,
	RANK_STATUS,		/* a summary or a harmless line: better than nothing */
	RANK_PLAIN,
	RANK_FAILURE,
	RANK_ERROR,
	RANK_CAUSE,
	RANK_REASON,		/* of an OCF agent */
	RANK_DECIDING_REASON,	/* and cmservice has failed the service for it */
};

/*
 * @own: cmservice has written it, and has not copied it from the journal or the log of a unit
 * @file: the log that it was copied from, up to a colon; or NULL
 */
struct line {
	const char *text;
	bool own;
	const char *file;
};

static const char *const causes[] = {
	"no such ", "denied", "not permitted", "already in use", "no space left", "quota exceeded",
	"read-only file", "not found", "not exist", "not a directory", "is a directory",
	"cannot assign", "cannot allocate", "out of memory", "too many open", "input/output error",
	"unknown ", "unrecognized", "invalid", "illegal", "unexpected", "syntax", "bad ",
	"missing", "not set", "unbound variable", "not defined", "expired", "corrupt", NULL
};
static const char *const errors[] = {
	"error", "fatal", "emerg", "alert", "crit", "panic", "exception", "cannot", "can't",
	"could not", "couldn't", "unable", "refused", "did not", "timed out", NULL
};
static const char *const failures[] = { "fail", "abort", "; see ", NULL };
/* With such a label a line is harmless, whatever words it has. */
static const char *const labels[] = {
	"warning:", "[warn", " warn ", "[notice]", "[note]", "[info]", "info:", " info ", "debug:",
	"[debug]", "hint:", "tolerated", "ignoring", NULL
};
/* How systemd and cmservice sum up a failure whose cause another line may have. */
static const char *const summaries[] = { EXIT_SUMMARY, TASK_SUMMARY, NULL };
/* The frames of a stack trace, and the source lines in it. */
static const char *const frames[] = { "at ", "File \"", "raise ", "throw ", "Traceback ", NULL };

static bool has_any(const char *text, const char *const *words)
{
	for (; *words; words++)
		if (strcasestr(text, *words))
			return true;
	return false;
}

static bool begins_with_any(const char *text, const char *const *words)
{
	for (; *words; words++)
		if (!strncmp(text, *words, strlen(*words)))
			return true;
	return false;
}

static bool has_letter(const char *text)
{
	for (; *text; text++)
		if (isalpha((u8)*text) || (u8)*text >= 0x80)
			return true;
	return false;
}

/* Skips "1798081830: ", and "2026-12-24 03:10:30.5 ", also with slashes, a T, a zone or []. */
static const char *after_time(const char *text)
{
	const char *at = text + (*text == '[');

	if (strspn(text, DIGITS) == EPOCH_DIGITS && !strncmp(text + EPOCH_DIGITS, ": ", 2))
		return text + EPOCH_DIGITS + 2;
	if (fnmatch("[12][0-9][0-9][0-9][-/][01][0-9][-/][0-3][0-9][ T]*[0-9]:[0-5][0-9]:*", at, 0))
		return text;
	at += strlen("2026-12-24 ");
	at += strspn(at, " ");
	at += strspn(at, DIGITS ":.,+-Z]");
	return at + strspn(at, " ");
}

/* cmservice writes "TIME SERVICE: TEXT", and "TIME SERVICE: UNIT.service: TEXT" for a unit. */
static struct line line_read(const char *raw, const char *service)
{
	const char *text = after_time(raw);
	size_t length = service ? strlen(service) : 0;

	if (!service || text == raw || strncmp(text, service, length) ||
	    strncmp(text + length, ": ", 2))
		return (struct line){ .text = text };
	text += length + 2;
	if (!fnmatch(ASSIST_ERROR_FROM "/*: *", text, 0))
		return (struct line){ .text = after_time(strstr(text, ": ") + 2),
				      .file = text + strlen(ASSIST_ERROR_FROM) };
	length = strcspn(text, " ");
	if (length < strlen(".service:") || !text[length] ||
	    strncmp(text + length - strlen(".service:"), ".service:", strlen(".service:")))
		return (struct line){ .text = text, .own = true };
	return (struct line){ .text = after_time(text + length + 1) };
}

static bool is_deciding(const struct line *line, u16 at)
{
	char reason[REASON_QUOTED + 1];

	base_str_print(reason, sizeof(reason), "%s", line[at].text + strlen(REASON));
	while (at--)
		if (line[at].own && strstr(line[at].text, reason))
			return true;
	return false;
}

/* @line: the newest first */
static enum rank rank_of(const struct line *line, u16 at)
{
	const char *text = line[at].text;

	if (!strncmp(text, REASON, strlen(REASON)) && text[strlen(REASON)])
		return is_deciding(line, at) ? RANK_DECIDING_REASON : RANK_REASON;
	if (!has_letter(text) || begins_with_any(text, frames))
		return RANK_NOTHING;
	if (has_any(text, summaries))
		return RANK_STATUS;
	if (has_any(text, labels))
		return line[at].own ? RANK_NOTHING : RANK_STATUS;
	if (has_any(text, causes))
		return RANK_CAUSE;
	if (has_any(text, errors))
		return RANK_ERROR;
	if (has_any(text, failures))
		return RANK_FAILURE;
	return line[at].own ? RANK_NOTHING : RANK_PLAIN;
}

/*
 * Of equal lines the last wins, because a program goes on after a harmless one.  But errors that
 * name no cause usually end in a summary, so of those the first wins.
 */
static int best_find(const struct line *line, u16 count, enum rank least)
{
	enum rank best = least;
	int found = -1;

	for (u16 at = 0; at < count; at++) {
		enum rank rank = rank_of(line, at);

		if (line[at].file && rank < RANK_FAILURE)
			continue;
		if (rank < best || (rank == best && found >= 0 && rank != RANK_ERROR))
			continue;
		best = rank;
		found = at;
	}
	return found;
}

static bool is_heading(const struct line *line)
{
	size_t length = strlen(line->text);

	return !line->own && length && strchr(":*", line->text[length - 1]) &&
	       !begins_with_any(line->text, frames);
}

/* The length of "[1234] " or "1234#1234: " at @text, or 0. */
static size_t process_id_size(const char *text)
{
	size_t digits = strspn(text + 1, DIGITS);

	if (*text == '[' && digits >= 3 && !strncmp(text + 1 + digits, "] ", 2))
		return digits + 3;
	digits = strspn(text, DIGITS);
	if (!digits || text[digits] != '#')
		return 0;
	digits += 1 + strspn(text + digits + 1, DIGITS);
	return strncmp(text + digits, ": ", 2) ? 0 : digits + 2;
}

static void append(char error[ASSIST_ERROR_MAX], const char *text)
{
	size_t used = strlen(error);

	if (!strncmp(text, REASON, strlen(REASON)))
		text += strlen(REASON);
	if (used && used < ASSIST_ERROR_MAX - 1)
		error[used++] = ' ';
	while (*text && used < ASSIST_ERROR_MAX - 1) {
		size_t skipped = !used || error[used - 1] == ' ' ? process_id_size(text) : 0;

		if (!skipped)
			error[used++] = *text;
		text += skipped ?: 1;
	}
	error[used] = '\0';
}

static void quote(char error[ASSIST_ERROR_MAX], const struct line *line, u16 count, int best)
{
	int first = best, last = best;

	for (int at = best + 1; at < count && at <= best + BODY_LINES && !line[best].own; at++)
		if (is_heading(&line[at]) && rank_of(line, (u16)at) >= RANK_FAILURE)
			first = at;
	if (first == best && is_heading(&line[best]))
		while (last && best - last < BODY_LINES && !line[last - 1].own)
			last--;
	if (line[best].file)
		base_str_print(error, ASSIST_ERROR_MAX, "%.*s says:",
			       (int)strcspn(line[best].file, ":"), line[best].file);
	for (int at = first; at >= last; at--)
		append(error, line[at].text);
}

static bool is_harmless(const struct line *line, u16 at)
{
	return rank_of(line, at) < RANK_FAILURE && !strstr(line[at].text, TASK_SUMMARY);
}

/* The last line may still be an error, in other words or in another language. */
static void none_say(char error[ASSIST_ERROR_MAX], const struct line *line, u16 count)
{
	u16 at = 0;

	while (at < count && (line[at].own || line[at].file || rank_of(line, at) == RANK_NOTHING))
		at++;
	base_str_print(error, ASSIST_ERROR_MAX, ASSIST_ERROR_NONE "%s",
		       at < count ? "; its last line was:" : "");
	if (at < count)
		append(error, line[at].text);
}

void assist_error_find(char *text, size_t size, const char *service, enum assist_error_scope scope,
		       char error[ASSIST_ERROR_MAX])
{
	const char *raw[LINES_MAX];
	struct line line[LINES_MAX];
	u16 count = assist_tail_of(text, size, service, raw,
				   scope == ASSIST_ERROR_RUN ? LINES_MAX : END_LINES);
	int best;

	error[0] = '\0';
	for (u16 i = 0; i < count; i++)
		line[i] = line_read(raw[i], service);
	/* Before cmservice's verdict on a long run, the log may have output of any age. */
	if (count && line[0].own && scope != ASSIST_ERROR_RUN)
		best = best_find(line, 1, RANK_STATUS);
	else if (scope == ASSIST_ERROR_VERDICT)
		best = -1;
	else
		best = best_find(line, count, scope == ASSIST_ERROR_RUN ? RANK_STATUS :
						RANK_FAILURE);
	if (best < 0)
		return;
	if (service && scope == ASSIST_ERROR_RUN && is_harmless(line, (u16)best))
		none_say(error, line, count);
	else
		quote(error, line, count, best);
}

bool assist_error_is_telling(const char *line)
{
	return rank_of(&(struct line){ .text = line }, 0) >= RANK_ERROR;
}

bool assist_error_same(const char *one, const char *other)
{
	for (;; one++, other++) {
		one += strspn(one, DIGITS);
		other += strspn(other, DIGITS);
		if (*one != *other || !*one)
			return *one == *other;
	}
}
