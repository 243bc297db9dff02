// SPDX-License-Identifier: GPL-2.0-or-later
#include "disk_gate.h"
#include "scsi_attribute.h"

#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define GATE_FILE	"tocsin_gate"
#define DEPTH_MAX	12

/* The directories of the devices right below a disk: NVMe's hidden paths, or its slaves. */
static glob_t lower_of(const char *sys, const char *name)
{
	unsigned int subsystem, namespace;
	char pattern[BASE_PATH_MAX];
	glob_t found = { 0 };

	if (sscanf(name, "nvme%un%u", &subsystem, &namespace) == 2)
		base_str_print(pattern, sizeof(pattern), "%s/class/block/nvme%uc*n%u", sys,
			       subsystem, namespace);
	else
		base_str_print(pattern, sizeof(pattern), "%s/class/block/%s/slaves/*", sys, name);
	glob(pattern, GLOB_NOESCAPE, NULL, &found);
	return found;
}

static void word_write(const char *directory, bool reserved)
{
	char path[BASE_PATH_MAX];
	int fd;

	base_str_print(path, sizeof(path), "%s/" GATE_FILE, directory);
	fd = open(path, O_WRONLY | O_TRUNC | O_CLOEXEC);
	if (fd < 0)
		return;
	dprintf(fd, "%s\n", reserved ? "reserved" : "unreserved");
	close(fd);
}

static void path_tell(const char *sys, const struct scsi_path *path, bool reserved)
{
	char directory[BASE_PATH_MAX], birth[32];
	glob_t hidden;

	base_str_print(directory, sizeof(directory), "%s/class/block/%s", sys, path->name);
	scsi_attribute_read(directory, "diskseq", birth, sizeof(birth));
	/* Another disk may have got the name. */
	reserved &= strtoull(birth, NULL, 10) == path->birth;
	word_write(directory, reserved);
	hidden = lower_of(sys, path->name);
	for (size_t i = 0; i < hidden.gl_pathc; i++)
		word_write(hidden.gl_pathv[i], reserved);
	globfree(&hidden);
}

void disk_gate_tell(const char *sys, const struct scsi_disk *disk, bool reserved)
{
	for (unsigned int i = 0; i < disk->path_count; i++)
		path_tell(sys, &disk->path[i], reserved);
}

static bool device_waits(const char *sys, const char *name, int depth)
{
	char directory[BASE_PATH_MAX], word[16];
	bool waits = false;
	glob_t lower;

	base_str_print(directory, sizeof(directory), "%s/class/block/%s", sys, name);
	scsi_attribute_read(directory, "partition", word, sizeof(word));
	scsi_attribute_read(directory, *word ? "../" GATE_FILE : GATE_FILE, word, sizeof(word));
	if (*word || depth == DEPTH_MAX)
		return !strcmp(word, "waits");
	lower = lower_of(sys, name);
	for (size_t i = 0; !waits && i < lower.gl_pathc; i++)
		waits = device_waits(sys, strrchr(lower.gl_pathv[i], '/') + 1, depth + 1);
	globfree(&lower);
	return waits;
}

bool disk_gate_waits(const char *sys, const char *name)
{
	return device_waits(sys, name, 0);
}
