/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Membership: Paxos view change, frontiers, waits, joining, leaving, formation,
 * replicated state (membership.rst). Pure: one event in, a bounded
 * list of actions out; no I/O, clock, allocation, thread or log.
 *
 * Contract of the shell (cmcld, the simulator)
 * - It carries out the actions in their order.
 * - KERNEL_* actions that have an answer (all but ACKNOWLEDGE) are
 *   carried out at once, and their answers are the next events, in the order of
 *   the actions, before any other event. KERNEL_ACKNOWLEDGE has no answer; its
 *   error is ignored.
 * - All times are nanoseconds of the clock that the kernel's core uses (raw
 *   plus suspended), never going back.
 * - Pointers in events need to live until member_step() returns; pointers in
 *   actions live until the next call for the same struct member.
 */
#ifndef TOCSIN_MEMBER_H
#define TOCSIN_MEMBER_H

#include "member_action.h"
#include "member_conflict.h"
#include "member_event.h"

#define MEMBER_RETURN_NS	(30 * CORE_NS_PER_S)

/* When a node that has a device is switched off (rule 31). */
enum member_fencing {
	MEMBER_FENCING_TIES,		/* only to break a tie */
	MEMBER_FENCING_TRIED,		/* also before a takeover; a failure delays it */
	MEMBER_FENCING_REQUIRED,	/* no takeover without it */
};

struct member;		/* member_size() bytes, zero or not, 16-byte aligned */

/**
 * struct member_config - see member_configure() for what may change
 * @incarnation: given to the kernel at attach; never 0
 * @interval_ns, @timeout_ns: I and L; L / 2 + 3 * I < L must hold
 * @wait_timeout_ns: W, the longest L that another node may have; 0: @timeout_ns
 * @toc_margin_ns: part of the takeover wait
 * @form_wait_ns: how long automatic formation waits for all of @nodes before it
 *	settles for a majority of the newest view on disk
 * @generation, @checksum: of the configuration; 0: not known
 * @arbiter_check_ns: how often a member queries the arbiter; 0: only when it connects
 * @asks: the shell answers MEMBER_ACTION_ASK_GENERATION
 * @outage_ns: how long lost sessions are borne (rule 17); 0: for ever
 * @disk_ns: how long a member that cannot write is borne (rule 22); 0: for ever
 * @isolation_ns: ISOLATION_TIMEOUT; 0: rules 24 to 26 do not apply
 * @return_ns: R, how long a quorum that has returned waits for the others; at least 4 L is used
 * @seed: of the random back-off
 * @node: ids of all configured nodes, ascending, this one among them
 * @has_arbiter: a quorum server or a lock LUN is configured
 * @smart_quorum: the half with more weight wins a tie (rule 19)
 */
struct member_config {
	u64 cluster;
	u64 incarnation;
	u64 interval_ns;
	u64 timeout_ns;
	u64 wait_timeout_ns;
	u64 toc_margin_ns;
	u64 form_wait_ns;
	u64 generation;
	u64 checksum;
	u64 arbiter_check_ns;
	u64 outage_ns;
	u64 disk_ns;
	u64 isolation_ns;
	u64 return_ns;
	u64 seed;
	enum member_fencing fencing;
	u16 node_id;
	bool has_arbiter;
	bool smart_quorum;
	bool asks;
	u16 node_count;
	u16 node[CORE_VIEW_MEMBERS_MAX];
};

/* What cmviewcl shows. */
enum member_phase {
	MEMBER_PHASE_SEARCHING,
	MEMBER_PHASE_JOINING,
	MEMBER_PHASE_FORMING,
	MEMBER_PHASE_INSTALLING,	/* committed, lease not yet held */
	MEMBER_PHASE_MEMBER,
	MEMBER_PHASE_RECONFIGURING,
	MEMBER_PHASE_LEAVING,
	MEMBER_PHASE_LEFT,
	MEMBER_PHASE_EVICTED,
};

size_t member_size(void);

/**
 * member_init - start an instance
 * Until MEMBER_EVENT_START it takes note of events, and neither joins nor forms; it can be
 * asked to form (which begins then) and to leave.
 * @disk: what member_disk_decode() gave, or NULL when there is no such file
 * Return: 0, or -EINVAL: a configuration out of range.
 */
int member_init(struct member *m, const struct member_config *config,
		const struct member_disk *disk);

/**
 * member_bar - keep nodes from joining that are about to be removed (rule 13)
 * @node: replaces the nodes that were barred before; a @count of 0 always succeeds
 * Return: 0; -EAGAIN: no view, or it changes; -EBUSY: one of them is a member.
 */
int member_bar(struct member *m, const u16 *node, u16 count);

/**
 * member_close - let no node join until member_open(), during a change without all nodes (rule 27)
 * @node: the nodes that have staged the change, and are all asked to close
 * Return: 0; -EAGAIN: no view, or it changes; -EBUSY: a member is not among @node.
 */
int member_close(struct member *m, const u16 *node, u16 count);
void member_open(struct member *m);

/* The number of packages that a node runs (rule 19); at any time. */
void member_weigh(struct member *m, u16 id, u16 weight);
/* This node cannot reach the clients (rule 19), or could take no package (rule 32); any time. */
void member_stranded(struct member *m, bool stranded);

/**
 * member_configure - take over other times and nodes, between two steps
 * The cluster, the node's id and its incarnation stay.
 * Return: 0; -EINVAL: out of range; -EAGAIN: other nodes need an installed view;
 * -EBUSY: a node would be removed that is not barred.
 */
int member_configure(struct member *m, const struct member_config *config);

/**
 * member_step - take one event
 * @out: overwritten
 */
void member_step(struct member *m, const struct member_event *event,
		 struct member_actions *out);

enum member_phase member_phase(const struct member *m);
/* Installed view, or NULL before the first and after LEFT or TOC. */
const struct core_view *member_view(const struct member *m);
/* The newer generation that keeps this node from joining and forming; 0: none. */
u64 member_outdated(const struct member *m);
/* Coordinator of the installed view, no view change under way, and all state
 * that the view adopted is committed. Decide only then, and on committed state. */
bool member_may_update(const struct member *m);
bool member_is_coordinator(const struct member *m);

/* Committed records in no special order; NULL past the last. Deleted records
 * are left out of member_record_find() only. */
const struct member_record *member_record_at(const struct member *m, unsigned int index);
const struct member_record *member_record_find(const struct member *m, u32 key);

/* Exclusions whose wait is not over at @now_ns; returns how many were written. */
unsigned int member_waits(const struct member *m, u64 now_ns,
			  struct member_wait *wait, unsigned int room);
/*
 * Last words do not stop the writes that storage has queued (rule 7).  Return: for how long the
 * full wait for @peer outlasts both its NODE_SAFE and @now_ns.
 */
u64 member_wait_rest_ns(const struct member *m, const struct core_member *peer, u64 now_ns);
/* Are all waits over, the full ones too? */
bool member_waits_over(const struct member *m, u64 now_ns);
/* The same, but a wait that only lacks the confirmation of a fence device does not count. */
bool member_wait_times_over(const struct member *m, u64 now_ns);

/**
 * struct member_awaited - whom a formation waits for
 * @until_ns: from then on it goes on without them, if it may; it may have passed
 * @enough: those present are enough for a cluster, as far as this node knows
 * @first: its disk knows of none: all configured nodes are needed
 * @node: who is missing; @present: who is there, this node among them
 */
struct member_awaited {
	u64 until_ns;
	bool enough;
	bool first;
	u16 count;
	u16 node[CORE_VIEW_MEMBERS_MAX];
	u16 present_count;
	u16 present[CORE_VIEW_MEMBERS_MAX];
};

/* Return: false when it waits for nobody. */
bool member_awaits(const struct member *m, struct member_awaited *out);

/* A node that is heard lacks a session, a member cannot write, or this one withdraws. */
bool member_outage(const struct member *m);
/* The first of these. */
bool member_sessions_lack(const struct member *m);
/* Is it known that @a hears @b and has no session with it? */
bool member_session_lost(const struct member *m, u16 a, u16 b);

/* What the last heartbeat of node @id said of its disk, also after it has left (rule 22). */
enum member_disk_state member_disk_state(const struct member *m, u16 id);
/* So many members cannot write that no view can be chosen. */
bool member_votes_lack(const struct member *m);

/* Why the arbiter would refuse its vote on the next view (rule 8). */
enum member_refusal {
	MEMBER_REFUSAL_NONE,
	MEMBER_REFUSAL_ERA,		/* it has an epoch of a later era */
	MEMBER_REFUSAL_EPOCH,		/* it has a later epoch; the members catch up */
	MEMBER_REFUSAL_IDENTITY,	/* the view names another arbiter, or none */
};

/* By its last answer to this member; MEMBER_REFUSAL_NONE without one. */
enum member_refusal member_arbiter_refusal(const struct member *m);

/* Has this node lacked a quorum in the installed view (rule 25)? The next view ends that. */
bool member_quorum_lost(const struct member *m);

/* Stands for the unknown incarnation of a node that was no member before a formation. */
#define MEMBER_INCARNATION_ABSENT	(~0ULL)
/* Must a node be off that a formation has missed, before anything without a record may start? */
bool member_fence_missed(const struct member *m);

/* The partner that must be off before this member can go on alone (rule 32), or 0. */
u16 member_power_awaits(const struct member *m);
/* Does the partner report that it can use a fence device that has passed its drill? */
bool member_power_partner_drilled(const struct member *m);
/* Has the last request for that partner failed, so that the tie may stay open for long? */
bool member_power_blocked(const struct member *m);

/* Text for logs, English, no trailing period; never NULL. */
const char *member_reason_name(enum member_reason reason);
const char *member_phase_name(enum member_phase phase);

#endif
