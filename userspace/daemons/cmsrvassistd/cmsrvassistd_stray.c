// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Whoever opens a session (su -, runuser -l: pam_systemd) is moved by systemd into a
 * scope of his own, out of the cgroup of his service.  Before a service is ended, the
 * processes of such scopes are brought back, so that it ends as a whole.
 */
#include "cmsrvassistd.h"

#include <base/base.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define PROC_TEXT_MAX	(64 * 1024)
#define DEPTH_MAX	50

/* The end of the last scope in a cgroup's path; NULL: there is none, or it is init's. */
static char *scope_end(char *path)
{
	char *end = NULL;

	for (char *at = path; (at = strstr(at, ".scope")); ) {
		at += strlen(".scope");
		if (!*at || *at == '/')
			end = at;
	}
	if (end && end - path >= 11 && !strncmp(end - 11, "/init.scope", 11))
		return NULL;
	return end;
}

/* The scope that a process is in, as a directory. */
static bool scope_of(pid_t pid, char *out, size_t size)
{
	char name[64], root[ASSISTD_PATH_MAX], *text, *own, *end = NULL;

	base_str_print(name, sizeof(name), "/proc/%d/cgroup", pid);
	if (base_file_read(name, PROC_TEXT_MAX, &text) < 0)
		return false;
	own = strstr(text, "0::/");
	if (own) {
		own += strlen("0::");
		own[strcspn(own, "\n")] = 0;
		end = scope_end(own);
	}
	if (end)
		*end = 0;
	if (end && !assistd_cgroup_mount(root, sizeof(root)))
		base_str_print(out, size, "%s%s", root, own);
	else
		end = NULL;
	free(text);
	return end != NULL;
}

static void scope_recall(const char *service, pid_t pid)
{
	char scope[2 * ASSISTD_PATH_MAX], back[ASSISTD_PATH_MAX + 16];

	/* Scopes that a service made below its own cgroup are where they should be; one that
	 * this daemon was started in (by hand) is not the service's. */
	if (!scope_of(pid, scope, sizeof(scope)) || !strncmp(scope, service, strlen(service)) ||
	    assistd_cgroup_holds(scope, getpid()))
		return;
	base_str_print(back, sizeof(back), "%s/returned", service);
	if (!mkdir(back, 0755) || errno == EEXIST)
		assistd_cgroup_move(scope, back);
}

static void recall(const char *service, pid_t pid, unsigned int depth)
{
	char name[80], *text, *at, *save = NULL;
	u64 child;

	scope_recall(service, pid);
	base_str_print(name, sizeof(name), "/proc/%d/task/%d/children", pid, pid);
	if (depth == DEPTH_MAX || base_file_read(name, PROC_TEXT_MAX, &text) < 0)
		return;
	for (at = strtok_r(text, " ", &save); at; at = strtok_r(NULL, " ", &save))
		if (!base_str_u64(at, 1, INT32_MAX, &child))
			recall(service, (pid_t)child, depth + 1);
	free(text);
}

void assistd_stray_recall(const struct assistd_process *process)
{
	char path[ASSISTD_PATH_MAX];

	if (!process->pid)
		return;
	assistd_service_path(process->package, process->service, path, sizeof(path));
	recall(path, process->pid, 0);
}

/* Field 22 of /proc/<pid>/stat; the name before it may hold anything. */
u64 assistd_stray_born(pid_t pid)
{
	char name[64], *text, *at;
	u64 ticks = 0;

	base_str_print(name, sizeof(name), "/proc/%d/stat", pid);
	if (!pid || base_file_read(name, PROC_TEXT_MAX, &text) < 0)
		return 0;
	at = strrchr(text, ')');
	for (int field = 2; at && field < 22; field++)
		at = strchr(at + 1, ' ');
	if (at)
		ticks = strtoull(at, NULL, 10);
	free(text);
	return ticks;
}
