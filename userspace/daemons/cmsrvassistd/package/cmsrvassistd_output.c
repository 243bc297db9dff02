// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_socket.h"

#include <assist/assist_tail.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define TAIL_BYTES	8192

void assistd_output_send(const struct assistd_package *package, enum assist_output kind,
			 const char *line)
{
	char text[ASSIST_OUTPUT_MAX];
	struct assist_message message = {
		.head = { .type = ASSIST_OUTPUT, .run = package->run, .number = (s32)kind },
		.package.name = package->def.name, .text = text,
	};

	base_str_print(text, sizeof(text), "%s", line);
	if ((*text || kind == ASSIST_OUTPUT_ERROR) &&
	    package->assistd->takes & ASSIST_TAKES_OUTPUT)
		assistd_send(package->assistd, &message);
}

static u16 tail_read(const struct assistd_package *package, char text[TAIL_BYTES + 1],
		     const char *line[ASSIST_TAIL_LINES])
{
	int fd = open(package->def.log_file, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	ssize_t size = 0;
	struct stat st;

	if (fd < 0)
		return 0;
	if (!fstat(fd, &st) && S_ISREG(st.st_mode))
		size = pread(fd, text, TAIL_BYTES,
			     st.st_size > TAIL_BYTES ? st.st_size - TAIL_BYTES : 0);
	close(fd);
	return size > 0 ? assist_tail(text, (size_t)size, line) : 0;
}

void assistd_output_last(const struct assistd_package *package, char out[ASSIST_OUTPUT_MAX])
{
	const char *line[ASSIST_TAIL_LINES];
	char text[TAIL_BYTES + 1];

	base_str_print(out, ASSIST_OUTPUT_MAX, "%s", tail_read(package, text, line) ? line[0] : "");
}

void assistd_output_tail(const struct assistd_package *package, enum assist_output kind)
{
	const char *line[ASSIST_TAIL_LINES];
	char text[TAIL_BYTES + 1];

	for (u16 i = tail_read(package, text, line); i > 0; i--)
		assistd_output_send(package, kind, line[i - 1]);
}
