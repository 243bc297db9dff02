// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist.h"
#include "assist_tag.h"

#include <base/base_pidfd.h>

#include <dirent.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define ENVIRONMENT_MAX	(4 << 20)
/* A container's monitor still cleans up for a moment after the stop. */
#define GRACE_NS	(2 * BASE_NS_PER_S)

const char *assist_cgroup_root(void)
{
	return access("/sys/fs/cgroup/cgroup.controllers", F_OK) ? "/sys/fs/cgroup/unified" :
	       "/sys/fs/cgroup";
}

/* Return: the value of @entry of an environment if it is the tag, or that of 0.6 (STORED). */
static const char *tag_value(const char *entry)
{
	static const char *const keys[] = { ASSIST_TAG_VARIABLE "=", "XDG_SESSION_DESKTOP=" };

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		if (!strncmp(entry, keys[i], strlen(keys[i])))
			return entry + strlen(keys[i]);
	return "";
}

static bool has_tag(u64 pid, const char *package, const char *service)
{
	char path[64], tag[ASSIST_TAG_MAX] = ASSIST_TAG_PREFIX, *text;
	bool found = false;
	ssize_t length;

	base_str_print(path, sizeof(path), "/proc/%d/environ", (int)pid);
	length = base_file_read(path, ENVIRONMENT_MAX, &text);
	if (length < 0)
		return false;
	if (package)
		assist_tag_print(tag, package, service);
	for (const char *at = text; at < text + length; at += strlen(at) + 1)
		found |= !strncmp(tag_value(at), tag, strlen(tag) + !!service);
	free(text);
	return found;
}

static void describe(u64 pid, char *text, size_t size)
{
	char path[64], *name;

	base_str_print(path, sizeof(path), "/proc/%d/comm", (int)pid);
	base_str_print(text, size, "process %d", (int)pid);
	if (base_file_read(path, 4096, &name) < 0)
		return;
	base_str_print(text, size, "process %d (%.*s)", (int)pid, (int)strcspn(name, "\n"), name);
	free(name);
}

/* Return: the next other process in @processes that has the tag; 0: none. */
static pid_t process_next(DIR *processes, const char *package, const char *service)
{
	const struct dirent *entry;
	u64 pid;

	while ((entry = readdir(processes)))
		if (!base_str_u64(entry->d_name, 1, INT32_MAX, &pid) && (pid_t)pid != getpid() &&
		    has_tag(pid, package, service))
			return (pid_t)pid;
	return 0;
}

bool assist_tag_process(const char *package, const char *service, char *text, size_t size)
{
	DIR *processes = opendir("/proc");
	pid_t pid;

	if (!processes)
		return false;
	pid = process_next(processes, package, service);
	closedir(processes);
	if (pid)
		describe(pid, text, size);
	return pid;
}

/* Podman starts these with its first container, and keeps them for the others. */
static bool is_shared(const char *description)
{
	return strstr(description, "(aardvark-dns)") || strstr(description, "(catatonit)");
}

static bool exits_by(int pidfd, u64 end_ns)
{
	struct pollfd exited = { .fd = pidfd, .events = POLLIN };
	u64 now_ns = base_clock_ns();

	return poll(&exited, 1, now_ns < end_ns ? (int)((end_ns - now_ns) / 1000000) : 0) == 1;
}

/* A process that exits loses its environment before it has closed its files. */
static bool process_end(pid_t pid, const char *description, u64 kill_ns, u64 end_ns)
{
	int pidfd = pidfd_open(pid, 0);
	bool exited;

	if (pidfd < 0)
		return errno == ESRCH;
	if (!exits_by(pidfd, kill_ns) && !pidfd_send_signal(pidfd, SIGKILL, NULL, 0))
		dprintf(STDERR_FILENO, "Killing %s, which the stop has left\n", description);
	exited = exits_by(pidfd, end_ns);
	close(pidfd);
	return exited && base_clock_ns() < end_ns;
}

bool assist_tag_end(const char *package, u64 wait_ns, char *text, size_t size)
{
	const u64 begin_ns = base_clock_ns();
	DIR *processes = opendir("/proc");
	bool ended = true, again = true;
	pid_t pid;

	if (!processes)
		return true;
	for (; ended && again; rewinddir(processes)) {
		again = false;
		while (ended && (pid = process_next(processes, package, NULL))) {
			describe(pid, text, size);
			if (is_shared(text))
				continue;
			ended = process_end(pid, text, begin_ns + GRACE_NS, begin_ns + wait_ns);
			again = true;
		}
	}
	closedir(processes);
	return ended;
}
