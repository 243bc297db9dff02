/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A commit of MariaDB waits for one replica only, so among several current replicas one may have
 * more than the others.  cmservice therefore compares their positions before it promotes one.
 * These functions do nothing for an agent without the hook @position (cmservice_hooks.h).
 */
#ifndef CMSERVICE_ELECTION_H
#define CMSERVICE_ELECTION_H

#include "cmservice.h"

bool replica_election_applies(const struct service *service);
/* Under a primary of release 0.6, each replica gives itself a score. */
void replica_election_enter(const struct service *service);
/* Lets the agent publish the position of this replica. */
void replica_election_publish(const struct service *service);
/* After all replicas have published.  Return: false if this one has given up its score. */
bool replica_election_win(const struct service *service);

#endif
