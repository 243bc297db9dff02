/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What decides a tie: the arbiter's state, and the packages of each node. */
#ifndef CMCLD_TIE_H
#define CMCLD_TIE_H

#include "cmcld.h"

struct member;
struct member_action;

/* The quorum server or the lock LUN has been looked at. */
void cmcld_tie_status(struct cmcld *cmcld, const struct net_qs_status *status);

/* Tells @member how many failover packages each node runs (membership.rst, rule 19). */
void cmcld_tie_weigh(struct cmcld *cmcld, struct member *member);

/* Of the membership's reports, puts those about a tie into the kernel's log, for cmcrash. */
void cmcld_tie_note(struct cmcld *cmcld, const struct member_action *action);

#endif
