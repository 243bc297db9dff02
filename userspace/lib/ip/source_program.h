/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * BPF programs that choose the source address for the sockets of a cgroup, at connect() and at a
 * sendmsg() of UDP. They change no route.
 *
 * They leave alone: what the main table routes through another interface; local, multicast,
 * broadcast and link-local destinations; sockets with a chosen source or a fixed port; sockets that
 * systemd or the kernel has opened. A unit's first connection can come before they are attached.
 */
#ifndef TOCSIN_SOURCE_PROGRAM_H
#define TOCSIN_SOURCE_PROGRAM_H

#include "source_map.h"

#define SOURCE_FAMILIES	2
#define SOURCE_HOOKS	4

/* @address is the source for what leaves through @link; 0: none. An array has IPv4, then IPv6. */
struct source_choice {
	struct conf_address address;
	u32 link;
};

/* One set serves all cgroups. @choices_fd: a map that has the choice of each */
struct source_programs {
	int choices_fd, fd[SOURCE_HOOKS];
	u32 id[SOURCE_HOOKS];
};

/* 0 or -errno. After a success, call source_programs_close(). */
int source_programs_load(struct source_programs *programs, const struct source_map *map);
void source_programs_close(struct source_programs *programs);

/**
 * source_programs_attach - make @choice the source in the @cgroup directory and in those below it
 * @programs replace those that this or an earlier process has attached; NULL only removes those.
 * They also act on sockets that exist already, and stay until the cgroup is removed.
 * Return: 0 or -errno.
 */
int source_programs_attach(const struct source_programs *programs,
			   const struct source_choice choice[SOURCE_FAMILIES], const char *cgroup);

#endif
