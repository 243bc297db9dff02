/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A made sysfs, below the directory sys. */
#ifndef SCSI_SYSFS_H
#define SCSI_SYSFS_H

#include <base/base.h>

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static char sys[100];

static void make(const char *path, const char *text)
{
	char full[300];
	FILE *file;

	snprintf(full, sizeof(full), "%s/%s", sys, path);
	for (char *slash = strchr(full + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		mkdir(full, 0755);
		*slash = '/';
	}
	if (!text) {
		mkdir(full, 0755);
		return;
	}
	file = fopen(full, "w");
	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

static void link_to(const char *path, const char *target)
{
	char full[300];

	make(path, NULL);
	snprintf(full, sizeof(full), "%s/%s", sys, path);
	rmdir(full);
	assert_int_equal(symlink(target, full), 0);
}

static __attribute__((unused)) void device(const char *name, const char *number)
{
	char path[100], target[100];

	snprintf(path, sizeof(path), "devices/%s/slaves", name);
	make(path, NULL);
	snprintf(target, sizeof(target), "../../devices/%s", name);
	snprintf(path, sizeof(path), "class/block/%s", strrchr(name, '/') ?
		 strrchr(name, '/') + 1 : name);
	link_to(path, target);
	snprintf(path, sizeof(path), "dev/block/%s", number);
	link_to(path, target);
	snprintf(path, sizeof(path), "devices/%s/dev", name);
	make(path, number);
}

/* As the kernel has read it: VPD page 0x80. */
static __attribute__((unused)) void serial_make(const char *directory, const char *serial)
{
	char path[500], page[64] = { 0, (char)0x80 };
	size_t length = strlen(serial);

	page[3] = (char)length;
	memcpy(page + 4, serial, length);
	snprintf(path, sizeof(path), "%s/%s/vpd_pg80", sys, directory);
	assert_int_equal(base_file_write(path, page, 4 + length, 0444), 0);
}

static int remove_all(const char *path)
{
	pid_t pid = fork();
	int status = -1;

	if (!pid) {
		execlp("rm", "rm", "-rf", path, NULL);
		_exit(1);
	}
	waitpid(pid, &status, 0);
	return status;
}

#endif
