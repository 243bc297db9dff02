// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_lines.h"

#include <ctype.h>
#include <stdlib.h>

ssize_t base_lines_read(const char *path, size_t max, u64 wait_ns, char **out)
{
	ssize_t size = base_file_read_within(path, max, wait_ns, out);

	if (size < 0)
		return size;
	for (size_t at = strlen(*out); at < (size_t)size; at++) {
		if (!(*out)[at])
			continue;
		explicit_bzero(*out, (size_t)size);
		free(*out);
		*out = NULL;
		return -EILSEQ;
	}
	return size;
}

char *base_lines_next(char **rest)
{
	static const char mark[] = "\xef\xbb\xbf";
	char *line = *rest, *end;

	if (!line)
		return NULL;
	end = line + strcspn(line, "\r\n");
	*rest = *end ? end + 1 + (end[0] == '\r' && end[1] == '\n') : NULL;
	*end = '\0';
	return strncmp(line, mark, strlen(mark)) ? line : line + strlen(mark);
}

static char *value_of(char *text)
{
	char *close = *text == '"' || *text == '\'' ? strchr(text + 1, *text) : NULL;

	if (close && strchr("#", close[1 + strspn(close + 1, " \t")])) {
		*close = '\0';
		return text + 1;
	}
	for (char *at = text; *at; at++)
		if (isblank((unsigned char)at[0]) && at[1] == '#')
			at[1] = '\0';
	return base_str_trim(text);
}

int base_lines_setting(char *line, char **name, char **value)
{
	static const char export[] = "export ";

	*name = base_str_trim(line);
	if (!**name || **name == '#')
		return -ENODATA;
	*value = strchr(*name, '=');
	if (!*value)
		return -EINVAL;
	*(*value)++ = '\0';
	if (!strncmp(*name, export, strlen(export)))
		*name += strlen(export);
	*name = base_str_trim(*name);
	*value = value_of(base_str_trim(*value));
	return 0;
}
