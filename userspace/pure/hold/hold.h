/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Exclusive holds: a thing (a volume group, a tape drive) has at most one holder, an
 * incarnation of a node.  Pure: no I/O, no clock, no allocation; one event in,
 * actions out.
 *
 * Each hold is one replicated record.  The coordinator of the installed view decides
 * and keeps nothing that its successor could not find in the committed records or will
 * not be asked again.  A hold is granted when its record is committed.  It ends when its
 * holder releases it, or when that incarnation is known to be dead or to have left, never
 * earlier.
 *
 * How the shell (cmcld, simulator) drives it:
 *   hold_step(hold, now_ns, &event);
 *   while (hold_next(hold, &action))
 *           carry out the action;
 *   set a timer for hold_deadline_ns(hold) and send HOLD_TIMER when it is due.
 *
 * What the shell must hold to (the safety of holds rests on it):
 *   1. HOLD_COMMITTED comes for every record of hold_owns_key(), in sequence, on every
 *      member (membership.rst, rule 10).  A node that joins gets it for every
 *      record of the adopted state before its first HOLD_VIEW.
 *   2. HOLD_TIMER comes when all actions of the membership have been carried out, and
 *      says what member_may_update() says then: nothing is decided at other times.
 *   3. HOLD_SAFE, no_waits and missed: as PKG_SAFE and PKG_VIEW, pkg/pkg.h,
 *      points 3 and 5.
 *   4. HOLD_PROPOSE is handed to the membership once.  HOLD_FAILED says that it will
 *      never be committed.
 *   5. HOLD_SEND may be lost, late or doubled: the library repeats.
 */
#ifndef TOCSIN_HOLD_H
#define TOCSIN_HOLD_H

#include "core_limits.h"
#include "view.h"

/* Records: keys from HOLD_KEY_FIRST, one for each thing that is held. */
#define HOLD_KEY_FIRST		0x484c0000U
#define HOLD_SLOTS		384
#define HOLD_RECORD_MAX		200
#define HOLD_MESSAGE_MAX	256
#define HOLD_ASKS_MAX		64	/* requests at a time, per node */
/* At most so many proposals are under way at a time. */
#define HOLD_PROPOSALS_MAX	6

#define HOLD_ID_MAX		63
#define HOLD_NAME_MAX		39
#define HOLD_PURPOSE_MAX	63

/*
 * Purposes are stored and travel between releases, so tidy refuses a change of these words.
 * The name of a package follows the first two; the second is for the holds of fs_name.
 */
#define HOLD_FOR_PACKAGE	"package "
#define HOLD_FOR_MOUNT		"mount of package "
/* Purposes of holds that their daemon releases by itself in a moment. */
#define HOLD_FOR_VG_TIDYING	"cmlvmd, which cleans up"
#define HOLD_FOR_TAPE_TIDYING	"cmtaped, which cleans up"

/* Records of later releases may name others. */
enum hold_kind {
	HOLD_VG = 1,		/* id: UUID of the volume group */
	HOLD_TAPE = 2,		/* id: serial number of the drive */
};

/**
 * struct hold_thing - what is held; texts end with a zero
 * @id: with @kind it says which; never ""
 * @name: what people call it
 * @purpose: the package, person or program that it is held for
 */
struct hold_thing {
	enum hold_kind kind;
	char id[HOLD_ID_MAX + 1];
	char name[HOLD_NAME_MAX + 1];
	char purpose[HOLD_PURPOSE_MAX + 1];
};

enum hold_state {
	HOLD_HELD,
	HOLD_WAITING,		/* its node is out of the view, and may be alive */
	HOLD_DEAD,		/* free; its node died or left without releasing it */
};

/* @node: that has it, or had it */
struct hold_status {
	struct hold_thing thing;
	enum hold_state state;
	u16 node;
};

enum hold_event_type {
	HOLD_TIMER,
	HOLD_VIEW,
	HOLD_SAFE,
	HOLD_COMMITTED,
	HOLD_FAILED,
	HOLD_MESSAGE,
	HOLD_ASK,
	HOLD_CANCEL,		/* who asked is gone; ask.id */
};

struct hold_event {
	enum hold_event_type type;
	bool no_waits;			/* HOLD_VIEW */
	bool missed;			/* HOLD_VIEW, HOLD_SAFE */
	union {
		bool may_update;	/* HOLD_TIMER */
		const struct core_view *view;
		struct {
			u16 node;
			u64 incarnation;
			u64 rest_ns;	/* of the full wait, after last words */
		} safe;
		struct {
			u32 key;
			const void *data;
			u16 length;	/* 0: the record was deleted */
		} committed;
		struct {
			u32 key;
		} failed;
		struct {
			u16 from;
			const void *data;
			u16 length;
		} message;
		struct {
			u64 id;		/* drawn by the shell, not 0, never used twice by an
					 * incarnation; only while hold_room() */
			bool release;
			const struct hold_thing *thing;
		} ask;
	};
};

enum hold_result {
	HOLD_DONE,
	HOLD_E_HELD,		/* another node has it: action.node, action.thing.purpose */
	HOLD_E_NOT_HELD,	/* release: nobody has it */
	HOLD_E_FULL,		/* HOLD_SLOTS things are held */
	HOLD_E_SILENT,		/* the coordinator, action.node, never answered: an earlier
				 * release?  What was to be released will be, by the next one */
};

/* What a request waits for. */
enum hold_wait {
	HOLD_WAIT_NONE,
	HOLD_WAIT_HOLDER,	/* action.node is out of the view, and may be alive */
	HOLD_WAIT_FORMER,	/* nodes of a former cluster, that may be alive */
	HOLD_WAIT_SILENT,	/* the coordinator, action.node, does not answer */
};

enum hold_action_type {
	HOLD_PROPOSE,		/* propose key, data, length to the membership */
	HOLD_SEND,		/* send data, length to cmcld on node */
	HOLD_CHANGED,		/* status of a thing, or (free) it is nobody's any more */
	HOLD_PROGRESS,		/* id: wait, node */
	HOLD_RESULT,		/* id: result, node, former, thing */
};

/**
 * struct hold_action
 * @former: DONE: the other node that had it last and never released it; 0: none
 */
struct hold_action {
	enum hold_action_type type;
	u64 id;
	enum hold_result result;
	enum hold_wait wait;
	enum hold_state state;
	bool free;
	bool release;		/* RESULT: of a release */
	u16 node;
	u16 former;
	struct hold_thing thing;
	u32 key;
	u16 length;
	u8 data[HOLD_MESSAGE_MAX];
};

struct hold;

/* Bytes of a struct hold, for the one allocation of its shell. */
size_t hold_size(void);

/**
 * hold_init - prepare @hold for this node
 * @self, @incarnation: as in the views to come
 * @takeover_wait_ns: L', membership.rst
 */
void hold_init(struct hold *hold, u16 self, u64 incarnation, u64 takeover_wait_ns);
void hold_takeover_wait_set(struct hold *hold, u64 takeover_wait_ns);
/* With HOLD_VIEW: only HOLD_SAFE ends the wait for this incarnation, however late (rule 31). */
void hold_await_fencing(struct hold *hold, u16 node, u64 incarnation);

/* Does the record with this key belong to this library? */
bool hold_owns_key(u32 key);

/* One event. Messages and records are checked; bad ones change nothing. */
void hold_step(struct hold *hold, u64 now_ns, const struct hold_event *event);

/* The next action to carry out. Return: false when there is none. */
bool hold_next(struct hold *hold, struct hold_action *action);

/* Each second while the members wait for a quorum: a silent coordinator may still return. */
void hold_no_quorum(struct hold *hold);

/*
 * Says whether a tie of two members is blocked, from the next event on. Meanwhile this node keeps
 * what it releases, and grants that again by itself, so that its packages can restart.
 */
void hold_solo_allow(struct hold *hold, bool allow);

/* When HOLD_TIMER is due; UINT64_MAX: never. May lie in the past: due now. */
u64 hold_deadline_ns(const struct hold *hold);

/* May another HOLD_ASK come? */
bool hold_room(const struct hold *hold);

/* What is held, or was until its node died; by slot, below HOLD_SLOTS. False: nothing. */
bool hold_status_get(const struct hold *hold, u16 slot, struct hold_status *status);

/* What was granted to a program of this node, which has not released it; by slot.  Else NULL. */
const struct hold_thing *hold_in_use(const struct hold *hold, u16 slot);
/* A request of this node that may still be granted; NULL: there is none. */
const struct hold_thing *hold_awaited(const struct hold *hold);

/* "vg", "tape"; "other" for a kind that only a later release knows. */
const char *hold_kind_name(enum hold_kind kind);
/* "volume group", "tape drive", "device" */
const char *hold_kind_noun(enum hold_kind kind);
const char *hold_state_name(enum hold_state state);

#endif
