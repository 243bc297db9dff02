// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist.h"
#include "assist_tag.h"

#include <base/base_pidfd.h>

#include <dirent.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <systemd/sd-login.h>
#include <unistd.h>

#define ENVIRONMENT_MAX	(4 << 20)
/* A container's monitor still cleans up for a moment after the stop. */
#define GRACE_NS	(2 * BASE_NS_PER_S)
#define ANCESTORS_MAX	20
/* The file of a session has "INODE TAG". logind may reuse a name, but the cgroup's inode is new. */
#define INHERITED	ASSIST_STATE_DIR "/sessions"

struct session {
	char cgroup[200];
	char note[160];
	unsigned long long inode;
	char tag[ASSIST_TAG_MAX];	/* "": none */
};

const char *assist_cgroup_root(void)
{
	return access("/sys/fs/cgroup/cgroup.controllers", F_OK) ? "/sys/fs/cgroup/unified" :
	       "/sys/fs/cgroup";
}

static bool matches(const char *found, const char *package, const char *service)
{
	char tag[ASSIST_TAG_MAX];

	assist_tag_print(tag, package, service);
	return !strncmp(found, tag, strlen(tag) + !!service);
}

/* Return: false if it has no cgroup. */
static bool session_read(const char *name, struct session *session)
{
	char *text = NULL, *rest;
	struct stat st;
	uid_t user;

	if (sd_session_get_uid(name, &user) < 0)
		return false;
	base_str_print(session->cgroup, sizeof(session->cgroup),
		       "%s/user.slice/user-%u.slice/session-%s.scope", assist_cgroup_root(), user,
		       name);
	if (stat(session->cgroup, &st))
		return false;
	base_str_print(session->note, sizeof(session->note), INHERITED "/%s", name);
	session->inode = st.st_ino;
	session->tag[0] = 0;
	if (sd_session_get_desktop(name, &text) >= 0)
		base_str_print(session->tag, sizeof(session->tag), "%s", text);
	else if (base_file_read(session->note, 4096, &text) < 0)
		return true;
	else if (strtoull(text, &rest, 10) == session->inode && *rest)
		base_str_print(session->tag, sizeof(session->tag), "%s", rest + 1);
	free(text);
	return true;
}

bool assist_tag_sessions(const char *package, const char *service,
			 bool (*visit)(const char *cgroup, void *arg), void *arg)
{
	char **name = NULL;
	int count = sd_get_sessions(&name);
	bool good = count >= 0;
	struct session session;

	for (int i = 0; i < count; i++) {
		if (session_read(name[i], &session) && matches(session.tag, package, service))
			good &= visit(session.cgroup, arg);
		free(name[i]);
	}
	free(name);
	return good;
}

static bool process_tag(u64 pid, char tag[ASSIST_TAG_MAX])
{
	static const char key[] = ASSIST_TAG_VARIABLE "=" ASSIST_TAG_PREFIX;
	char path[64], *text;
	ssize_t length;

	base_str_print(path, sizeof(path), "/proc/%d/environ", (int)pid);
	length = base_file_read(path, ENVIRONMENT_MAX, &text);
	if (length < 0)
		return false;
	tag[0] = 0;
	for (const char *at = text; at < text + length; at += strlen(at) + 1)
		if (!strncmp(at, key, strlen(key)))
			base_str_print(tag, ASSIST_TAG_MAX, "%s", at + sizeof(ASSIST_TAG_VARIABLE));
	free(text);
	return tag[0];
}

/* The number behind @key in a file; 0: none. */
static u64 number_read(const char *path, const char *key)
{
	const char *at;
	char *text;
	u64 number;

	if (base_file_read(path, ENVIRONMENT_MAX, &text) < 0)
		return 0;
	at = strstr(text, key);
	number = at ? strtoull(at + strlen(key), NULL, 10) : 0;
	free(text);
	return number;
}

/* The first process itself is not read: it may be an old one that hangs on its storage. */
static void session_inherit(struct session *session)
{
	char path[sizeof(session->cgroup) + 16], text[ASSIST_TAG_MAX + 24];
	u64 pid;

	base_str_print(path, sizeof(path), "%s/cgroup.procs", session->cgroup);
	pid = number_read(path, "");
	for (int i = 0; pid > 1 && i < ANCESTORS_MAX; i++) {
		base_str_print(path, sizeof(path), "/proc/%d/status", (int)pid);
		pid = number_read(path, "\nPPid:");
		if (pid <= 1 || !process_tag(pid, session->tag))
			continue;
		base_str_print(text, sizeof(text), "%llu %s", session->inode, session->tag);
		mkdir(INHERITED, 0700);
		base_file_write(session->note, text, strlen(text), 0600);
		return;
	}
}

static void ended_forget(void)
{
	DIR *notes = opendir(INHERITED);
	const struct dirent *entry;
	uid_t user;

	if (!notes)
		return;
	while ((entry = readdir(notes)))
		if (sd_session_get_uid(entry->d_name, &user) == -ENXIO)
			unlinkat(dirfd(notes), entry->d_name, 0);
	closedir(notes);
}

void assist_tag_inherit(void)
{
	char **name = NULL;
	int count = sd_get_sessions(&name);
	struct session session;

	for (int i = 0; i < count; i++) {
		if (session_read(name[i], &session) && !session.tag[0])
			session_inherit(&session);
		free(name[i]);
	}
	free(name);
	ended_forget();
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
	char tag[ASSIST_TAG_MAX];
	u64 pid;

	while ((entry = readdir(processes)))
		if (!base_str_u64(entry->d_name, 1, INT32_MAX, &pid) && (pid_t)pid != getpid() &&
		    process_tag(pid, tag) && matches(tag, package, service))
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
