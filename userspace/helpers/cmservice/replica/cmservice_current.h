/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Only a current replica has a score.  The agents redis and mariadb do not see to that, so from
 * their first promote on, cmservice keeps durable scores in the place of theirs.
 *
 * The primary publishes a mark with its position, and a replica that has reached the position
 * repeats the mark.  A replica that fails to do so loses its score.  Where the server can make its
 * commits wait for a replica, they wait until no replica has a score any more.
 *
 * These functions do nothing for an agent without the hook @helper (cmservice_hooks.h).
 */
#ifndef CMSERVICE_CURRENT_H
#define CMSERVICE_CURRENT_H

#include "cmservice.h"

/* The score of a current replica.  The agent mariadb gives the same to its first primary. */
#define REPLICA_CURRENT_SCORE	100
/* In an agent's environment: the name of the score that cmservice keeps. */
#define REPLICA_KEPT_SCORE	"TOCSIN_KEPT_SCORE"

/* Has cmservice taken over the score @name, so that the agent's writes are to be ignored? */
bool replica_current_keeps(const char *name);
/* Gives a score to the nodes of @set, or takes it away.  Return: false if that is not written. */
bool replica_current_set(const struct service *service, u64 set, bool current);
/* Has @node followed the same primary as this node? */
bool replica_current_is_peer(u64 node);

/* Before a start, which may find older data than the server had.  Return: false if it must not. */
bool replica_current_start(const struct service *service);
/* After the agent's promote, and before clients come.  Return: false if it must be undone. */
bool replica_current_promote(const struct service *service);
/* Around the agent's demote: waits for the replicas, and takes the score from those that lag. */
bool replica_current_settle(const struct service *service);
/* Does the periodic work of this node's role.  Return: when to call it again at the latest. */
u64 replica_current_attend(const struct service *service);

#endif
