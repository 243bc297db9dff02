/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What decides a tie: the arbiter's state, and the packages of each node. */
#ifndef CMCLD_TIE_H
#define CMCLD_TIE_H

#include <member/member.h>

#include "cmcld.h"

/* The quorum server or the lock LUN has been looked at. */
void cmcld_tie_status(struct cmcld *cmcld, const struct net_qs_status *status);

/* At least once a second: would the arbiter refuse its vote? Sets cmcld->refusal. */
void cmcld_tie_refusal_update(struct cmcld *cmcld);
const char *cmcld_tie_refusal_why(enum member_refusal refusal);

/*
 * Tells @member how many failover packages each node runs, and whether this node is cut off from
 * their clients (membership.rst, rule 19).
 */
void cmcld_tie_weigh(struct cmcld *cmcld, struct member *member);

/*
 * May a tie be near, because the lease has not been renewed for a while?
 * @wait_ns: when to ask again; 0: after the next view.
 */
bool cmcld_tie_near(struct cmcld *cmcld, u64 *wait_ns);

/* Whether the view names this lock LUN as its arbiter. @named: by the view. */
bool cmcld_tie_lun_named(const struct net_qs_status *lun, u64 named);

/* Why the lock LUN cannot break a tie for this node; "": it can. */
const char *cmcld_tie_lun_why(const struct net_qs_status *lun, u64 named);

/* Of the membership's reports, puts those about a tie into the kernel's log, for cmcrash. */
void cmcld_tie_note(struct cmcld *cmcld, const struct member_action *action);

/* The reason for a reset that the membership asks for. A note would come too late. */
void cmcld_tie_toc_reason(const struct cmcld *cmcld, enum member_reason reason, char *text,
			  size_t size);

#endif
