/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finding processes of a package that have moved themselves to a foreign cgroup, as the monitor of
 * a container does. They have inherited the tag "tocsin:PACKAGE:SERVICE" in their environment. A
 * script's SERVICE is empty.
 *
 * In the searches, @service NULL means all scripts and services of the package.
 */
#ifndef TOCSIN_ASSIST_TAG_H
#define TOCSIN_ASSIST_TAG_H

#include <base/base.h>
#include <conf/conf.h>

#define ASSIST_TAG_VARIABLE	"TOCSIN_OWNER"
#define ASSIST_TAG_PREFIX	"tocsin:"
#define ASSIST_TAG_MAX		(2 * CONF_NAME_MAX + 16)

static inline void assist_tag_print(char tag[ASSIST_TAG_MAX], const char *package,
				    const char *service)
{
	base_str_print(tag, ASSIST_TAG_MAX, ASSIST_TAG_PREFIX "%s:%s", package, service ?: "");
}

/* Where systemd has mounted the unified hierarchy. */
const char *assist_cgroup_root(void);

/**
 * assist_tag_process - find another process that has the tag in its environment
 * @package: NULL for any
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
