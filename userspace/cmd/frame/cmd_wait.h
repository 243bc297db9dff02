/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How commands wait for the cluster: look, and call cmd_wait_more() while something is missing. */
#ifndef TOCSIN_CMD_WAIT_H
#define TOCSIN_CMD_WAIT_H

#include <base/base.h>

#define CMD_WAIT_FOREVER	UINT64_MAX
/* A start has ended when the services exist; one with a wrong argument exits within this time. */
#define CMD_WAIT_EXIT_NS	(700 * BASE_NS_PER_MS)

struct cmd_wait {
	u64 began_ns, limit_ns;
};

struct cmd_wait cmd_wait_begin(u64 limit_ns);
u64 cmd_wait_elapsed_ns(const struct cmd_wait *wait);

/**
 * cmd_wait_more - show the progress, and sleep until the next look
 * The pauses grow with the wait, up to half a second. The last look is at the deadline.
 * Return: false, at once, if the deadline has passed.
 */
bool cmd_wait_more(const struct cmd_wait *wait, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

#endif
