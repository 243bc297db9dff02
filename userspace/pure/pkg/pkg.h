/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Package manager: decides where each package runs and carries it out on this
 * node.  Pure: no I/O, no clock, no allocation; one event in, actions out.
 *
 * One struct pkg per node holds two halves.
 *   The coordinator half decides.  It works only while this node is the
 *   coordinator of the installed view: it looks at the committed records, the
 *   reports of the nodes and the wishes of administrators, and proposes the next
 *   record of a package (PKG_PROPOSE).  It keeps nothing that a new coordinator
 *   could not get again from committed records and repeated messages.
 *   The node half carries out.  It starts a package when it sees the *committed*
 *   record "starting, owner: this node and this incarnation", never before, and
 *   reports what came of it.
 *
 * How the shell (cmcld, simulator) drives it:
 *   pkg_step(pkg, now_ns, &event);
 *   while (pkg_next(pkg, now_ns, &action))
 *           carry out the action;
 *   set a timer for pkg_deadline_ns(pkg) and send PKG_TIMER when it is due.
 *
 * What the shell must hold to (the safety of packages rests on it):
 *   1. PKG_COMMITTED comes for every record of pkg_owns_key(), in sequence, on
 *      every member, only once all members hold it (membership.rst,
 *      rule 10).  A node that joins gets PKG_COMMITTED for every record of the
 *      adopted state before its first PKG_VIEW.
 *   2. PKG_VIEW comes when a view is installed and acted upon.  Earlier proposals
 *      that the view has adopted may be committed after it; all others never are.
 *      pkg_told() follows every commit, so that the library knows when it has all.
 *   3. PKG_SAFE(id, incarnation) comes on every member once the wait for an
 *      excluded incarnation is over (rule 5), at once after a clean leave
 *      (rule 11); too often does no harm.  A gone incarnation for which none
 *      ever comes is taken as safe L' (takeover_wait_ns) after this node's own
 *      installation of a view without it, as rule 5 says for a member without
 *      a figure.  Packages with unprotected storage wait for rest_ns more (pkg_writes.h).
 *   4. PKG_SEND is delivered at most once, unchanged, with the true sender; it
 *      may be lost or late: the library repeats.
 *   5. PKG_VIEW has no_waits only when no exclusion's wait is running, not even a
 *	full one.  A cluster that was formed anew has no records; who ran a package
 *	before may not be dead yet.  Without no_waits such a package is first
 *	started L' after the view, and never while member_fence_missed() says missed.
 */
#ifndef TOCSIN_PKG_H
#define TOCSIN_PKG_H

#include <conf/conf_replica.h>
#include "pkg_data.h"
#include "pkg_migration.h"
#include "pkg_outlook.h"
#include "pkg_types.h"

#include "view.h"

/* Records: keys from PKG_KEY_FIRST, one for each package and instance, and one for the cluster. */
#define PKG_SLOTS		(CONF_PACKAGES_MAX + CONF_INSTANCES_MAX)
#define PKG_KEY_FIRST		0x504b0000U
#define PKG_KEY_CLUSTER		(PKG_KEY_FIRST + 0xffffU)
#define PKG_RECORD_MAX		256
#define PKG_MESSAGE_MAX		320
#define PKG_ADMIN_MAX		64	/* requests of administrators at a time, per node */
#define PKG_NOBODY		0xffff	/* no package, no service */

/* A node without cmsrvassistd for so long cannot watch its packages: it asks for a reset. */
#define PKG_ASSIST_GRACE_NS	(30 * CORE_NS_PER_S)

enum pkg_event_type {
	PKG_TIMER,
	PKG_VIEW,
	PKG_SAFE,
	PKG_COMMITTED,
	PKG_MESSAGE,
	PKG_ADMIN,
	PKG_ADMIN_CANCEL,	/* who asked is gone; admin.id. Undoes LEAVE, even after its
				 * result, and HALT_CLUSTER before it */
	PKG_ASSIST_READY,	/* assist.found[]: packages cmsrvassistd found running */
	PKG_ASSIST_LOST,
	PKG_START_DONE,
	PKG_HALT_DONE,
	PKG_SERVICE_EXIT,
	PKG_NEED_CHANGE,
	PKG_PROPOSE_FAILED,	/* failed.key: this proposal will never be committed */
	PKG_STALL_CHANGE,	/* stall: storage is silent in a halt, or answers again */
	PKG_PROBE_DONE,		/* exited: package, run, and the active service or PKG_NOBODY */
	PKG_STORAGE_NEWS,	/* of a run, repeated while LOST; run 0: the result of a check */
	PKG_SERVICES_COMING,	/* coming: the services that were restarted, and are not up yet */
	PKG_SYNC_DONE,
	PKG_SILENCE,		/* silence: a node's heartbeats have ceased, or arrive again */
	PKG_MIGRATION_NEWS,
};

/* @services: bit s set: service s is alive. */
struct pkg_found {
	u16 package;
	u32 run;
	u32 services;
};

/**
 * struct pkg_event - one input; @package is the index in the struct conf that
 * was given to pkg_configure()
 */
struct pkg_event {
	enum pkg_event_type type;
	bool no_waits;			/* PKG_VIEW: see contract 5 */
	bool missed;			/* PKG_VIEW, PKG_SAFE: likewise */
	union {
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
			u16 from;
			const void *data;
			u16 length;
		} message;
		struct {
			u64 id;		/* drawn by the shell; not 0, not in use;
					 * only while pkg_admin_room() */
			enum pkg_op op;
			char package[CONF_NAME_MAX + 1];
			u16 node;	/* RUN, MOVE: where, 0: first choice; else 0: all */
			bool force;
			bool refusable;	/* LEAVE: no shutdown, and no detaching */
			bool shutdown;	/* LEAVE: systemd asks, and no command waits */
			struct pkg_manual manual;
			/* MOVE: in place of @node; @package is the first one. May be NULL. */
			const struct pkg_moves *moves;
		} admin;
		struct {
			const struct pkg_found *found;
			u16 count;
		} assist;
		struct {
			u16 package;
			u32 run;
			enum pkg_outcome outcome;
			bool clean;	/* START_DONE other than OK: all was undone */
			struct pkg_fact fact;	/* the step down that failed */
			enum pkg_sight sight;
			bool commanded;	/* HALT_DONE: as in struct pkg_report */
		} done;
		struct {
			u16 package;
			u32 run;
			bool silent;
			bool stalled;	/* silent for too long */
		} stall;
		struct {
			u16 package;
			u32 run;
			u16 service;
			s32 status;	/* as of waitpid(); -1: not known */
			bool again;	/* restart it, whatever service_restart says */
		} exited;
		struct pkg_found coming;
		struct pkg_migration_news migration;
		struct {
			u16 package;
			enum pkg_need need;
			bool met;
		} need;
		struct {
			u32 key;
		} failed;
		struct {
			u16 node;
			bool begins;
		} silence;
		struct {
			u16 package;
			u32 run;
			enum pkg_storage state;
			bool reserved;	/* all of it, as cmlvmd has read back */
		} storage;
	};
};

enum pkg_action_type {
	PKG_PROPOSE,		/* propose key, data, length to the membership */
	PKG_SEND,		/* send data, length to cmcld on node */
	PKG_START,		/* have cmsrvassistd start it: package, run */
	PKG_HALT,		/* have cmsrvassistd halt it: package, run, halt_reason */
	PKG_SERVICE_START,	/* package, run, service, restarts (SG_... count) */
	PKG_TOC,		/* reset this node now: package, why; the others know */
	PKG_CHANGED,		/* the record of package changed: tell readers, log */
	PKG_PROGRESS,		/* admin id: package, node, state */
	PKG_RESULT,		/* admin id: result, package, node, why */
	PKG_PREPARE,		/* package, run: a START may follow; it may still run elsewhere */
	PKG_UNPREPARE,		/* none follows; data: its name, as package may be PKG_NOBODY */
	PKG_PROBE,		/* package, run (a serial): is a unit or agent of it active here? */
	PKG_GUARD,		/* package: its units start here only as a part of it */
	PKG_UNGUARD,		/* they may be started by hand, until cmsrvassistd is lost */
	PKG_STORAGE_CHECK,	/* package: are its disks readable? PKG_STORAGE_NEWS follows */
	PKG_SYNC,		/* package: write all caches to the disks; a PKG_TOC follows */
	PKG_MIGRATE,		/* package, run, task, attempt; node: the receiver of a SEND */
};

struct pkg_action {
	enum pkg_action_type type;
	u16 package;		/* index in struct conf, or PKG_NOBODY */
	u16 node;
	u16 instance;		/* CHANGED, PROGRESS: the node of an instance; else 0 */
	u16 other;		/* RESULT: as in struct pkg_obstacle; NOT_MOVED: its node now */
	u16 service;
	u32 run;
	u32 restarts;
	enum pkg_state state;
	enum pkg_reason why;
	enum pkg_halt_reason halt_reason;
	enum pkg_result result;
	struct pkg_fact fact;	/* RESULT: speaks of @why */
	u8 omit;		/* START, HALT: as in struct pkg_manual */
	bool remains;		/* START, HALT: an earlier start may have left something here */
	u8 task;		/* enum pkg_migration_task */
	u16 attempt;		/* of a migration; START: its guest is resumed, and not booted */
	u64 id;
	u32 key;
	u16 length;
	u8 data[PKG_MESSAGE_MAX];
};

/* Status words of cmviewcl. */
enum pkg_status_word {
	PKG_STATUS_DOWN,
	PKG_STATUS_UP,
	PKG_STATUS_RESTARTING,		/* up, but a service is not, or keeps ending */
	PKG_STATUS_STARTING,
	PKG_STATUS_HALTING,
	PKG_STATUS_FAILING,		/* halting because something failed */
	PKG_STATUS_START_WAIT,		/* to start, waits for a node that can take it */
	PKG_STATUS_RELOCATE_WAIT,	/* former owner not yet known to be dead */
	PKG_STATUS_HALT_WAIT,		/* to halt, waits for its successors */
	PKG_STATUS_FAIL_WAIT,		/* the same, because something failed */
	PKG_STATUS_PARTIALLY_DOWN,	/* multi-node: runs on some of its members only */
	PKG_STATUS_DETACHED,
	PKG_STATUS_UNKNOWN,		/* no record yet */
};

/**
 * struct pkg_status - what cmviewcl shows of a package
 * @node: owner, or 0
 * @failed: PACKAGE STATE is "failed" when halted, "halt_aborted" with PKG_HALT_FAILED
 * @disabled: bit (id - 1): switching disabled on that node
 * @expiring: the part of @disabled that failure_timeout will enable again
 * @retried: the part of @disabled that the next retry will enable
 * @may_retry: its start or halt is under way; if it stays down, a retry follows
 * @expired: it was failure_timeout, and no administrator, that last enabled a node
 * @reset: of the last run, @resets: of nodes within the last hour
 * @failing: bit s: service s is not up again, keeps ending, or has ended in maintenance mode
 * @waits: why it does not start or halt now
 * @start_due_ns: no obstacle to its start is known, and the start should have begun by then; or 0
 * @unmet: bit d: dependency d is not met on its node; if it has none, on any of its nodes
 * @move, @target: cmmovepkg has sent it there; @target is 0 once it starts
 * @instance: the node whose instance of a multi-node package this is about; else 0
 * @active: PKG_E_ACTIVE if a probe has found a service active; the first of @active_count nodes
 * @blocker: index plus 1 of the package that forbids the reset; 0: none
 * @retry_s: the pause before the next attempt under recovery_policy automatic; 0: none follows
 * @reset_pending: its node is to be reset if the stop goes on failing and no guard objects
 * @untried: it is not up, and has never run with the definition of its last start
 * @role, @score: of the instance of a package of replicas (conf/conf_replica.h)
 */
struct pkg_status {
	enum pkg_status_word status;
	enum pkg_state state;
	enum pkg_reason why;
	bool auto_run;
	bool failed;
	bool maintenance;
	bool was_detached;		/* in this run; perhaps it still is */
	u8 omit;			/* as in struct pkg_manual */
	u16 node;
	u16 last_halt_failed_node;	/* 0: none */
	u32 run;
	u8 disabled[CORE_NODE_ID_MAX / 8];
	u8 expiring[CORE_NODE_ID_MAX / 8];
	u8 barred[CORE_NODE_ID_MAX / 8];	/* the part of @disabled that is no failure's */
	u8 retried[CORE_NODE_ID_MAX / 8];
	bool expired, may_retry;
	u32 restarts[CONF_SERVICES_MAX];
	struct pkg_fact fact;
	enum pkg_reset reset;
	enum pkg_stall stall;
	enum pkg_recovery recovery;
	enum pkg_sight sight;
	u16 blocker;
	u16 retry_s;
	u8 retries;
	bool reset_pending, untried;
	u16 resets;
	u32 failing;
	struct pkg_obstacle waits;
	u64 start_due_ns;
	enum pkg_move move;
	bool restart;
	u16 target;
	u16 unmet;
	u16 left;			/* the node whose standby has moved it; 0: none */
	u16 instance;
	struct pkg_obstacle active;
	u16 active_count;
	u8 role;
	s32 score;
	u16 data[PKG_DATA_NODES];	/* pkg_data.code */
	struct pkg_migration migration;
};

struct attr;
struct pkg;

/* Bytes of a struct pkg, for the one allocation of its shell. */
size_t pkg_size(void);

/**
 * pkg_init - prepare @pkg for this node
 * @self, @incarnation: as in the views to come
 * @takeover_wait_ns: L', membership.rst
 */
void pkg_init(struct pkg *pkg, u16 self, u64 incarnation, u64 takeover_wait_ns);
void pkg_takeover_wait_set(struct pkg *pkg, u64 takeover_wait_ns);
/* With PKG_VIEW: only PKG_SAFE ends the wait for this incarnation, however late (rule 31). */
void pkg_await_fencing(struct pkg *pkg, u16 node, u64 incarnation);

/**
 * pkg_configure - take over a configuration (at start, and when it changes)
 * Packages are matched by name; settings take effect at the next decision. Keeps
 * no reference to @conf.
 */
void pkg_configure(struct pkg *pkg, const struct conf *conf);

/* As PKG_NEED_CHANGE, but decisions wait for the next event: for many packages at once. */
void pkg_need_set(struct pkg *pkg, u16 package, enum pkg_need need, bool met);

/* Does this node reach the quorum server?  At first it does.  Takes effect with the next event. */
void pkg_arbiter_set(struct pkg *pkg, bool reachable);

/* Reads scores and roles; after each change, and after pkg_configure().  PKG_TIMER is due. */
void pkg_attributes_take(struct pkg *pkg, const struct attr *attr);

/* Does the record with this key belong to this library? */
bool pkg_owns_key(u32 key);

/* At most so many proposals are under way at a time. */
#define PKG_PROPOSALS_MAX	24
/* A node is asked to prepare at most so many starts, those of the highest priority. */
#define PKG_PREPARED_MAX	32

/**
 * pkg_step - one event
 * Messages and records from other nodes are checked; bad ones are counted
 * (pkg_rejected()) and change nothing.
 */
void pkg_step(struct pkg *pkg, u64 now_ns, const struct pkg_event *event);

/**
 * pkg_told - all records up to @sequence have been given, also those of other libraries
 * A coordinator decides nothing before that has reached the state of its view.
 * Return: it has done so just now: PKG_TIMER is due.
 */
bool pkg_told(struct pkg *pkg, u64 sequence);

/* The next action to carry out. Return: false when there is none. */
bool pkg_next(struct pkg *pkg, u64 now_ns, struct pkg_action *action);

/* When PKG_TIMER is due; UINT64_MAX: never. May lie in the past: due now. */
u64 pkg_deadline_ns(const struct pkg *pkg);

/**
 * pkg_status_get - status of one package
 * That of a multi-node package sums up its instances. Node, state and reason are those of the
 * instance that matters most: one that is stuck, halting, starting, running, in this order.
 * Return: 0, or -ENOENT: no such index.
 */
int pkg_status_get(const struct pkg *pkg, u16 package, struct pkg_status *status);

/* The same for the instance on @node; for a failover package it is pkg_status_get(). */
int pkg_status_on(const struct pkg *pkg, u16 package, u16 node, struct pkg_status *status);

/* How much of a capacity the packages on @node take, in thousandths. */
u64 pkg_capacity_used(const struct pkg *pkg, u16 node, u8 capacity);

/* Is @node in standby?  It need not be a member. */
bool pkg_in_standby(const struct pkg *pkg, u16 node);

/* This node owns no package and has none running, starting or halting. */
bool pkg_node_idle(const struct pkg *pkg);

/* This node has one running, starting or halting, or could not halt one. Not the
 * opposite of idle: it may own one that it has not begun, and will refuse.
 */
bool pkg_node_active(const struct pkg *pkg);

/* May another PKG_ADMIN come? At most PKG_ADMIN_MAX are worked on at a time. */
bool pkg_admin_room(const struct pkg *pkg);

/* Messages and records refused since pkg_init(). */
u64 pkg_rejected(const struct pkg *pkg);

/* Records have no room for names: they carry this. */
u32 pkg_name_digest(const char *name);

/* Names for people: "starting", "run script failed (exit 1)", "user_halt" ... */
const char *pkg_state_name(enum pkg_state state);
const char *pkg_status_name(enum pkg_status_word status);
const char *pkg_reason_name(enum pkg_reason reason);
const char *pkg_halt_reason_name(enum pkg_halt_reason reason);	/* SG_HALT_REASON */
const char *pkg_result_name(enum pkg_result result);		/* with the remedy */

#endif
