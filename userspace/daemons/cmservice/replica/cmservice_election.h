/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The agent mariadb scores only one replica, and only while no node has a score.  So the cluster
 * could neither move its primary nor tell whether a replica is ready.  cmservice therefore scores
 * each replica that follows a primary, and compares their positions before each promote.
 * These functions do nothing for an agent without the hook @position (cmservice_hooks.h).
 */
#ifndef CMSERVICE_ELECTION_H
#define CMSERVICE_ELECTION_H

#include "cmservice.h"

bool replica_election_applies(const struct service *service);
/* Gives this replica a score, unless it has one. */
void replica_election_enter(const struct service *service);
/* Lets the agent publish the position of this replica. */
void replica_election_publish(const struct service *service);
/* After all replicas have published.  Return: false if this one has given up its score. */
bool replica_election_win(const struct service *service);

#endif
