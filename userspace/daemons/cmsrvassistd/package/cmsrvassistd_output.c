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
	if (*text && package->assistd->takes & ASSIST_TAKES_OUTPUT)
		assistd_send(package->assistd, &message);
}

void assistd_output_tail(const struct assistd_package *package, enum assist_output kind)
{
	int fd = open(package->def.log_file, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	const char *line[ASSIST_TAIL_LINES];
	char text[TAIL_BYTES + 1];
	ssize_t size = 0;
	struct stat st;

	if (fd < 0)
		return;
	if (!fstat(fd, &st) && S_ISREG(st.st_mode))
		size = pread(fd, text, TAIL_BYTES,
			     st.st_size > TAIL_BYTES ? st.st_size - TAIL_BYTES : 0);
	close(fd);
	for (u16 i = size > 0 ? assist_tail(text, (size_t)size, line) : 0; i > 0; i--)
		assistd_output_send(package, kind, line[i - 1]);
}
