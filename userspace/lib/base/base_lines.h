/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Text files as editors save them: any line ends, with or without a byte-order mark. */
#ifndef TOCSIN_BASE_LINES_H
#define TOCSIN_BASE_LINES_H

#include "base.h"

/* base_file_read_within() for text.  -EILSEQ: text follows a NUL byte, as in UTF-16. */
ssize_t base_lines_read(const char *path, size_t max, u64 wait_ns, char **out);

/**
 * base_lines_next - cut off the next line, as strsep() does
 * A line ends with LF, CR LF or CR.  A byte-order mark at its start is left out.
 * Return: the line; NULL after the last one.
 */
char *base_lines_next(char **rest);

/**
 * base_lines_setting - take a line NAME=value apart, in place
 * As in a shell, "export" may stand before it, a comment after it, and the value in quotes.
 * Return: 0; -ENODATA: an empty line or a comment; -EINVAL: it has no "=", and *@name is all of it.
 */
int base_lines_setting(char *line, char **name, char **value);

#endif
