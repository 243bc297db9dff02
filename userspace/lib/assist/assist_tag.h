/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finding processes of a package that have left its cgroups.
 *
 * Every script and service has the tag "tocsin:PACKAGE:SERVICE" in its environment; a script's
 * SERVICE is empty. "su -" clears the environment and moves to a login session, but pam_systemd(8)
 * first passes this variable to logind, which keeps it for as long as the session has processes.
 * "sudo su -" loses the variable before that. Such a session gets the tag of a process above it.
 *
 * In the searches, @service NULL means all scripts and services of the package.
 */
#ifndef TOCSIN_ASSIST_TAG_H
#define TOCSIN_ASSIST_TAG_H

#include <base/base.h>
#include <conf/conf.h>

#define ASSIST_TAG_VARIABLE	"XDG_SESSION_DESKTOP"
#define ASSIST_TAG_PREFIX	"tocsin:"
#define ASSIST_TAG_MAX		(2 * CONF_NAME_MAX + 16)

static inline void assist_tag_print(char tag[ASSIST_TAG_MAX], const char *package,
				    const char *service)
{
	base_str_print(tag, ASSIST_TAG_MAX, ASSIST_TAG_PREFIX "%s:%s", package, service ?: "");
}

/**
 * assist_tag_sessions - call @visit for each login session with the tag
 * @visit: gets the directory of the session's cgroup
 * Return: false if a call returned false, or if the sessions cannot be listed.
 */
bool assist_tag_sessions(const char *package, const char *service,
			 bool (*visit)(const char *cgroup, void *arg), void *arg);

/* Note the tags of new sessions that have none. Call it as soon as logind reports a change. */
void assist_tag_inherit(void);

/* Where systemd has mounted the unified hierarchy. */
const char *assist_cgroup_root(void);

/**
 * assist_tag_process - find another process that has the tag in its environment
 * @text: set to "process 815 (name)"
 * Context: reads the memory of every process, so it is slow and may hang.
 */
bool assist_tag_process(const char *package, const char *service, char *text, size_t size);

/**
 * assist_tag_end - end such processes, except the helpers that all containers share
 * They get a moment to exit by themselves. Each kill is reported on standard error.
 * Return: false if the process in @text has not exited after @wait_ns.
 */
bool assist_tag_end(const char *package, u64 wait_ns, char *text, size_t size);

#endif
