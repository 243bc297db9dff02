// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_tools.h"

#include <dirent.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <assist/assist_agents.h>
#include <ipc/ipc.h>

/* That of Pacemaker 2.1.5. */
#define FEATURE_SET	"3.16.1"
#define SYSTEM_SBIN	"/usr/sbin"
#define FAILURES	ASSIST_AGENTS "/failed"
#define PHASE_VARIABLE	"TOCSIN_PHASE"

void service_tools_path(const char *name, char path[BASE_PATH_MAX])
{
	const char *given = getenv(TOOLS_SOCKET_VARIABLE) ?: "";
	char socket[BASE_PATH_MAX];

	base_str_print(socket, sizeof(socket), "%s", *given ? given : IPC_SOCKET_CMCLD);
	base_str_print(path, BASE_PATH_MAX, "%s/%s", dirname(socket), name);
}

static void directory_make(const char *name, char path[BASE_PATH_MAX])
{
	service_tools_path(ASSIST_AGENTS, path);
	mkdir(path, 0755);
	service_tools_path(name, path);
	mkdir(path, 0755);
}

/* ---- marks ---- */

static void mark_path(const char *directory, char path[BASE_PATH_MAX])
{
	char top[BASE_PATH_MAX];

	directory_make(directory, top);
	base_str_print(path, BASE_PATH_MAX, "%s/%s:%s:%s", top, service_package(),
		       getenv("SG_SERVICE_NAME") ?: "", getenv(PHASE_VARIABLE) ?: "run");
}

static int mark_save(const char *directory, const char *text)
{
	char path[BASE_PATH_MAX];

	mark_path(directory, path);
	return base_file_write(path, text, strlen(text), 0600);
}

static bool mark_remove(const char *directory)
{
	char path[BASE_PATH_MAX];

	mark_path(directory, path);
	return !unlink(path);
}

void service_tools_call_save(const char *call)
{
	mark_save(ASSIST_AGENTS_CALLS, call);
}

int service_tools_failure_save(void)
{
	return mark_save(FAILURES, "");
}

bool service_tools_failure_take(void)
{
	return mark_remove(FAILURES);
}

/* ---- the environment ---- */

static bool links_add(const char *from, const char *to)
{
	char target[BASE_PATH_MAX], link[BASE_PATH_MAX];
	DIR *directory = opendir(from);
	bool good = true;

	if (!directory)
		return false;
	for (const struct dirent *entry; good && (entry = readdir(directory)); ) {
		base_str_print(target, sizeof(target), "%s/%s", from, entry->d_name);
		base_str_print(link, sizeof(link), "%s/%s", to, entry->d_name);
		good = !symlink(target, link) || errno == EEXIST;
	}
	closedir(directory);
	return good;
}

/*
 * Agents expect both Pacemaker's tools and programs such as sm-notify in HA_SBIN_DIR, so @merged
 * links to both.  It has the time of /usr/sbin while it is complete.
 */
static bool sbin_merge(const char *tools, char merged[BASE_PATH_MAX])
{
	struct stat system, own;

	directory_make(ASSIST_AGENTS "/sbin", merged);
	if (stat(SYSTEM_SBIN, &system) || stat(merged, &own))
		return false;
	if (own.st_mtime == system.st_mtime && own.st_mtim.tv_nsec == system.st_mtim.tv_nsec)
		return true;
	return links_add(tools, merged) && links_add(SYSTEM_SBIN, merged) &&
	       !utimensat(AT_FDCWD, merged, (struct timespec[]){ own.st_atim, system.st_mtim }, 0);
}

/* The tools come before those of an installed Pacemaker. */
static int paths_export(const struct service *service)
{
	char helper[BASE_PATH_MAX], tools[BASE_PATH_MAX], merged[BASE_PATH_MAX], *path;
	const char *former = getenv("PATH") ?: ASSIST_PATH;
	int err;

	assist_helper_path(helper, sizeof(helper));
	base_str_print(tools, sizeof(tools), "%s/crm", dirname(helper));
	if (!strncmp(former, tools, strlen(tools)))
		return 0;
	if (asprintf(&path, "%s:%s", tools, former) < 0)
		return -1;
	err = setenv("PATH", path, 1);
	free(path);
	if (sbin_merge(tools, merged))
		return err ?: setenv("HA_SBIN_DIR", merged, 1);
	return err ?: setenv("HA_SBIN_DIR", service->promotable ? tools : SYSTEM_SBIN, 1);
}

int service_tools_export(const struct service *service, const char *action, bool periodic)
{
	bool stops = !strcmp(action, "stop"), probes = !periodic && !strcmp(action, "monitor");
	char socket[BASE_PATH_MAX] = "";

	if (service->note)
		service_cmcld_path(service, socket);
	if (setenv(TOOLS_SOCKET_VARIABLE, socket, 1) || paths_export(service) ||
	    setenv(PHASE_VARIABLE, stops ? "stop" : probes ? "probe" : "run", 1) ||
	    setenv("SHELL", "/bin/bash", 1) ||
	    setenv("OCF_RESKEY_crm_feature_set", FEATURE_SET, 1) ||
	    setenv("OCF_RESKEY_CRM_meta_on_node", getenv("SG_NODE") ?: "", 1))
		return -ENOMEM;
	/* Each phase renews only its own marks, so a stop keeps those of a failed start. */
	if (stops || probes || !strcmp(action, "start")) {
		mark_remove(ASSIST_AGENTS_CALLS);
		mark_remove(FAILURES);
	}
	return 0;
}
