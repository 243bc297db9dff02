// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_hazard.h"

#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <base/base_shell.h>

void clconfd_hazard_mark(json_t *faults, const char *owner)
{
	json_object_set_new(json_array_get(faults, json_array_size(faults) - 1), "hazard",
			    utf8_string(owner));
}

/* In a sticky directory, such as /tmp, only its owner can replace a file. */
static bool is_open(const char *path)
{
	struct stat st;

	return !stat(path, &st) && st.st_mode & S_IWOTH &&
	       (S_ISREG(st.st_mode) || (S_ISDIR(st.st_mode) && !(st.st_mode & S_ISVTX)));
}

/* Cuts @path down to the file or directory in it that every user can write.  Return: false: none */
static bool open_part_find(char *path)
{
	while (*path == '/' && !is_open(path))
		*strrchr(path, '/') = '\0';
	return *path == '/';
}

void clconfd_hazard_program(json_t *faults, const char *owner, const char *subject,
			    const char *path)
{
	char part[PATH_MAX], word[BASE_PATH_MAX], text[CLCONFD_TEXT_MAX];

	base_str_print(part, sizeof(part), "%s", path);
	if (!open_part_find(part) && !(realpath(path, part) && open_part_find(part)))
		return;
	base_str_print(text, sizeof(text), "%s %s can be changed by every user, and runs as root; "
		       "run chmod o-w %s", subject, path,
		       base_shell_word(part, word, sizeof(word)));
	json_array_append_new(faults, utf8_pack("{s:s, s:o, s:s}", "severity", "warning", "text",
						utf8_string(text), "hazard", owner));
}
