/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A real ext4 on a loop device, whose file lies in another ext4. Freezing that one makes the disk
 * silent: its next write hangs, and all requests behind it.
 */
#ifndef ASSISTD_DISKS_H
#define ASSISTD_DISKS_H

#include "assistd_mounts.h"

#include <fcntl.h>

static char disk[64];

/* A shell command in the world's directory, with the disk as $D. */
__attribute__((format(printf, 1, 2)))
WORLD int shell(const char *format, ...)
{
	char command[1000];
	int length = snprintf(command, sizeof(command), "cd %s || exit; D=%s; ", top, disk);
	va_list args;
	int status;
	pid_t pid;

	va_start(args, format);
	vsnprintf(command + length, sizeof(command) - (size_t)length, format, args);
	va_end(args);
	pid = fork();
	if (!pid) {
		execl("/bin/sh", "sh", "-c", command, NULL);
		_exit(127);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	return status;
}

/* Loop devices are the host's: the array is unmounted when the disk has been detached. */
WORLD int disks_down(void **state)
{
	if (disk[0])
		shell("fsfreeze -u array 2>/dev/null; blockdev --setrw $D; losetup -d $D");
	disk[0] = 0;
	return storage_down(state);
}

WORLD void disk_need(void)
{
	char *name;

	world_need();
	if (shell("mkdir array data && truncate -s 24M array.img && mkfs.ext4 -q array.img && "
		  "mount -o loop array.img array && truncate -s 8M array/disk && "
		  "mkfs.ext4 -q array/disk && losetup -f --show array/disk >name")) {
		print_message("# SKIP: no ext4 on loop devices\n");
		skip();
	}
	assert_true(base_file_read(path_in_top("name"), 64, &name) > 0);
	base_str_print(disk, sizeof(disk), "%s", base_str_trim(name));
	free(name);
}

WORLD void ready_for_stalls(void)
{
	hello_watch(5, ASSIST_STALL);
	expect(ASSIST_READY, 0);
}

WORLD void disk_package(struct assist_message *m, const char *device)
{
	static char log[100];

	package_init(m, ASSIST_START, 1);
	base_str_print(log, sizeof(log), "%s/web.log", top);
	m->package.log_file = log;
	word_add(m, ".storage_halt_timeout=1000");
	word_add(m, "fs_name=%s", device);
	word_add(m, ".fs_directory=%s/data", top);
	word_add(m, ".fs_type=ext4");
}

WORLD bool disk_is_free(void)
{
	int fd = open(disk, O_RDONLY | O_EXCL | O_CLOEXEC);

	if (fd >= 0)
		close(fd);
	return fd >= 0;
}

#endif
