// SPDX-License-Identifier: GPL-2.0-or-later
/* Copies and marks are named PACKAGE:NOTE. A mark has the time of the last attempt to stop. */
#include "cmservice_reboot.h"

#include <base/base_space.h>
#include <base/child_start.h>
#include <conf/conf_agent.h>

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define COPIES		BASE_SPACE_STATE "/started"
#define MARKS		ASSIST_STATE_DIR ASSIST_SURVIVORS
#define ANY_NOTE	"?-??"
#define RETRY_S		10

/* Return: false for the notes of a cmsrvassistd with a private state directory. */
static bool path_print(const struct service *service, const char *directory,
		       char path[BASE_PATH_MAX])
{
	if (strncmp(service->note, ASSIST_STATE_DIR "/", strlen(ASSIST_STATE_DIR "/")))
		return false;
	base_str_print(path, BASE_PATH_MAX, "%s/%s:%s", directory, service_package(),
		       strrchr(service->note, '/') + 1);
	return true;
}

void service_reboot_remember(const struct service *service)
{
	char path[BASE_PATH_MAX];
	int err;

	/* The agent of a replica needs the cluster. */
	if (service->promotable || service->trust_stop || !path_print(service, COPIES, path))
		return;
	/* For a guest, the needless write would lengthen the pause of a migration. */
	if (conf_agent_has(service->agent, CONF_AGENT_ENDS_AT_REBOOT))
		return;
	mkdir(COPIES, 0700);
	err = base_file_write(path, service->text, service->length, 0600);
	if (err)
		service_log(service, "%s: %s; after a power failure this node will not stop what "
			    "the agent has left", path, strerror(-err));
}

void service_reboot_forget(const struct service *service)
{
	char path[BASE_PATH_MAX];

	if (path_print(service, COPIES, path))
		unlink(path);
	if (path_print(service, MARKS, path))
		unlink(path);
}

bool service_reboot_survived(const struct service *service)
{
	char path[BASE_PATH_MAX];

	return path_print(service, MARKS, path) && !access(path, F_OK);
}

static void mark(struct service *service)
{
	char path[BASE_PATH_MAX];

	if (path_print(service, MARKS, path))
		base_file_write(path, "", 0, 0600);
}

/* Call @visit for the copies of @package that no present run has, in the order of a halt. */
static void copies_visit(const char *package, void (*visit)(struct service *service))
{
	static char note[BASE_PATH_MAX];
	static struct service service;
	char pattern[BASE_PATH_MAX];
	glob_t copies;

	base_str_print(pattern, sizeof(pattern), COPIES "/%s:" ANY_NOTE, package);
	if (glob(pattern, 0, NULL, &copies))
		return;
	for (size_t i = copies.gl_pathc; i--; ) {
		base_str_print(note, sizeof(note), ASSIST_STATE_DIR "/%s.active/%s", package,
			       strrchr(copies.gl_pathv[i], ':') + 1);
		if (!access(note, F_OK) || service_load(&service, copies.gl_pathv[i]) ||
		    !service.agent)
			continue;
		service.note = note;
		service.cgroup = NULL;
		setenv("SG_HALT_REASON", "failure", 1);
		setenv("SG_SCRIPT_LOG_FILE", "/dev/null", 1);
		visit(&service);
	}
	globfree(&copies);
}

/* The package may run elsewhere, so an agent that shows nothing on this node gets no stop. */
static bool is_gone(struct service *service)
{
	if (service_agent.is_active(service))
		return false;
	service_reboot_forget(service);
	return true;
}

static void survivor_stop(struct service *service)
{
	service_agent_timeouts(service);
	service_log(service, "stopping what package %s left active before the reboot",
		    service_package());
	if (!service_agent.stop(service))
		mark(service);
}

static void survivor_find(struct service *service)
{
	if (!is_gone(service))
		survivor_stop(service);
}

static void survivor_retry(struct service *service)
{
	char path[BASE_PATH_MAX];
	struct stat st;

	if (path_print(service, MARKS, path) && !stat(path, &st) && !is_gone(service) &&
	    llabs(time(NULL) - st.st_mtime) >= RETRY_S)
		survivor_stop(service);
}

void service_reboot_retry(const char *package)
{
	copies_visit(package, survivor_retry);
}

static int package_clean(const void *package)
{
	service_child_init();
	/* All marks come first, because systemd may end this process at any step. */
	copies_visit(package, mark);
	copies_visit(package, survivor_find);
	return 0;
}

int service_reboot_clean(void)
{
	glob_t copies;

	if (glob(COPIES "/*:" ANY_NOTE, 0, NULL, &copies))
		return 0;
	mkdir(ASSIST_STATE_DIR, 0755);
	mkdir(MARKS, 0700);
	for (size_t i = 0; i < copies.gl_pathc; i++) {
		char *path = copies.gl_pathv[i];

		*strrchr(path, ':') = 0;
		if (!i || strcmp(path, copies.gl_pathv[i - 1]))
			child_start(&(struct child_setup){ 0 }, package_clean,
				    path + strlen(COPIES "/"));
	}
	globfree(&copies);
	while (wait(NULL) > 0)
		continue;
	return 0;
}
