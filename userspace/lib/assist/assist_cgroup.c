// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_cgroup.h"

#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define PROC_TEXT_MAX	4096
#define DEPTH_MAX	100	/* of cgroups that a service makes below its own */

/* What to do in each cgroup of a tree: services may make their own below theirs. */
struct visit {
	void (*process)(struct visit *visit, pid_t pid);
	void (*id_take)(void *arg, u64 id);
	void (*pid_take)(void *arg, pid_t pid);
	void *arg;
	int wanted;		/* pid, signal or descriptor */
	bool found;
	bool remove;
};

static void process_seek(struct visit *visit, pid_t pid)
{
	visit->found |= pid == visit->wanted;
}

/* su kills its command 2 s after a SIGTERM, which sudo passes on. Both end with their command. */
static bool waits_for_command(pid_t pid)
{
	char path[64], *text;
	ssize_t length;
	bool is_su;

	base_str_print(path, sizeof(path), "/proc/%d/comm", pid);
	if (base_file_read(path, PROC_TEXT_MAX, &text) < 0)
		return false;
	is_su = !strcmp(text, "su\n") || !strcmp(text, "runuser\n") || !strcmp(text, "sudo\n");
	free(text);
	base_str_print(path, sizeof(path), "/proc/%d/task/%d/children", pid, pid);
	length = is_su ? base_file_read(path, PROC_TEXT_MAX, &text) : -1;
	if (length >= 0)
		free(text);
	return length > 0;
}

static void process_signal(struct visit *visit, pid_t pid)
{
	if (!waits_for_command(pid))
		kill(pid, visit->wanted);
}

static void process_move(struct visit *visit, pid_t pid)
{
	dprintf(visit->wanted, "%d", pid);
}

/* A threaded cgroup refuses to be read; its domain, further up, lists them all. */
static void processes_visit(int directory, struct visit *visit)
{
	int fd = openat(directory, "cgroup.procs", O_RDONLY | O_CLOEXEC), pid;
	FILE *file = fd < 0 ? NULL : fdopen(fd, "r");

	if (!file) {
		if (fd >= 0)
			close(fd);
		return;
	}
	/* 0: of a pid namespace that is not seen from here. */
	while (fscanf(file, "%d", &pid) == 1)
		if (pid > 0)
			visit->process(visit, pid);
	fclose(file);
}

/* The deepest first, so that what is empty can be removed on the way up. */
static void tree_visit(int parent, const char *name, unsigned int depth, struct visit *visit)
{
	int fd = openat(parent, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	DIR *directory = fd < 0 ? NULL : fdopendir(fd);
	struct dirent *entry;
	struct stat st;

	if (!directory) {
		if (fd >= 0)
			close(fd);
		return;
	}
	while (depth < DEPTH_MAX && (entry = readdir(directory)))
		if (entry->d_type == DT_DIR && strcmp(entry->d_name, ".") &&
		    strcmp(entry->d_name, ".."))
			tree_visit(fd, entry->d_name, depth + 1, visit);
	if (visit->process)
		processes_visit(fd, visit);
	if (visit->id_take && !fstat(fd, &st))
		visit->id_take(visit->arg, st.st_ino);
	closedir(directory);
	if (visit->remove)
		unlinkat(parent, name, AT_REMOVEDIR);
}

bool assist_cgroup_holds(const char *path, pid_t pid)
{
	struct visit visit = { .process = process_seek, .wanted = pid };

	tree_visit(AT_FDCWD, path, 0, &visit);
	return visit.found;
}

void assist_cgroup_ids(const char *path, void (*take)(void *arg, u64 id), void *arg)
{
	struct visit visit = { .id_take = take, .arg = arg };

	tree_visit(AT_FDCWD, path, 0, &visit);
}

static void process_pass(struct visit *visit, pid_t pid)
{
	visit->pid_take(visit->arg, pid);
}

void assist_cgroup_processes(const char *path, void (*take)(void *arg, pid_t pid), void *arg)
{
	struct visit visit = { .process = process_pass, .pid_take = take, .arg = arg };

	tree_visit(AT_FDCWD, path, 0, &visit);
}

void assist_cgroup_signal(const char *path, int signal)
{
	struct visit visit = { .process = process_signal, .wanted = signal };

	tree_visit(AT_FDCWD, path, 0, &visit);
}

void assist_cgroup_move(const char *from, const char *to)
{
	struct visit visit = { .process = process_move };
	char name[BASE_PATH_MAX];

	base_str_print(name, sizeof(name), "%s/cgroup.procs", to);
	visit.wanted = open(name, O_WRONLY | O_CLOEXEC);
	if (visit.wanted < 0)
		return;
	tree_visit(AT_FDCWD, from, 0, &visit);
	close(visit.wanted);
}

void assist_cgroup_remove(const char *path)
{
	struct visit visit = { .remove = true };

	tree_visit(AT_FDCWD, path, 0, &visit);
}
