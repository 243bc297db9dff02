/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A copy of a lock LUN has the same identity, and each half of a tie could win its own.  So a node
 * votes only with a LUN on which it has seen the others' fresh writes (membership.rst, rule 21).
 */
#ifndef TOCSIN_LUN_PROOF_H
#define TOCSIN_LUN_PROOF_H

#include "view.h"

#define LUN_NODE_ID_MAX	8
#define LUN_CLAIM_BYTES	33

struct lun_survey;

/**
 * struct lun_claim - what a node knows of its LUN; it tells the others, and keeps one on its disk
 * @identity: 0: nothing is known
 * @device: hash of the WWID or serial number; only the node itself compares it
 * @sequence: of a write of this node that has ended
 * @proven: the node votes with this LUN
 */
struct lun_claim {
	u64 cluster;
	u64 identity;
	u64 device;
	u64 sequence;
	bool proven;
};

/**
 * struct lun_peers - what a node knew of the others before it began to read; by node id - 1
 * @epoch: of its view; 0: it is no member
 * @patience_ns: a member that fails is out of the view within this time
 * @no_quorum_ns: when member_quorum_lost() was last true; that time counts from then
 * @no_quorum_epoch: @epoch at that time
 * @incarnation: of the other members, else 0
 * @claim: those that have arrived since the last request
 * @claim_ns: when the last one arrived; 0: none has
 */
struct lun_peers {
	u64 now_ns;
	u64 epoch;
	u64 patience_ns;
	u64 no_quorum_ns, no_quorum_epoch;
	u64 incarnation[LUN_NODE_ID_MAX];
	struct lun_claim claim[LUN_NODE_ID_MAX];
	u64 claim_ns[LUN_NODE_ID_MAX];
};

/**
 * struct lun_proof
 * @peers, @device: the caller sets them before each request
 * @kept: the caller loads it at the start; when @dirty is set, it saves it before the next I/O
 * @epoch: in which @kept.sequence was taken
 * @votes: the last read found a proven LUN
 * @seen: members whose fresh writes were seen; @missed: nodes of which a write is missing
 * @incarnation, @sequence: of each node at the last read; @changed_ns: when either changed
 */
struct lun_proof {
	struct lun_peers peers;
	u64 device;
	struct lun_claim kept;
	bool dirty;
	u64 epoch;
	bool votes;
	u32 seen, missed;
	u64 incarnation[LUN_NODE_ID_MAX];
	u64 sequence[LUN_NODE_ID_MAX];
	u64 changed_ns[LUN_NODE_ID_MAX];
};

void lun_claim_encode(const struct lun_claim *claim, u8 bytes[LUN_CLAIM_BYTES]);
/* Later releases may append to it. Return: 0 or -EBADMSG. */
int lun_claim_decode(struct lun_claim *claim, const u8 *bytes, size_t size);

void lun_peers_view(struct lun_peers *peers, const struct core_view *view, u16 self);

/* After each read. @lost: a write of this node that had ended is not on the LUN. */
void lun_proof_check(struct lun_proof *proof, const struct lun_survey *survey, bool lost);

/* Does the LUN count as up? A member that is alone has no tie, and nobody to prove it with. */
bool lun_proof_is_up(const struct lun_proof *proof);

/* Again and again while member_quorum_lost(). */
void lun_peers_no_quorum(struct lun_peers *peers, u64 now_ns);
/* Then this node may have been removed, and its id may be another's. */
bool lun_peers_lack_quorum(const struct lun_peers *peers);

#endif
