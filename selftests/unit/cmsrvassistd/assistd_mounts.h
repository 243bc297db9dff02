/* SPDX-License-Identifier: GPL-2.0-or-later */
/* File systems, their users and fake commands, for tests that run in a mount namespace. */
#ifndef ASSISTD_MOUNTS_H
#define ASSISTD_MOUNTS_H

#include "assistd_lvmd.h"

#include <sched.h>
#include <sys/mount.h>
#include <storage/mounts.h>

#define TOOLS	"/usr/local/sbin"

WORLD int storage_up(void **state)
{
	storage_timeout_us = purge_patience_us = 0;
	return world_up(state);
}

WORLD int storage_down(void **state)
{
	struct mounts mounts;

	lvmd_stop();
	assert_int_equal(mounts_read(&mounts, "/proc/self/mountinfo"), 0);
	for (u32 i = mounts.count; i--; )
		if (!strncmp(mounts.entry[i].point, top, strlen(top)))
			umount2(mounts.entry[i].point, MNT_DETACH);
	mounts_free(&mounts);
	umount2(TOOLS, MNT_DETACH);
	return world_down(state);
}

WORLD bool mounted(const char *name)
{
	struct mounts mounts;
	bool found;

	assert_int_equal(mounts_read(&mounts, "/proc/self/mountinfo"), 0);
	found = mounts_at(&mounts, path_in_top(name)) != NULL;
	mounts_free(&mounts);
	return found;
}

/* A command of this name that comes before the system's. */
WORLD void tool_write(const char *name, const char *text)
{
	char path[100];

	mkdir(path_in_top("tools"), 0755);
	base_str_print(path, sizeof(path), "tools/%s", name);
	script_write(path, text);
	assert_int_equal(mount(path_in_top("tools"), TOOLS, NULL, MS_BIND, NULL), 0);
}

WORLD void volume_add(struct assist_message *m, const char *directory)
{
	mkdir(path_in_top(directory), 0755);
	word_add(m, "fs_name=tmpfs");
	word_add(m, ".fs_directory=%s/%s", top, directory);
	word_add(m, ".fs_type=tmpfs");
	word_add(m, ".fs_mount_opt=-o size=1m");
}

WORLD void start(struct assist_message *m, enum pkg_outcome outcome)
{
	m->head.type = ASSIST_START;
	m->head.number = 0;
	put(m);
	expect(ASSIST_STARTED, outcome);
}

WORLD void halt(struct assist_message *m, enum pkg_outcome outcome)
{
	m->head.type = ASSIST_HALT;
	m->head.number = PKG_HALT_USER;
	put(m);
	expect(ASSIST_HALTED, outcome);
}

/* Someone with a working directory, and whether he is there when asked. */
WORLD pid_t user_start(const char *directory)
{
	int ready_fd[2];
	pid_t pid;
	char byte;

	assert_int_equal(pipe(ready_fd), 0);
	pid = fork();
	if (!pid) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (chdir(directory))
			_exit(1);
		dup2(ready_fd[1], 1);
		execl("/bin/sh", "sh", "-c", "echo x; exec sleep 1000 > /dev/null", NULL);
		_exit(1);
	}
	assert_int_equal(read(ready_fd[0], &byte, 1), 1);
	close(ready_fd[0]);
	close(ready_fd[1]);
	return pid;
}

WORLD bool user_lives(pid_t pid)
{
	return waitpid(pid, NULL, WNOHANG) == 0;
}

WORLD void user_end(pid_t pid)
{
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
}

#endif
