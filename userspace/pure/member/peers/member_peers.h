/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who is there, who hears whom, and what follows from it: part of member_state.h. */
#ifndef MEMBER_PEERS_H
#define MEMBER_PEERS_H

#include <member/member.h>

#define MEMBER_NEVER		(~0ULL)
/* Distinct values that a proposer gathers from promises. */
#define MEMBER_SEEN_MAX		16
/* Nodes of the configuration, and so peers. */
#define MEMBER_NODES_MAX	CORE_VIEW_MEMBERS_MAX

/**
 * struct member_last_words - of a dead incarnation of a peer (rule 7)
 * @incarnation: 0: none were heard
 * @at_ns: when they came
 */
struct member_last_words {
	u64 incarnation;
	u64 installed_epoch;
	u64 at_ns;
	struct core_gasp gasp;
};

/* What rule 30 compares, as in the header of a message. */
struct member_origin {
	u64 generation;
	u64 checksum;
	u64 disk_epoch;
};

/**
 * struct member_switch - this node's requests to switch a peer off (rules 31 and 32)
 * @asked: the incarnation of the request that is under way; 0: none is
 * @failed: the incarnation of the last request that has failed; @retry_ns: no request before
 * @off: an incarnation that has been dead since @off_ns
 */
struct member_switch {
	struct member_device device;
	u64 asked;
	u64 failed, retry_ns;
	u64 off, off_ns;
};

/* This node's view of @epoch was the first without @incarnation (rule 34). */
struct member_out {
	u64 incarnation;
	u64 epoch;
};

/**
 * struct member_peer - what is known of another configured node
 * @report: whom it said last that it hears, under @report_incarnation, at @report_ns
 * @whole_epoch: @report was found to have all members of the view of this epoch; 0: no
 * @cut: its report of lost sessions, for the view of @cut_epoch
 * @notes, @notes_sent: CORE_HB_NOTES from it, and to it
 * @no_disk_ns: since when @notes has CORE_HB_NO_DISK
 * @arrives: paths on which its heartbeats arrive, also one way, by index
 * @heard_ns: of its last heartbeat, once it is silent
 * @origin: by the last message, which was of @origin_incarnation
 * @conflict_ns: since when its messages have shown a conflict; 0: the last one did not
 * @join_at_ns, @leave_at_ns: when it last asked to join or leave; 0: never
 * @rival: the incarnation that has been reported as a member of another history
 */
struct member_peer {
	u64 incarnation;
	u64 installed_epoch;
	struct core_frontier frontier;
	u32 flags;
	u16 id;
	bool heard;
	bool acknowledged;
	bool barred;		/* from joining: rule 13 */
	bool has_report;
	bool no_session;
	u8 arrives;
	u16 notes, notes_sent;
	u16 weight;
	u64 heard_ns;
	u64 no_disk_ns;
	u64 cut, cut_epoch;
	u64 report_incarnation;
	u64 report_ns;
	u64 whole_epoch;
	struct member_heard report;
	struct member_origin origin;
	u64 origin_incarnation;
	u64 conflict_ns;
	u64 join_at_ns;
	u64 join_incarnation;
	u64 join_epoch;
	u64 join_held;
	u64 leave_at_ns;
	u64 leave_incarnation;
	u64 rival;
	struct member_out out;
	struct member_last_words last;
	struct member_switch power;
};

/* member_peer.c: who hears whom */
/* Place in the configuration, or -1. */
int member_slot(const struct member *m, u16 id);
struct member_peer *member_peer_find(struct member *m, u16 id);
bool member_hears(const struct member *m, u16 id, u64 incarnation);
bool member_heard_holds(const struct member_heard *heard, u16 id, u64 incarnation);
bool member_peer_says_hears(struct member *m, const struct core_member *who,
			    const struct core_member *whom);
void member_peer_heard(struct member *m, const struct member_event *event);
void member_peer_silent(struct member *m, const struct member_event *event);
void member_peer_report(struct member *m, u16 id, u64 incarnation,
			const struct member_heard *heard);
void member_peers_acknowledge(struct member *m);
void member_heard_changed(struct member *m);
void member_peer_tick(struct member *m);
u64 member_peer_deadline(const struct member *m);

/* member_gasp.c: rule 7 */
void member_gasp_take(struct member *m, const struct member_event *event);
/* Count those that a running ballot may count. */
void member_gasps_count(struct member *m);
/* When that incarnation is silent by its own last words; MEMBER_NEVER: not known. */
u64 member_gasp_safe_ns(const struct member *m, u16 id, u64 incarnation);

/* member_rival.c: rule 34 */
/* A view has taken the place of @former. */
void member_rival_excluded(struct member *m, const struct core_view *former);
/* Reports @peer, once, if the view of @epoch that @incarnation has is of another history. */
void member_rival_note(struct member *m, struct member_peer *peer, u64 incarnation, u64 epoch);
/* Is it this side's turn to choose a newer view than its rivals have? */
bool member_rival_due(struct member *m);
u64 member_rival_deadline(const struct member *m);

/* member_change.c: when to propose */
/* A member is silent, or two members do not hear each other. */
bool member_link_lost(struct member *m);
unsigned int member_rank(struct member *m);
unsigned int member_patience(const struct member *m);
void member_change_update(struct member *m);
u64 member_change_due(struct member *m);

/**
 * struct member_tie - this node's half of a split view (rule 19); all 0: there is no such half
 * @others: the other half, by index in the installed view
 * @ours, @theirs: their weights
 * @yield_ns: this half has less or is stranded, and lets nobody outside accept before; else 0
 * @retry_ns: nor does it outbid another ballot before
 */
struct member_tie {
	u64 others;
	u32 ours, theirs;
	bool favoured;
	u64 yield_ns, retry_ns;
};

/* Only stranded nodes use the counters up to this one; those with more weight the upper half. */
#define MEMBER_LOW_COUNTERS	16

struct member_tie member_tie(struct member *m);
/* The low counter for this node's next ballot; 0: the ballot gets an ordinary one. */
u64 member_tie_low_counter(struct member *m);
/* Is a ballot due, because this half ranks above the low ballot that it has promised? */
bool member_tie_rises(struct member *m);
/* The arbiter has refused the ballot, because it has @promised another. */
void member_tie_refused(struct member *m, const struct member_ballot *promised);
/* Does this half have more weight, and has it not outbid the other yet in this view? */
bool member_tie_outbids(struct member *m);
/* Members that must not learn a stranded half's ballot or value yet, which could bind them. */
u64 member_tie_shunned(struct member *m);
/* Members that get no PREPARE yet: without the arbiter it would only stop their own ballot. */
u64 member_tie_spared(struct member *m);
/* Has the arbiter accepted this half's value, although it refuses the ballot now (rule 8)? */
bool member_tie_won(const struct member *m, const struct member_arbiter_answer *refusal);
/* How long the arbiter may take for one request (rule 8). */
u64 member_tie_answer_time(const struct member *m);
/* Does the ballot wait for the arbiter, so that the other members should not take over yet? */
bool member_tie_awaits_arbiter(struct member *m);
/* Are @others a half with more weight, which this node has not yet missed itself? */
bool member_tie_ahead(struct member *m, u64 others);

/* member_arbiter.c */
/* Has the arbiter answered, and would it vote? */
bool member_arbiter_follows(const struct member *m);
void member_arbiter_query(struct member *m);
void member_arbiter_tick(struct member *m);
u64 member_arbiter_deadline(const struct member *m);

/* member_conflict.c: rule 30 */
/* Before any message is handled. */
void member_origin_take(struct member *m, const struct member_message *message);
bool member_origin_known(const struct member_peer *peer);
/* What keeps @peer from taking part with this node, by its last message. */
enum member_conflict_cause member_conflict_of(const struct member *m,
					      const struct member_peer *peer);
/* A node that is kept out saves the view of a COMMIT. */
void member_conflict_record(struct member *m, const struct member_message *message);

/* member_join.c, member_leave.c */
bool member_joiner_ready(struct member *m, const struct member_peer *peer);
bool member_joiner_fits(struct member *m, const struct member_peer *peer,
			const struct core_view *view, u64 state);
bool member_join_due(struct member *m);
void member_on_join(struct member *m, const struct member_message *message);
void member_join_answered(struct member *m, const struct member_peer *answering);
void member_join_tick(struct member *m);
u64 member_join_deadline(const struct member *m);
bool member_cluster_heard(const struct member *m);
bool member_formed_before(const struct member *m);
void member_leave_start(struct member *m);
void member_leave_done(struct member *m);
void member_on_leave(struct member *m, const struct member_message *message);
bool member_wants_out(const struct member *m, const struct core_member *member);
void member_leave_tick(struct member *m);
u64 member_leave_deadline(const struct member *m);

#endif
