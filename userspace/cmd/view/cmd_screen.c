// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_screen.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <unistr.h>

/* A screen of its own, no cursor; and back. */
static const char enter[] = "\033[?1049h\033[?25l";
static const char leave[] = "\033[?25h\033[?1049l";
static const int ends[] = { SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGTSTP };

static bool on_terminal;

static bool put(const char *text, size_t size)
{
	while (size) {
		ssize_t done = write(STDOUT_FILENO, text, size);

		if (done < 0 && errno != EINTR)
			return false;
		text += done > 0 ? done : 0;
		size -= done > 0 ? (size_t)done : 0;
	}
	return true;
}

static void handle(int number, void (*handler)(int))
{
	struct sigaction action = { .sa_handler = handler };

	sigaction(number, &action, NULL);
}

/* The signal comes again when this returns, and then does what it always does. */
static void on_end(int number)
{
	int saved = errno;

	put(leave, sizeof(leave) - 1);
	handle(number, SIG_DFL);
	raise(number);
	errno = saved;
}

static void on_continue(int number)
{
	int saved = errno;

	handle(SIGTSTP, on_end);
	put(enter, sizeof(enter) - 1);
	errno = saved;
}

/* Ends the wait for news, so that the picture is drawn anew. */
static void on_resize(int number)
{
}

bool screen_open(void)
{
	const char *kind = getenv("TERM");

	on_terminal = isatty(STDOUT_FILENO) && kind && *kind && strcmp(kind, "dumb");
	if (!on_terminal)
		return false;
	for (size_t i = 0; i < sizeof(ends) / sizeof(ends[0]); i++)
		handle(ends[i], on_end);
	handle(SIGCONT, on_continue);
	handle(SIGWINCH, on_resize);
	put(enter, sizeof(enter) - 1);
	return true;
}

void screen_close(void)
{
	if (on_terminal)
		put(leave, sizeof(leave) - 1);
	on_terminal = false;
}

/* One line of less than @columns characters, so that it does not wrap. Text of users cannot
 * steer the terminal. */
static const char *draw_line(FILE *out, const char *text, int columns)
{
	for (; *text && *text != '\n'; text++) {
		bool first = u8_strmblen((const uint8_t *)text) > 0;

		if (first && --columns <= 0)
			break;
		fputc((unsigned char)*text < ' ' || *text == 0x7f ? '?' : *text, out);
	}
	text += strcspn(text, "\n");
	return *text ? text + 1 : text;
}

static unsigned int lines_in(const char *text)
{
	unsigned int lines = 0;

	for (; *text; text++)
		lines += *text == '\n';
	return lines;
}

static bool draw(const char *head, const char *text)
{
	struct winsize size = { 0 };
	int columns = 80, row = 2, rows = 24;
	char *picture = NULL;
	size_t length;
	FILE *out = open_memstream(&picture, &length);
	bool done;

	if (!out)
		return false;
	if (!ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) && size.ws_col && size.ws_row) {
		columns = size.ws_col;
		rows = size.ws_row;
	}
	fputs("\033[H", out);
	draw_line(out, head, columns);
	fputs("\033[K", out);
	for (; *text && row <= rows; row++) {
		fputs("\n", out);
		if (row == rows && lines_in(text) > 1) {
			char more[64];

			snprintf(more, sizeof(more), "... %u more lines", lines_in(text));
			draw_line(out, more, columns);
		} else {
			text = draw_line(out, text, columns);
		}
		fputs("\033[K", out);
	}
	fputs("\033[J", out);
	fclose(out);
	done = put(picture, length);
	free(picture);
	return done;
}

bool screen_show(const char *head, const char *text)
{
	static char *last;

	if (on_terminal)
		return draw(head, text);
	if (last && !strcmp(last, text))
		return true;
	free(last);
	last = strdup(text);
	return put(text, strlen(text));
}
