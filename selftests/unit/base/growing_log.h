/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef GROWING_LOG_H
#define GROWING_LOG_H

#include <base/base.h>

/* As base_file_read(), for a log to which a daemon may add a line meanwhile. */
static inline ssize_t growing_log_read(const char *path, char **out)
{
	ssize_t size;

	do {
		size = base_file_read(path, 10 << 20, out);
	} while (size == -EAGAIN);
	return size;
}

#endif
