/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The roll call before a voluntary reset.  The view and the members' statuses may be seconds old,
 * so the members must answer now.  The membership judges their answers (membership.rst, rule 33).
 * The caller carries the question and the answers.
 */
#ifndef PKG_ROLL_H
#define PKG_ROLL_H

#include "pkg.h"

enum pkg_roll_answer {
	PKG_ROLL_SILENT,
	PKG_ROLL_PRESENT,
	/*
	 * And the view's arbiter has written for it since the question.  Of two members without an
	 * arbiter: and the partner would get proof of its reset.
	 */
	PKG_ROLL_ARBITER,
};

enum pkg_quorum { PKG_QUORUM_LOST, PKG_QUORUM_ASKING, PKG_QUORUM_KEPT };

/* @answer: by node id; they count until @expires_ns, in the view of @epoch */
struct pkg_roll {
	bool enabled, unsent;
	u64 number, epoch, due_ns, expires_ns;
	u8 answer[CORE_NODE_ID_MAX + 1];
};

/* Without this call the statuses alone decide, as is right for a what-if. */
void pkg_roll_enable(struct pkg *pkg);
/* Return: the number of a roll call to send to all members, this node included; 0: none. */
u64 pkg_roll_next(struct pkg *pkg);
/* PKG_TIMER is due afterwards. */
void pkg_roll_take(struct pkg *pkg, u64 number, u16 node, enum pkg_roll_answer answer);

/**
 * pkg_quorum_without - do the other members keep the quorum if @node is reset now?
 * Every voluntary reset needs PKG_QUORUM_KEPT.  After PKG_QUORUM_ASKING, ask again after each step.
 */
enum pkg_quorum pkg_quorum_without(struct pkg *pkg, u16 node);

#endif
