// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * "systemd-run --scope" moves a process of an unconfined package into a scope, out of the cgroup of
 * its service. Before a service is ended, such processes are brought back, so that it ends as a
 * whole.
 */
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_table.h"

#include <assist/assist_tag.h>

#include <stdlib.h>
#include <sys/stat.h>
#include <systemd/sd-login.h>
#include <unistd.h>

#define PROC_TEXT_MAX	(64 * 1024)
#define DEPTH_MAX	50
#define MOVES_MAX	10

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

/* Processes may fork while they are moved. One that is exiting cannot be moved. */
static void scope_move(const char *scope, const char *home)
{
	char back[ASSISTD_PATH_MAX + 16];

	base_str_print(back, sizeof(back), "%s/returned", home);
	for (int i = 0; i < MOVES_MAX; i++) {
		if (assistd_cgroup_empty(scope))
			return;
		mkdir(home, 0755);
		mkdir(back, 0755);
		assist_cgroup_move(scope, back);
	}
	assistd_cgroup_kill(scope);
}

static void scope_recall(const char *service, pid_t pid)
{
	char scope[2 * ASSISTD_PATH_MAX];

	/* Scopes that a service made below its own cgroup are where they should be; one that
	 * this daemon was started in (by hand) is not the service's. */
	if (!scope_of(pid, scope, sizeof(scope)) || !strncmp(scope, service, strlen(service)) ||
	    assist_cgroup_holds(scope, getpid()))
		return;
	scope_move(scope, service);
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
	const struct assistd_package *package = process->package;
	char path[ASSISTD_PATH_MAX];

	if (!process->pid)
		return;
	if (process->service == PKG_NOBODY)
		assistd_cgroup_path(package, package->script_part, path, sizeof(path));
	else
		assistd_service_path(package, process->service, path, sizeof(path));
	recall(path, process->pid, 0);
}

/* ---- STORED: the login sessions of runs that releases up to 0.6 have started ---- */

/* logind has the tag, or else a note "INODE TAG" of this daemon. The caller frees the result. */
static char *session_tag(const struct assistd *assistd, const char *name, const char *scope)
{
	char path[ASSISTD_PATH_MAX], *text, *rest, *tag = NULL;
	struct stat st;

	if (sd_session_get_desktop(name, &tag) >= 0)
		return tag;
	base_str_print(path, sizeof(path), "%s/sessions/%s", assistd->state_dir, name);
	if (stat(scope, &st) || base_file_read(path, PROC_TEXT_MAX, &text) < 0)
		return NULL;
	if (strtoull(text, &rest, 10) == st.st_ino && *rest)
		tag = strdup(rest + 1);
	free(text);
	return tag;
}

static void session_recall(struct assistd *assistd, const char *scope, char *tag)
{
	char home[ASSISTD_PATH_MAX], *service = tag + strlen(ASSIST_TAG_PREFIX);
	const char *name = strsep(&service, ":");
	const struct assistd_package *package = assistd_package_find(assistd, name);

	if (!package || !service)
		return;
	assistd_cgroup_path(package, NULL, home, sizeof(home));
	mkdir(home, 0755);
	for (u16 i = 0; i < package->service_count; i++)
		if (!strcmp(package->service_def[i].name, service))
			assistd_service_path(package, i, home, sizeof(home));
	scope_move(scope, home);
}

void assistd_sessions_recall(struct assistd *assistd)
{
	char **name = NULL;
	int count = sd_get_sessions(&name);

	for (int i = 0; i < count; i++) {
		char scope[ASSISTD_PATH_MAX], *tag;
		uid_t user = 0;

		sd_session_get_uid(name[i], &user);
		base_str_print(scope, sizeof(scope), "%s/user.slice/user-%u.slice/session-%s.scope",
			       assist_cgroup_root(), user, name[i]);
		tag = session_tag(assistd, name[i], scope);
		if (tag && !strncmp(tag, ASSIST_TAG_PREFIX, strlen(ASSIST_TAG_PREFIX)))
			session_recall(assistd, scope, tag);
		free(tag);
		free(name[i]);
	}
	free(name);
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
