/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of worker_world.h, below one directory, and waiting for what they say. */
#ifndef WORKER_FILES_H
#define WORKER_FILES_H

#include <base/base.h>

#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "../base/growing_log.h"

#define WORLD		static __attribute__((unused))
#define PATIENCE_NS	(60 * BASE_NS_PER_S)

static char top[64];

WORLD char *in_top(const char *format, ...) __attribute__((format(printf, 1, 2)));

WORLD char *in_top(const char *format, ...)
{
	static __thread char path[8][200];
	static __thread int turn;
	char *out = path[turn++ & 7];
	va_list args;
	int used = snprintf(out, sizeof(path[0]), "%s/", top);

	va_start(args, format);
	vsnprintf(out + used, sizeof(path[0]) - (size_t)used, format, args);
	va_end(args);
	return out;
}

WORLD void put_file(const char *path, const char *text)
{
	FILE *file = fopen(path, "w");

	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

/* The first line, "" without one. */
WORLD const char *get_line(const char *path)
{
	static __thread char line[4][200];
	static __thread int turn;
	char *out = line[turn++ & 3];
	FILE *file = fopen(path, "r");

	out[0] = '\0';
	if (file && fgets(out, sizeof(line[0]), file))
		out[strcspn(out, "\n")] = '\0';
	if (file)
		fclose(file);
	return out;
}

/* What the daemon has said, for a failure that nobody was there to see. */
WORLD void log_show(void)
{
	char *text;

	if (growing_log_read(in_top("daemon.log"), &text) < 0)
		return;
	print_message("# %s\n", text);
	free(text);
}

#define until(condition) do {							\
	u64 until_start = base_clock_ns();					\
	while (!(condition)) {							\
		if (base_clock_ns() - until_start > PATIENCE_NS) {		\
			log_show();						\
			fail_msg("%s:%d: never: %s", __FILE__, __LINE__, #condition); \
		}								\
		poll(NULL, 0, 2);						\
	}									\
} while (0)

#endif
