// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_tag.h"

#include <dirent.h>
#include <stdlib.h>
#include <systemd/sd-login.h>
#include <unistd.h>

#define ENVIRONMENT_MAX	(4 << 20)

static bool matches(const char *found, const char *package, const char *service)
{
	char tag[ASSIST_TAG_MAX];

	assist_tag_print(tag, package, service);
	return !strncmp(found, tag, strlen(tag) + !!service);
}

bool assist_tag_sessions(const char *package, const char *service,
			 bool (*visit)(const char *cgroup, void *arg), void *arg)
{
	char **session = NULL;
	int count = sd_get_sessions(&session);
	bool good = count >= 0;

	for (int i = 0; i < count; i++) {
		char *tag = NULL, cgroup[160];
		uid_t user;

		if (sd_session_get_desktop(session[i], &tag) >= 0 &&
		    matches(tag, package, service) && sd_session_get_uid(session[i], &user) >= 0) {
			base_str_print(cgroup, sizeof(cgroup),
				       "/user.slice/user-%u.slice/session-%s.scope", user,
				       session[i]);
			good &= visit(cgroup, arg);
		}
		free(tag);
		free(session[i]);
	}
	free(session);
	return good;
}

static bool has_tag(u64 pid, const char *package, const char *service)
{
	static const char key[] = ASSIST_TAG_VARIABLE "=";
	char path[64], *text;
	bool found = false;
	ssize_t length;

	base_str_print(path, sizeof(path), "/proc/%d/environ", (int)pid);
	length = base_file_read(path, ENVIRONMENT_MAX, &text);
	if (length < 0)
		return false;
	for (const char *at = text; !found && at < text + length; at += strlen(at) + 1)
		found = !strncmp(at, key, strlen(key)) &&
			matches(at + strlen(key), package, service);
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

bool assist_tag_process(const char *package, const char *service, char *text, size_t size)
{
	DIR *processes = opendir("/proc");
	const struct dirent *entry;
	bool found = false;
	u64 pid;

	if (!processes)
		return false;
	while (!found && (entry = readdir(processes)))
		found = !base_str_u64(entry->d_name, 1, INT32_MAX, &pid) &&
			(pid_t)pid != getpid() && has_tag(pid, package, service);
	closedir(processes);
	if (found)
		describe(pid, text, size);
	return found;
}
