/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A set in the kernel, to which a BPF program adds the calls that mount or add an address. */
#ifndef CMSRVASSISTD_CALLS_H
#define CMSRVASSISTD_CALLS_H

#include <base/base.h>

/**
 * struct assistd_call - a member of the set
 * @cgroup: of the caller. Its calls are added only while the set has it with an empty @argument.
 * @argument: the beginning of a mount's source or directory, or of a request; then zeros
 */
struct assistd_call {
	u64 cgroup;
	char argument[128];
};

struct assistd_calls {
	int map_fd, link_fd;
};

/* Return: 0 or -errno. Needs CONFIG_BPF_EVENTS, and x86-64 or arm64. */
int assistd_calls_open(struct assistd_calls *calls);
void assistd_calls_close(const struct assistd_calls *calls);

int assistd_calls_add(const struct assistd_calls *calls, const struct assistd_call *call);
void assistd_calls_remove(const struct assistd_calls *calls, const struct assistd_call *call);
bool assistd_calls_have(const struct assistd_calls *calls, const struct assistd_call *call);
/* Replace @call by the next member, or by the first if it is no member. False: at the end. */
bool assistd_calls_next(const struct assistd_calls *calls, struct assistd_call *call);

#endif
