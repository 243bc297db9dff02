// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * pam_systemd moves a process that opens a login session (su -, runuser -l) into a scope, out of
 * the cgroup of its service. Before a service is ended, the processes of such scopes are brought
 * back, so that it ends as a whole. Sessions are found by their tag. The tree of processes finds
 * scopes without one, as of systemd-run or of an earlier release, while their parent lives.
 */
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_service.h"

#include <assist/assist_tag.h>
#include <base/base_log.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define PROC_TEXT_MAX	(64 * 1024)
#define SESSIONS	"/run/systemd/sessions"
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
		assistd_cgroup_move(scope, back);
	}
	assistd_cgroup_kill(scope);
}

static void scope_recall(const char *service, pid_t pid)
{
	char scope[2 * ASSISTD_PATH_MAX];

	/* Scopes that a service made below its own cgroup are where they should be; one that
	 * this daemon was started in (by hand) is not the service's. */
	if (!scope_of(pid, scope, sizeof(scope)) || !strncmp(scope, service, strlen(service)) ||
	    assistd_cgroup_holds(scope, getpid()))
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

static int sessions_changed(sd_event_source *source, const struct inotify_event *event, void *data)
{
	assist_tag_inherit();
	return 0;
}

/* logind renames a session's file into place before su goes on. It may start after this daemon. */
void assistd_sessions_watch(struct assistd *assistd)
{
	mkdir(SESSIONS, 0755);
	if (sd_event_add_inotify(assistd->event, NULL, SESSIONS, IN_MOVED_TO, sessions_changed,
				 NULL) < 0 && !access(SESSIONS, F_OK))
		base_log(BASE_LOG_WARNING, SESSIONS " cannot be watched: login sessions that are "
			 "opened through sudo may outlive their package");
	assist_tag_inherit();
}

static bool session_recall(const char *cgroup, void *home)
{
	scope_move(cgroup, home);
	return true;
}

/* Units and agents keep their sessions until their own stop has run: cmservice ends them. */
void assistd_stray_recall(const struct assistd_process *process)
{
	const struct assistd_package *package = process->package;
	char path[ASSISTD_PATH_MAX];

	if (process->service == PKG_NOBODY) {
		assistd_cgroup_path(package, package->script_part, path, sizeof(path));
	} else {
		const struct assistd_service *def = &package->service_def[process->service];

		assistd_service_path(package, process->service, path, sizeof(path));
		if (def->cmd || def->scripted)
			assist_tag_sessions(package->def.name, def->name, session_recall, path);
	}
	if (process->pid)
		recall(path, process->pid, 0);
}

void assistd_sessions_recall(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	assistd_cgroup_path(package, NULL, path, sizeof(path));
	assist_tag_sessions(package->def.name, NULL, session_recall, path);
}

static bool session_look(const char *cgroup, void *found)
{
	if (!assistd_cgroup_empty(cgroup))
		base_str_print(found, ASSISTD_PATH_MAX, "%s", cgroup);
	return true;
}

bool assistd_session_find(const struct assistd_package *package, char path[ASSISTD_PATH_MAX])
{
	path[0] = 0;
	assist_tag_sessions(package->def.name, NULL, session_look, path);
	return path[0];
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
