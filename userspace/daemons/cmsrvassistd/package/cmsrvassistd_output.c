// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_scribe.h"
#include "cmsrvassistd_socket.h"

#include <assist/assist_error.h>
#include <assist/assist_tail.h>
#include <base/base_utf8.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define TAIL_BYTES	8192

void assistd_output_send(const struct assistd_package *package, unsigned int kind,
			 const char *line)
{
	char text[ASSIST_OUTPUT_MAX];
	struct assist_message message = {
		.head = { .type = ASSIST_OUTPUT, .run = package->run, .number = (s32)kind },
		.package.name = package->def.name, .text = text,
	};

	base_str_print(text, sizeof(text), "%s", line);
	base_utf8_line(text);
	if (*text || kind == ASSIST_OUTPUT_ERROR || kind == ASSIST_OUTPUT_PROBE)
		assistd_send(package->assistd, &message);
}

static ssize_t end_read(const struct assistd_scribe_task *task, char *answer)
{
	int fd = open(task->log, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	off_t most = (off_t)task->room;
	ssize_t got = 0;
	struct stat st;

	if (fd < 0)
		return 0;
	if (!fstat(fd, &st) && S_ISREG(st.st_mode) && st.st_mtime >= task->since)
		got = pread(fd, answer, task->room, st.st_size > most ? st.st_size - most : 0);
	close(fd);
	return got;
}

size_t assistd_output_read(const struct assistd_package *package, char *text, size_t room,
			   time_t since)
{
	struct assistd_scribe_task task = { .work = end_read, .room = room - 1, .since = since };
	ssize_t got = assistd_scribe_call(package->def.log_file, &task, text);
	size_t size;

	if (got <= 0)
		return 0;
	size = base_utf8_clean(text, (size_t)got);
	text[size] = '\0';
	return size;
}

/* @line: the newest first. Return: how many. */
static u16 tail_read(const struct assistd_package *package,
		     char line[ASSIST_TAIL_LINES][ASSIST_OUTPUT_MAX])
{
	const char *printed[ASSIST_TAIL_LINES];
	char text[TAIL_BYTES + 1];
	size_t size = assistd_output_read(package, text, sizeof(text), 0);
	u16 count;

	if (!size)
		return 0;
	count = assist_tail(text, size, printed);
	for (u16 i = 0; i < count; i++)
		base_str_print(line[i], ASSIST_OUTPUT_MAX, "%s", printed[i]);
	return count;
}

void assistd_output_last(const struct assistd_package *package, char out[ASSIST_OUTPUT_MAX])
{
	char line[ASSIST_TAIL_LINES][ASSIST_OUTPUT_MAX];

	base_str_print(out, ASSIST_OUTPUT_MAX, "%s", tail_read(package, line) ? line[0] : "");
}

void assistd_output_tail(const struct assistd_package *package, enum assist_output kind)
{
	char line[ASSIST_TAIL_LINES][ASSIST_OUTPUT_MAX];

	for (u16 i = tail_read(package, line); i > 0; i--)
		assistd_output_send(package, kind, line[i - 1]);
}
