// SPDX-License-Identifier: GPL-2.0-or-later
/* The file of all requests. When it is full, the one before it is given up. */
#include "cmomd.h"

#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <base/base_utf8.h>

#define FILE_MAX	(10 * 1024 * 1024)
#define LINE_BYTES	2048

static const char *file_path;
static int file_fd = -1;

int omd_log_open(const char *path)
{
	int fd = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NOCTTY, 0600);

	if (fd < 0)
		return -errno;
	if (file_fd >= 0)
		close(file_fd);
	file_fd = fd;
	file_path = path;
	return 0;
}

static void rotate(void)
{
	char former[BASE_PATH_MAX];
	struct stat file;

	if (fstat(file_fd, &file) || file.st_size < FILE_MAX)
		return;
	base_str_print(former, sizeof(former), "%s.1", file_path);
	if (!rename(file_path, former))
		omd_log_open(file_path);
}

static void line_write(const char *text)
{
	struct timespec now;
	char line[LINE_BYTES + 40];
	struct tm local;
	size_t size;

	if (file_fd < 0)
		return;
	clock_gettime(CLOCK_REALTIME, &now);
	localtime_r(&now.tv_sec, &local);
	size = strftime(line, sizeof(line), "%Y-%m-%d %H:%M:%S", &local);
	size += (size_t)snprintf(line + size, sizeof(line) - size, ".%03d %s",
				 (int)(now.tv_nsec / 1000000), text);
	/* What clients sent stays one line. */
	size = strlen(base_utf8_line(line));
	line[size++] = '\n';
	if (write(file_fd, line, size) > 0)
		rotate();
}

void omd_log_line(const char *format, ...)
{
	char text[LINE_BYTES];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	line_write(text);
}

void omd_log(enum base_log_level level, const char *format, ...)
{
	char text[LINE_BYTES];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	base_log(level, "%s", text);
	line_write(text);
}
