/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * For threads that watch the cluster by themselves. To cmcld they are clients like cmviewcl:
 * its main thread answers from a snapshot, and waits for none of them.
 */
#ifndef CMCLCONFD_WATCH_H
#define CMCLCONFD_WATCH_H

#include "cmclconfd.h"

/* Starts a thread that lasts as long as the daemon. Return: 0 or -errno. */
int clconfd_watch_thread(void *(*run)(void *arg), void *arg);

/**
 * clconfd_watch_status - ask this node's cmcld
 * @pause_ns: raised if the answer is large, so that a large cluster is asked less often
 * Return: a new status document, or NULL.
 */
json_t *clconfd_watch_status(const struct clconfd *daemon, u64 *pause_ns);
/* The same with only the name, state and node of each failover package, which is much cheaper. */
json_t *clconfd_watch_places(const struct clconfd *daemon, u64 *pause_ns);
/* The status with at least the packages in the list @names. */
json_t *clconfd_watch_packages(const struct clconfd *daemon, json_t *names);

/* Return: a number that changes when the file does; 0: there is no such file. */
u64 clconfd_watch_stamp(const char *path);

#endif
