/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Sessions that are lost while heartbeats pass: says so, and carries out a withdrawal
 * (membership.rst, rule 17).
 */
#ifndef CMCLD_OUTAGE_H
#define CMCLD_OUTAGE_H

#include "cmcld.h"

/* For so long the cluster bears it. */
#define CMCLD_OUTAGE_NS	(20 * BASE_NS_PER_S)

/* Return: 0, -ENOMEM, -ENOSPC. */
int cmcld_outage_create(struct cmcld *cmcld);
void cmcld_outage_destroy(struct cmcld *cmcld);

/* MEMBER_ACTION_OUTAGE and MEMBER_ACTION_WITHDRAW. */
void cmcld_outage_begin(struct cmcld *cmcld);
void cmcld_outage_withdraw(struct cmcld *cmcld, bool withdraw);

/* After each step of the membership: in a blocked tie this node looks after its own packages. */
void cmcld_outage_tie_follow(struct cmcld *cmcld);
/* A forced leave has begun. It does not wait for the end of a tie (rule 32). */
void cmcld_outage_leave(struct cmcld *cmcld);
/* Does this node halt its packages in order to leave such a tie? */
bool cmcld_outage_departs(const struct cmcld *cmcld);

bool cmcld_outage_withdraws(const struct cmcld *cmcld);
/* Return: false, unless a session is what this node lacks to become a member. */
bool cmcld_outage_waits(const struct cmcld *cmcld, struct cmcld_wait *wait);
void cmcld_outage_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

#endif
