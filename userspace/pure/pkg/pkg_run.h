/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A run keeps the definition that it was started with, until it is halted (packages.rst).
 * The package manager keeps the rules for services and fail-fast; its shell keeps the rest.
 */
#ifndef TOCSIN_PKG_RUN_H
#define TOCSIN_PKG_RUN_H

#include "pkg.h"

/* The run of which something may be active on this node, even after a failed halt; 0: none. */
u32 pkg_run_here(const struct pkg *pkg, u16 package);

/* Is that run starting or up? */
bool pkg_run_up(const struct pkg *pkg, u16 package);

/**
 * pkg_run_observe - bring a status up to date by what this node sees, while nothing is committed
 * @status: from pkg_status_get(); it becomes up, restarting or failing, or see pkg_solo_status()
 *
 * Return: false, with @status unchanged, unless it is a failover package that runs on this node.
 * The same if its writes can wait for another node, as with DRBD or replicas.
 */
bool pkg_run_observe(const struct pkg *pkg, u16 package, struct pkg_status *status);

/* Does its start or halt on this node wait for those of other packages? If so, since when? */
bool pkg_run_queued(const struct pkg *pkg, u16 package, u64 *since_ns);

/* Does that run differ from the configuration? */
bool pkg_run_outdated(const struct pkg *pkg, u16 package);

/* Says that it does. A start on this node then has to wait for its halt. */
void pkg_run_outdate(struct pkg *pkg, u16 package);

/**
 * pkg_run_forgive - cmmodpkg -R: the service has all its restarts again
 * The record shows that after the next event.
 * Return: 0; -ESRCH: the package is not up on this node; -ENOENT: its run has no such service.
 */
int pkg_run_forgive(struct pkg *pkg, u16 package, const char *service);

/*
 * A command is about to make this node's run fail, as cmdrill does. A halt that follows before
 * @until_ns counts as asked for by that command, and resets no node.
 */
void pkg_run_attend(struct pkg *pkg, u16 package, u64 until_ns);

/* Before the first PKG_ASSIST_READY: @run was found, and an earlier cmcld started it as @former. */
void pkg_run_recall(struct pkg *pkg, u16 package, u32 run, const struct conf_package *former);

/*
 * Before a view: after the loss of its owner, a failover @package whose storage is not reserved
 * waits so much longer than the full wait.  A wait that has begun is not shortened.
 */
void pkg_writes_queue_set(struct pkg *pkg, u16 package, u64 wait_ns);
u64 pkg_writes_queue_ns(const struct pkg *pkg, u16 package);

/* Why each failover package of @lost needs the full takeover wait; NULL for all others. */
void pkg_writes_why_wait(const struct pkg *pkg, const struct core_member *lost,
			 const char *why[CONF_PACKAGES_MAX]);

#endif
