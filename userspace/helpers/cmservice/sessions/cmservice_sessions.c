// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * pam_systemd moves a process that logs in (su -, runuser -l) out of its cgroup, into a session
 * that a halt cannot find, and that a shutdown ends before the halt. So the processes of packages
 * may not load that module, which PAM treats as optional. fanotify(7) asks this process.
 *
 * A mount namespace could hide the module, too, but the mounts of a unit would no longer reach
 * the host.
 */
#include "cmservice_sessions.h"
#include "cmservice_unit.h"

#include <base/base_notify.h>

#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/fanotify.h>
#include <sysexits.h>
#include <systemd/sd-event.h>
#include <systemd/sd-login.h>
#include <unistd.h>

/* The directories are watched, because the module may be installed or replaced at any time. */
#define MODULE_DIRS	"{/usr,}/lib{,64,/*}/security/"
#define MODULE		"pam_systemd.so"
#define PROC_TEXT_MAX	(16 << 20)

static bool is_module(int fd)
{
	char link[32], path[BASE_PATH_MAX] = "";

	base_str_print(link, sizeof(link), "/proc/self/fd/%d", fd);
	return readlink(link, path, sizeof(path) - 1) > 0 && !strcmp(basename(path), MODULE);
}

static bool proc_file_has(pid_t pid, const char *file, const char *part)
{
	char path[64], *text;
	bool found;

	base_str_print(path, sizeof(path), "/proc/%d/%s", pid, file);
	if (base_file_read(path, PROC_TEXT_MAX, &text) < 0)
		return false;
	found = strstr(text, part);
	free(text);
	return found;
}

/* A package may name an alias. Then the copy of the unit's file has the real name. */
static bool unit_has_run_files(const char *unit)
{
	char pattern[BASE_PATH_MAX];
	glob_t found = { 0 };
	int err;

	base_str_print(pattern, sizeof(pattern), UNIT_RUN_DIR "/{%s.d/" UNIT_DROP_IN ",%s.d/"
		       UNIT_PULLED_BY "*,*.d/copy/%s}", unit, unit, unit);
	err = glob(pattern, GLOB_BRACE | GLOB_NOESCAPE | GLOB_NOSORT, NULL, &found);
	globfree(&found);
	return !err;
}

static bool is_in_package_unit(pid_t pid)
{
	char template[UNIT_NAME_SIZE], *unit;
	bool found;

	if (sd_pid_get_unit(pid, &unit) < 0)
		return false;
	base_str_print(template, sizeof(template), "%.*s@.service", (int)strcspn(unit, "@"), unit);
	found = unit_has_run_files(unit) || (strchr(unit, '@') && unit_has_run_files(template));
	free(unit);
	return found;
}

static bool is_in_package(pid_t pid)
{
	return proc_file_has(pid, "cgroup", "/tocsin-cmsrvassistd.service/") ||
	       proc_file_has(pid, "cgroup", "0::/tocsin/pkg-") || is_in_package_unit(pid);
}

/* A program without PAM, such as a backup, may read the module. */
static int request_answer(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct fanotify_event_metadata request;
	struct fanotify_response response;
	bool denied;

	if (read(fd, &request, sizeof(request)) != sizeof(request) || request.fd < 0)
		return 0;
	denied = is_module(request.fd) && request.pid > 0 && is_in_package(request.pid) &&
		 proc_file_has(request.pid, "maps", "/libpam.so");
	response = (struct fanotify_response){ request.fd, denied ? FAN_DENY : FAN_ALLOW };
	/* ENOENT: the process was killed meanwhile. No login may be left waiting. */
	if (write(fd, &response, sizeof(response)) < 0 && errno != ENOENT)
		return sd_event_exit(sd_event_source_get_event(source), -errno);
	close(request.fd);
	return 0;
}

/* Return: the descriptor of fanotify, or -errno. */
static int modules_watch(void)
{
	int fd = fanotify_init(FAN_CLASS_CONTENT | FAN_CLOEXEC | FAN_NONBLOCK,
			       O_RDONLY | O_CLOEXEC);
	glob_t found = { 0 };
	int err = 0;

	if (fd < 0)
		return -errno;
	glob(MODULE_DIRS, GLOB_BRACE | GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc && !err; i++)
		if (fanotify_mark(fd, FAN_MARK_ADD, FAN_OPEN_PERM | FAN_EVENT_ON_CHILD, AT_FDCWD,
				  found.gl_pathv[i]))
			err = -errno;
	globfree(&found);
	return err ?: fd;
}

int service_sessions_deny(void)
{
	int fd = modules_watch();
	sd_event *event = NULL;
	int err = fd < 0 ? fd : sd_event_new(&event);

	if (err >= 0)
		err = sd_event_add_io(event, NULL, fd, EPOLLIN, request_answer, NULL);
	if (err >= 0)
		err = base_notify_watchdog(event);
	if (err >= 0) {
		base_notify("READY=1");
		err = sd_event_loop(event);
	}
	fprintf(stderr, "cmservice: fanotify: %s; what a package starts with \"su -\" may outlive "
		"its halt\n", strerror(-err));
	return fd == -ENOSYS || fd == -EINVAL || fd == -EPERM ? EX_CONFIG : 1;
}
