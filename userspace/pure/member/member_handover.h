/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A handover changes which nodes may form a halted cluster (membership.rst, rules
 * 9 and 13). It is a formation on the disks alone, of a view whose members do not run. Pure.
 *
 * The caller
 * 1. adds the disk of each node that answers and runs no cmcld, and the arbiter's answer;
 * 2. calls member_handover_halt(), member_handover_remove() or member_handover_override();
 * 3. has every one of @voters accept @value, unless its disk has changed or its cmcld runs,
 *    and then the arbiter, if @verdict needs it; any failure ends the handover;
 * 4. if @final, commits the view on as many of @voters as it can.
 * It may stop anywhere.
 */
#ifndef TOCSIN_MEMBER_HANDOVER_H
#define TOCSIN_MEMBER_HANDOVER_H

#include "member_census.h"

/**
 * struct member_handover - all zero at the start
 * @present: the nodes that were added; @voters: those whose disks are not empty
 * @generation: the newest of their configurations; the caller sets it for an override
 * @final: no absent node can still hold a lease, so the earlier views may be forgotten
 */
struct member_handover {
	struct member_census census;
	struct member_ids present;
	struct member_ids voters;
	struct member_verdict verdict;
	struct member_value value;
	u64 generation;
	bool final;
};

/* Is this the view of a handover? Nobody waits for its members. */
bool member_view_is_halted(const struct core_view *view);

/* Is the member at @position a node that did not answer at the handover of @view? */
bool member_view_was_away(const struct core_view *view, u16 position);

/* @disk: NULL when the node has none. */
void member_handover_add(struct member_handover *handover, u16 id, const struct member_disk *disk);

/**
 * member_handover_halt - let any majority of @configured form the cluster
 * Return: 0; -EALREADY: it would gain nothing; -EPERM: too few nodes are present.
 */
int member_handover_halt(struct member_handover *handover, const struct member_ids *configured);

/**
 * member_handover_remove - keep all but @staying from forming the cluster
 * @configured: before the removal
 * @off: nodes that the administrator states to be powered off
 * Return: 0; -EALREADY: the cluster has never run, nothing is to be written; -EPERM: the
 * absent nodes may run the cluster, see @verdict.
 */
int member_handover_remove(struct member_handover *handover, const struct member_ids *configured,
			   const struct member_ids *staying, const struct member_ids *off);

/* The start of an era far above the epoch or generation @known. No other @id gets the same. */
u64 member_era_next(u64 known, u16 id, const struct member_ids *configured);

/**
 * member_handover_override - make the present nodes the last members, in a new era
 * @off: nodes that the administrator states to be powered off
 * All present nodes become voters, also those with an empty disk.
 * Return: 0; -EALREADY: the present nodes may form anyway; -EPERM: a node is neither present nor
 * in @off.
 */
int member_handover_override(struct member_handover *handover, const struct member_ids *configured,
			     const struct member_ids *off);

/* Steps 3 and 4 on one disk. Return: 0, or -ENOSPC: it holds too many values. */
int member_handover_accept(struct member_disk *disk, const struct member_value *value);
void member_handover_commit(struct member_disk *disk, const struct core_view *view);

/* Does the arbiter's answer to ARBITER_PREPARE allow ARBITER_ACCEPT? */
bool member_handover_promised(const struct member_handover *handover,
			      const struct member_arbiter_answer *answer);

#endif
