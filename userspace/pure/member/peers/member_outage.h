/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sessions that are lost while heartbeats pass (rule 17): part of member_state.h. */
#ifndef MEMBER_OUTAGE_H
#define MEMBER_OUTAGE_H

#include <member/member.h>

/**
 * struct member_outage - sets of members are bit masks by index in the view of @epoch
 * @active: as member_outage() returns it
 * @changed: sessions, reports or hearing, since the last look
 * @next_ns: of the next look
 * @group: this node's best set in which all have sessions, since @group_ns; 0: no quorum
 * @dismissed_ns: since when a better set asks this node to withdraw; 0: none does
 * @going_ns: since when it withdraws; 0: it does not
 * @arbiter_asked_ns, @arbiter_heard_ns: the last query, the last answer
 */
struct member_outage {
	bool active;
	bool changed;
	enum member_load load;
	u64 epoch;
	u64 next_ns;
	u64 group;
	u64 group_ns;
	u64 dismissed_ns;
	u64 going_ns;
	u64 arbiter_asked_ns;
	u64 arbiter_heard_ns;
};

/* member_session.c: who has a session with whom */
void member_session_set(struct member *m, u16 id, bool up);
void member_session_report(struct member *m, const struct member_message *message);
/* Members that the member at index @at hears without a session, as far as is known here. */
u64 member_sessions_cut(const struct member *m, u16 at);
u64 member_sessions_cut_own(const struct member *m);
/* Between any two members? */
bool member_sessions_broken(const struct member *m);

/* member_outage.c: who withdraws */
/* Other members that are heard in this view, with all of @notes in their heartbeats. */
u64 member_noted(struct member *m, u16 notes);
void member_withdrawal_begin(struct member *m, enum member_reason reason, u64 by);
/* Disarms; or, if something still runs, resets the node for the reason @stuck. */
void member_withdrawal_finish(struct member *m, enum member_reason stuck);
void member_outage_tick(struct member *m);
u64 member_outage_deadline(const struct member *m);

#endif
