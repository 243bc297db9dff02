// SPDX-License-Identifier: GPL-2.0-or-later
#include "mounts.h"

#include <string.h>

static bool is_word(const char *text, size_t length, const char *word)
{
	return strlen(word) == length && !strncmp(text, word, length);
}

/* Of "-o ro,noatime" or "-r"; the last word on it counts. */
static bool is_read_only(const char *options)
{
	bool read_only = false;

	while (options && *options) {
		size_t length = strcspn(options, ", \t");

		if (is_word(options, length, "ro") || is_word(options, length, "-r") ||
		    is_word(options, length, "-oro") || is_word(options, length, "--read-only"))
			read_only = true;
		else if (is_word(options, length, "rw") || is_word(options, length, "-w"))
			read_only = false;
		options += length + !!options[length];
	}
	return read_only;
}

enum mounts_bind mounts_bind_kind(const char *options)
{
	enum mounts_bind kind = MOUNTS_NO_BIND;

	while (options && *options) {
		size_t length;

		if (!strncmp(options, "-o", 2) || !strncmp(options, "--", 2))
			options += 2;
		length = strcspn(options, ", \t");
		if (is_word(options, length, "rbind") || is_word(options, length, "-R"))
			return MOUNTS_RBIND;
		if (is_word(options, length, "bind") || is_word(options, length, "-B"))
			kind = MOUNTS_BIND;
		options += length + !!options[length];
	}
	return kind;
}

bool mounts_is_exclusive(const char *source, const char *type, const char *options)
{
	static const char *const shared[] = {
		"nfs", "nfs4", "cifs", "tmpfs", "none", "gfs2", "ocfs2", "iso9660", "squashfs",
	};

	if (!type || (source[0] != '/' && !strchr(source, '=')) || mounts_bind_kind(options))
		return false;
	for (size_t i = 0; i < sizeof(shared) / sizeof(shared[0]); i++)
		if (!strcmp(type, shared[i]))
			return false;
	return !is_read_only(options);
}
