// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Control groups, version 2: each service and each script in its own, so that it
 * can be ended as a whole however much it forks, and be found again by a
 * cmsrvassistd that was restarted.
 */
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_freeze.h"

#include <base/base.h>
#include <base/base_log.h>

#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define MOUNTS_MAX	(256U * 1024)
#define EVENTS_MAX	4096
#define DEPTH_MAX	100	/* of cgroups that a service makes below its own */

int assistd_cgroup_mount(char *out, size_t size)
{
	char *text, *line, *save = NULL, path[ASSISTD_PATH_MAX];
	ssize_t length = base_file_read("/proc/self/mountinfo", MOUNTS_MAX, &text);
	int err = -ENOENT;

	if (length < 0)
		return (int)length;
	for (line = strtok_r(text, "\n", &save); line; line = strtok_r(NULL, "\n", &save)) {
		if (!strstr(line, " - cgroup2 ") ||
		    sscanf(line, "%*s %*s %*s %*s %511s", path) != 1)
			continue;
		err = base_str_copy(out, size, path);
		break;
	}
	free(text);
	return err;
}

int assistd_cgroup_base(char *out, size_t size)
{
	char *text, *own, root[ASSISTD_PATH_MAX];
	ssize_t length;
	int err = assistd_cgroup_mount(root, sizeof(root));

	if (err)
		return err;
	length = base_file_read("/proc/self/cgroup", MOUNTS_MAX, &text);
	if (length < 0)
		return (int)length;
	own = strstr(text, "0::/");
	if (own) {
		own += strlen("0::");
		own[strcspn(own, "\n")] = 0;
		base_str_print(out, size, "%s%s", root, strcmp(own, "/") ? own : "");
	}
	free(text);
	return own ? 0 : -ENOENT;
}

/* pkg-<package>, and below it <part>; part NULL: the package as a whole. */
void assistd_cgroup_path(const struct assistd_package *package, const char *part,
			 char *out, size_t size)
{
	base_str_print(out, size, "%s/pkg-%s%s%s", package->limited ?
		       package->assistd->limited_cgroup : package->assistd->cgroup,
		       package->def.name, part ? "/" : "", part ? part : "");
}

/*
 * It must be new: what is born in a cgroup that was ever killed (cgroup.kill) dies
 * at birth on some kernels, and what still lives in it must not get company.
 */
int assistd_cgroup_make(const char *path)
{
	char parent[ASSISTD_PATH_MAX];
	char *slash;

	assistd_cgroup_remove(path);
	if (!mkdir(path, 0755))
		return 0;
	if (errno != ENOENT || base_str_copy(parent, sizeof(parent), path))
		return -errno;
	slash = strrchr(parent, '/');
	*slash = 0;
	if (mkdir(parent, 0755) && errno != EEXIST)
		return -errno;
	return mkdir(path, 0755) ? -errno : 0;
}

static int write_file(const char *directory, const char *name, const char *text)
{
	char path[ASSISTD_PATH_MAX];
	int fd, err = 0;

	base_str_print(path, sizeof(path), "%s/%s", directory, name);
	fd = open(path, O_WRONLY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	if (write(fd, text, strlen(text)) < 0)
		err = -errno;
	close(fd);
	return err;
}

void assistd_cgroup_kill(const char *path)
{
	int err = write_file(path, "cgroup.kill", "1");

	if (err && err != -ENOENT)
		base_log(BASE_LOG_ERROR, "%s: cannot kill: %s", path, strerror(-err));
}

void assistd_cgroup_freeze(const char *path, bool frozen)
{
	int err = write_file(path, "cgroup.freeze", frozen ? "1" : "0");

	if (err && err != -ENOENT)
		base_log(BASE_LOG_ERROR, "%s: cannot %s: %s", path, frozen ? "freeze" : "thaw",
			 strerror(-err));
}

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
	if (base_file_read(path, EVENTS_MAX, &text) < 0)
		return false;
	is_su = !strcmp(text, "su\n") || !strcmp(text, "runuser\n") || !strcmp(text, "sudo\n");
	free(text);
	base_str_print(path, sizeof(path), "/proc/%d/task/%d/children", pid, pid);
	length = is_su ? base_file_read(path, EVENTS_MAX, &text) : -1;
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

bool assistd_cgroup_holds(const char *path, pid_t pid)
{
	struct visit visit = { .process = process_seek, .wanted = pid };

	tree_visit(AT_FDCWD, path, 0, &visit);
	return visit.found;
}

void assistd_cgroup_ids(const char *path, void (*take)(void *arg, u64 id), void *arg)
{
	struct visit visit = { .id_take = take, .arg = arg };

	tree_visit(AT_FDCWD, path, 0, &visit);
}

static void process_pass(struct visit *visit, pid_t pid)
{
	visit->pid_take(visit->arg, pid);
}

void assistd_cgroup_processes(const char *path, void (*take)(void *arg, pid_t pid), void *arg)
{
	struct visit visit = { .process = process_pass, .pid_take = take, .arg = arg };

	tree_visit(AT_FDCWD, path, 0, &visit);
}

void assistd_cgroup_signal(const char *path, int signal)
{
	struct visit visit = { .process = process_signal, .wanted = signal };

	tree_visit(AT_FDCWD, path, 0, &visit);
}

void assistd_cgroup_move(const char *from, const char *to)
{
	struct visit visit = { .process = process_move };
	char name[ASSISTD_PATH_MAX + 32];

	base_str_print(name, sizeof(name), "%s/cgroup.procs", to);
	visit.wanted = open(name, O_WRONLY | O_CLOEXEC);
	if (visit.wanted < 0)
		return;
	tree_visit(AT_FDCWD, from, 0, &visit);
	close(visit.wanted);
}

bool assistd_cgroup_empty(const char *path)
{
	char name[ASSISTD_PATH_MAX], *text;
	ssize_t length;
	bool empty;

	base_str_print(name, sizeof(name), "%s/cgroup.events", path);
	length = base_file_read(name, EVENTS_MAX, &text);
	/* Only what is not there is certainly empty; -ENODEV: gone while read. */
	if (length == -ENOENT || length == -ENODEV)
		return true;
	if (length < 0) {
		base_log(BASE_LOG_ERROR, "%s: %s: assumed not to be empty", name,
			 strerror((int)-length));
		return false;
	}
	empty = strstr(text, "populated 0") != NULL;
	free(text);
	return empty;
}

bool assistd_cgroup_emptied(int fd)
{
	char text[256];
	ssize_t length = pread(fd, text, sizeof(text) - 1, 0);

	/* Gone with its last process; any other error tells nothing. */
	if (length < 0)
		return errno == ENODEV;
	text[length] = 0;
	return !length || strstr(text, "populated 0");
}

int assistd_cgroup_watch(const char *path)
{
	char name[ASSISTD_PATH_MAX];
	int fd;

	base_str_print(name, sizeof(name), "%s/cgroup.events", path);
	fd = open(name, O_RDONLY | O_CLOEXEC);
	return fd < 0 ? -errno : fd;
}

/* The cgroup and all below it; what is not empty stays. */
void assistd_cgroup_remove(const char *path)
{
	struct visit visit = { .remove = true };

	tree_visit(AT_FDCWD, path, 0, &visit);
}
