// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_link.h"

#include <errno.h>
#include <net/if.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* First word of a file, or -errno. */
static int word_read(const char *dir, const char *name, const char *file, char word[32])
{
	char path[256];
	FILE *in;
	int err;

	snprintf(path, sizeof(path), "%s/%s/%s", dir, name, file);
	in = fopen(path, "re");
	if (!in)
		return -errno;
	err = fscanf(in, "%31s", word) == 1 ? 0 : -EIO;
	fclose(in);
	return err;
}

/* Drivers that watch no link (RFC 2863's "unknown") are up when they are switched on. */
const char *cmcld_link_status(const char *dir, const char *name)
{
	char word[32];
	int err = word_read(dir, name, "operstate", word);

	if (err)
		return err == -ENOENT ? "down" : "unknown";
	if (!strcmp(word, "up"))
		return "up";
	if (strcmp(word, "unknown"))
		return "down";
	if (word_read(dir, name, "flags", word))
		return "unknown";
	return strtoul(word, NULL, 16) & IFF_UP ? "up" : "down";
}
