/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tells the kernel what this node does without a quorum: reset, gates, purge or idle
 * (membership.rst, Isolation). Nothing resets an idle node, so it leaves that mode before any
 * effect. The mode purge may lag, because a purge begins with a fresh look for obstacles.
 */
#ifndef CMCLD_MODE_H
#define CMCLD_MODE_H

#include "cmcld.h"

/* Return: 0 or -errno. */
int cmcld_mode_create(struct cmcld *cmcld);
void cmcld_mode_destroy(struct cmcld *cmcld);

/* From the loop. @status: the module's. */
void cmcld_mode_update(struct cmcld *cmcld, const struct nl_status *status);
/* The timeout that the kernel has. */
u64 cmcld_mode_timeout_ns(const struct cmcld *cmcld);
bool cmcld_mode_idle(const struct cmcld *cmcld);
/* Why the node cannot wait behind gates; or "". */
const char *cmcld_mode_obstacle(const struct cmcld *cmcld);
/* Must the node be reset if it is excluded now, although it can wait? Then sets @why. */
bool cmcld_mode_purge_obstacle(const struct cmcld *cmcld, char why[GATES_WHY_MAX]);
void cmcld_mode_snapshot(const struct cmcld *cmcld, struct cmcld_isolated *isolated);
/* Does the kernel still rely on gates that this obstacle may bypass? */
bool cmcld_mode_unsafe(const struct cmcld *cmcld);

/* Leaves the idle mode. Return: false if the node must begin nothing now. */
bool cmcld_mode_engage(struct cmcld *cmcld);
/* Passes PKG_START or PKG_HALT to cmsrvassistd, as soon as the node may have effects. */
void cmcld_mode_order(struct cmcld *cmcld, const struct pkg_action *action);
/* An event of cmsrvassistd, before the package manager gets it. */
void cmcld_mode_assist(struct cmcld *cmcld, const struct pkg_event *event);
/* The node is about to disarm, which closed gates would prevent. */
void cmcld_mode_leave(struct cmcld *cmcld);

#endif
