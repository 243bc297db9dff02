// SPDX-License-Identifier: GPL-2.0-or-later
/* What all commands share at the terminal: options, messages, questions. */
#include "cmd.h"
#include "cmd_foreign.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <base/base_utf8.h>
#include <base/version.h>
#include <unistd.h>

/* How often a log gets a line that only counts on. */
#define SAME_LINE_S	10
/* No letter stands for --version. */
#define VERSION		256

const char *cmd_name = "tocsin";
static bool progress_shown;
static bool progress_lines;
static bool notes_asked;
static char held_note[512];

static void complain(const char *format, va_list args)
{
	char *text;

	if (vasprintf(&text, format, args) < 0)
		text = NULL;
	cmd_progress_end();
	fflush(stdout);
	fprintf(stderr, "%s: %s\n", cmd_name, text ? base_utf8_plain(text) : "out of memory");
	free(text);
}

int cmd_error(const char *format, ...)
{
	va_list args;

	va_start(args, format);
	complain(format, args);
	va_end(args);
	return CMD_FAILED;
}

int cmd_usage_error(const char *format, ...)
{
	va_list args;

	va_start(args, format);
	complain(format, args);
	va_end(args);
	fprintf(stderr, "%s: see %s --help\n", cmd_name, cmd_name);
	return CMD_USAGE;
}

static bool notes_wanted(void)
{
	return notes_asked || isatty(STDERR_FILENO);
}

void cmd_notes_want(void)
{
	notes_asked = true;
	if (*held_note)
		cmd_error("%s", held_note);
	*held_note = '\0';
}

void cmd_note(const char *format, ...)
{
	va_list args;

	va_start(args, format);
	if (notes_wanted())
		complain(format, args);
	else
		vsnprintf(held_note, sizeof(held_note), format, args);
	va_end(args);
}

int cmd_help_print(const struct cmd_help *help)
{
	const char *line = help->usage;
	const char *head = "usage: ";

	do {
		size_t length = strcspn(line, "\n");

		printf("%s%s%s%.*s\n", head, cmd_name, length ? " " : "", (int)length, line);
		head = "       ";
		line += length + (line[length] == '\n');
	} while (*line);
	printf("\n%s", help->text);
	if (help->examples)
		printf("\nExamples:\n%s", help->examples);
	return CMD_OK;
}

/* "-C -v": the argument was forgotten, and getopt has taken the next option for it. */
static bool took_option(char **argv, const char *options)
{
	return optarg && optarg == argv[optind - 1] && optarg[0] == '-' &&
	       isalpha((unsigned char)optarg[1]) && !optarg[2] && strchr(options, optarg[1]);
}

int cmd_option(int argc, char **argv, const char *options, const struct option *longs,
	       const struct cmd_help *help)
{
	static const struct option none;
	struct option table[32] = {
		{ "help", no_argument, NULL, 'h' }, { "version", no_argument, NULL, VERSION },
	};
	char shorts[64];
	int used = 2;
	int option;

	for (const struct option *o = longs ? longs : &none; o->name && used < 31; o++)
		table[used++] = *o;
	snprintf(shorts, sizeof(shorts), "%s:%sh", *options == '+' ? "+" : "",
		 options + (*options == '+'));
	opterr = 0;
	option = getopt_long(argc, argv, shorts, table, NULL);
	if ((option == 'h' && !optarg) || (option == ':' && optopt == 'h')) {
		cmd_help_print(help);
		fflush(stdout);
		exit(CMD_OK);
	}
	if (option == VERSION)
		exit(puts(TOCSIN_VERSION) < 0 || fflush(stdout) ? CMD_FAILED : CMD_OK);
	if (option == ':')
		exit(cmd_usage_error("%s needs an argument", argv[optind - 1]));
	if (option != -1 && took_option(argv, shorts))
		exit(cmd_usage_error("%s needs an argument; %s is an option", argv[optind - 2],
				     optarg));
	if (option == '?' && cmd_foreign_reason(argv[0], optopt))
		exit(cmd_usage_error("there is no option -%c: %s", optopt,
				     cmd_foreign_reason(argv[0], optopt)));
	if (option == '?' && optopt)
		exit(cmd_usage_error("there is no option -%c", optopt));
	if (option == '?')
		exit(cmd_usage_error("there is no option %s", argv[optind - 1]));
	return option;
}

int cmd_format_parse(const char *text, enum cmd_format *format)
{
	static const char *const names[] = { "table", "line", "json" };

	for (int i = 0; i < 3; i++) {
		if (!strcmp(text, names[i])) {
			*format = i;
			return 0;
		}
	}
	return cmd_usage_error("-f %s: the formats are table, line and json", text);
}

bool cmd_verbose(void)
{
	progress_lines = true;
	cmd_notes_want();
	return true;
}

static bool differs_in_numbers_only(const char *one, const char *other)
{
	for (;; one++, other++) {
		while (isdigit((unsigned char)*one))
			one++;
		while (isdigit((unsigned char)*other))
			other++;
		if (*one != *other)
			return false;
		if (!*one)
			return true;
	}
}

static void progress_line(const char *text)
{
	static char last[512];
	static time_t last_s;
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	if (differs_in_numbers_only(text, last) && now.tv_sec < last_s + SAME_LINE_S)
		return;
	snprintf(last, sizeof(last), "%s", text);
	last_s = now.tv_sec;
	fflush(stdout);
	fprintf(stderr, "%s\n", text);
}

/* A line that wraps could not be wiped out again. */
static int columns(void)
{
	struct winsize size;

	return !ioctl(STDERR_FILENO, TIOCGWINSZ, &size) && size.ws_col ? size.ws_col : 80;
}

void cmd_progress(const char *format, ...)
{
	bool terminal = isatty(STDERR_FILENO);
	char text[512];
	va_list args;

	if (!terminal && !progress_lines)
		return;
	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	base_utf8_plain(text);
	if (!terminal) {
		progress_line(text);
		return;
	}
	fprintf(stderr, "\r\033[K%.*s", columns() - 1, text);
	fflush(stderr);
	progress_shown = true;
}

void cmd_progress_end(void)
{
	if (progress_shown)
		fputs("\r\033[K", stderr);
	progress_shown = false;
}

bool cmd_confirm(const char *format, ...)
{
	char answer[16];
	va_list args;

	cmd_progress_end();
	for (;;) {
		va_start(args, format);
		vprintf(format, args);
		va_end(args);
		printf(" [y/n] ");
		fflush(stdout);
		if (!fgets(answer, sizeof(answer), stdin)) {
			putchar('\n');
			fflush(stdout);
			cmd_error("no answer to the question; -f answers yes");
			return false;
		}
		if (!strchr(answer, '\n'))
			continue;
		if (!strcasecmp(answer, "y\n") || !strcasecmp(answer, "yes\n"))
			return true;
		if (!strcasecmp(answer, "n\n") || !strcasecmp(answer, "no\n"))
			return false;
	}
}

const char *cmd_path(const char *dir, const char *name)
{
	static char paths[8][512];
	static unsigned int next;
	const char *other = getenv(!strcmp(dir, CMD_ETC) ? "TOCSIN_ETC" : "TOCSIN_RUN");
	char *path = paths[next++ % 8];

	snprintf(path, sizeof(paths[0]), "%s/%s", other && *other ? other : dir, name);
	return path;
}
