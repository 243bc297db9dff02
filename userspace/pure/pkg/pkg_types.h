/* SPDX-License-Identifier: GPL-2.0-or-later */
/* States, reasons, requests and results of the package manager (pkg.h). */
#ifndef TOCSIN_PKG_TYPES_H
#define TOCSIN_PKG_TYPES_H

#include "core_limits.h"

enum pkg_state {
	PKG_HALTED,		/* no owner */
	PKG_STARTING,		/* owner is to start it */
	PKG_RUNNING,
	PKG_HALTING,		/* owner is to halt it */
	PKG_HALT_FAILED,	/* owner could not halt it: pieces may be left there */
};

/* Why a package is in its state; for people, cmviewcl and the log. */
enum pkg_reason {
	PKG_WHY_NONE,
	PKG_WHY_CLUSTER_START,	/* first start of this cluster */
	PKG_WHY_ADMIN,		/* cmrunpkg, cmhaltpkg, cmmodpkg */
	PKG_WHY_NODE_LEAVE,	/* cmhaltnode -f */
	PKG_WHY_CLUSTER_HALT,	/* cmhaltcl -f */
	PKG_WHY_NODE_LOST,
	PKG_WHY_SERVICE,	/* a service failed, restarts exhausted */
	PKG_WHY_SUBNET,
	PKG_WHY_RESOURCE,
	PKG_WHY_DEPENDENCY,
	PKG_WHY_RUN_NO_RESTART,	/* run script exit 1 */
	PKG_WHY_RUN_RESTART,	/* run script exit 2 */
	PKG_WHY_RUN_TIMEOUT,
	PKG_WHY_RUN_UNDO,	/* a failed start could not be undone */
	PKG_WHY_HALT_SCRIPT,	/* halt script failed */
	PKG_WHY_HALT_TIMEOUT,
	PKG_WHY_LOST_TRACK,	/* cmsrvassistd came back without it, or stays away */
	PKG_WHY_REFUSED,	/* the node could not take it */
	PKG_WHY_FAILBACK,
	PKG_WHY_EXCLUDED,	/* a package of higher priority needs it to be down */
	PKG_WHY_CAPACITY,	/* one needs its share of the node's capacity */
	PKG_WHY_DRAGGED,	/* one needs it on another node */
	PKG_WHY_RECONFIGURED,	/* package_type or the nodes of a multi-node package changed */
	PKG_WHY_DISKS,		/* its node cannot read them, and another can */
	PKG_WHY_STORAGE,	/* a mount, a volume group or a reservation failed */
	PKG_WHY_PREFERENCE,	/* prefer_away_from */
	PKG_WHY_STANDBY,	/* cmhaltnode --standby */
	PKG_WHY_EVACUATION,	/* its node is to be reset for another package */
	PKG_WHY_COUNT
};

/* Where cmmovepkg has sent a package, until it runs again. */
enum pkg_move {
	PKG_MOVE_NONE,
	PKG_MOVE_OUT,		/* to the target */
	PKG_MOVE_BACK,		/* to the node that it came from: the target has failed it */
	PKG_MOVES
};

/* The orders that keep AUTO_RUN disabled, as bits. cmmodpkg -e ends them all. */
enum pkg_held {
	PKG_HELD_NO,
	PKG_HELD_HALTED = 1,	/* cmhaltpkg, until cmrunpkg */
	PKG_HELD_DISABLED = 2,	/* cmmodpkg -d */
	PKG_HELD_BY_FILE = 4,	/* with the first: "auto_run no" had disabled it before */
};

/* SG_HALT_REASON for the scripts. */
enum pkg_halt_reason {
	PKG_HALT_USER,
	PKG_HALT_FAILURE,
	PKG_HALT_AUTOMATIC,
};

/* How a start ended (PKG_START_DONE), how a halt ended (PKG_HALT_DONE). */
enum pkg_outcome {
	PKG_OK,
	PKG_NO_RESTART,		/* run script exit 1 and any code but 0 and 2; halt: failed */
	PKG_RESTART,		/* run script exit 2 */
	PKG_TIMEOUT,
	PKG_UNABLE,		/* this node cannot take it now; nothing was run */
};

/*
 * What became of the wish of an owner to reset its node (node_fail_fast_enabled,
 * service_fail_fast_enabled).
 */
enum pkg_reset {
	PKG_RESET_NONE,
	PKG_RESET_NOW,		/* the node resets itself */
	PKG_RESET_LAST,		/* it does, and AUTO_RUN is disabled: it was one too many */
	PKG_RESET_DENIED,	/* the package is halted: the cluster needs the node */
	PKG_RESETS
};

/* The coordinator's answer to an owner whose halt hangs on storage that does not answer. */
enum pkg_stall {
	PKG_STALL_NONE,
	PKG_STALL_RESET,	/* the node resets itself; with the others it waits */
	PKG_STALL_NEEDED,	/* the quorum or other packages need the node */
	PKG_STALL_NO_NODE,	/* no other node can take the package */
	PKG_STALL_DISABLED,	/* AUTO_RUN is disabled */
	PKG_STALL_MAINTENANCE,
	PKG_STALLS
};

/* How far the recovery from a failed halt has come (pkg_recovery.c).  Part of records. */
enum pkg_recovery {
	PKG_RECOVERY_NONE,
	/* In the state PKG_HALTING: */
	PKG_RECOVERY_REPEAT,	/* the owner repeats the halt */
	PKG_RECOVERY_EVACUATE,	/* the owner's other packages move away */
	PKG_RECOVERY_RESET,	/* the owner syncs its disks, and resets itself */
	/* In the state PKG_HALT_FAILED, why the owner is not reset: */
	PKG_RECOVERY_MANUAL,	/* recovery_policy, or maintenance mode */
	PKG_RECOVERY_DISABLED,	/* AUTO_RUN */
	PKG_RECOVERY_LASTING,	/* PKG_SIGHT_LASTING */
	PKG_RECOVERY_LIMIT,	/* fail_fast_limit */
	PKG_RECOVERY_NO_NODE,	/* no other node could run the package */
	PKG_RECOVERY_NEEDED,	/* another package needs the node */
	PKG_RECOVERY_QUORUM,
	PKG_RECOVERY_COMMANDED,	/* a command has asked for the halt */
	PKG_RECOVERY_UNTRIED,	/* the package has never run with this definition */
	PKG_RECOVERY_HAS_RESET,	/* it has not run since it reset another node */
	PKG_RECOVERY_RETURNED,	/* another package was evacuated, and had to come back */
	PKG_RECOVERIES
};

/* What the owner has seen to be left after a failed halt.  Part of records. */
enum pkg_sight {
	PKG_SIGHT_UNKNOWN,	/* the node could not look */
	PKG_SIGHT_NOTHING,
	PKG_SIGHT_REMAINS,
	PKG_SIGHT_STORAGE,	/* storage, which only another halt releases */
	PKG_SIGHT_LASTING,	/* something that would start again after a reset */
	PKG_SIGHTS
};

/* The kind of step at which a halt failed. The other numbers are in conf_storage_kinds[]. */
enum pkg_step_kind {
	PKG_STEP_SCRIPT,	/* or not known */
	PKG_STEP_SERVICE,
	PKG_STEP_MODULE,
	PKG_STEP_ADDRESS,
	PKG_STEP_REMAINS = 8,	/* processes or units are left */
};

/* struct pkg_fact: the status or the age of a service is not known. */
#define PKG_EXIT_UNKNOWN	0xffff
#define PKG_RAN_UNKNOWN		UINT32_MAX
/* Its service_restart_timeout has passed. This is neither an exit code nor a signal. */
#define PKG_EXIT_LATE		0xfe7f

/**
 * struct pkg_fact - what is known beyond enum pkg_reason
 * @service: number of the service that ended, from 1; 0: none
 * @status: its status as of waitpid()
 * @ran_ms: how long it had run
 * @step, @step_name: in their place after a failed halt, with @service 0: enum pkg_step_kind, and
 *	pkg_name_digest() of what the step is about
 * @node: the node that was lost, or on which the storage failed; 0: none
 * @by: the package that had this node reset, or for whose sake this one was halted; in a
 *	status its index in struct conf plus 1, in a record its slot plus 1; 0: none
 */
struct pkg_fact {
	u8 service;
	union {
		u16 status;
		u16 step;
	};
	union {
		u32 ran_ms;
		u32 step_name;
	};
	u16 node;
	u16 by;
};

enum pkg_need {
	PKG_NEED_SUBNET,
	PKG_NEED_RESOURCE,
	PKG_NEED_DEPENDENCY,
	PKG_NEED_START,		/* unmet, it prevents a start and ends no run */
	PKG_NEED_DISKS,		/* the same; set by the library itself */
	PKG_NEED_ROUTE,		/* as PKG_NEED_SUBNET, but never a cause for fail-fast */
	PKG_NEEDS
};

/* The storage of a package on this node. */
enum pkg_storage {
	PKG_STORAGE_OK,
	PKG_STORAGE_UNKNOWN,	/* it could not be checked */
	PKG_STORAGE_BROKEN,	/* the disks answer, but the run cannot use them any more */
	PKG_STORAGE_LOST,	/* a disk or a server is gone, fails or is silent */
	PKG_STORAGE_SILENT,	/* not yet for storage_check_timeout, and no service has failed */
};

enum pkg_op {
	PKG_OP_RUN,		/* cmrunpkg [-n node] */
	PKG_OP_HALT,		/* cmhaltpkg [-n node] */
	PKG_OP_MOVE,		/* cmmovepkg [-n node] */
	PKG_OP_ENABLE,		/* cmmodpkg -e [-n node] */
	PKG_OP_DISABLE,		/* cmmodpkg -d [-n node] */
	PKG_OP_LEAVE,		/* cmhaltnode [-f]: on the node that is to leave */
	PKG_OP_HALT_CLUSTER,	/* cmhaltcl [-f]: halt all packages, start none */
	PKG_OP_OPEN_CLUSTER,	/* cmruncl after a cmhaltcl that did not end: start again */
	PKG_OP_STANDBY,		/* cmhaltnode --standby node */
	PKG_OP_RESUME,		/* cmrunnode: the end of its standby; force: moves follow */
};

/**
 * struct pkg_manual - variants of an enum pkg_op
 * @maintenance: ENABLE, DISABLE: of maintenance mode instead of switching
 * @abandon: HALT of a detached package, or after a failed halt: nothing of it is said to be left
 * @restart: MOVE: it starts again where it runs
 * @discard: HALT of a package that is to be deleted: if it has never run with its definition, a
 *	failed halt counts as done once its node sees nothing left
 * @recover: HALT: a halt that has failed under a command is left to the automatic recovery
 * @omit: RUN: the modules to leave out (assist/assist_partial.h)
 */
struct pkg_manual {
	bool maintenance;
	bool abandon;
	u8 omit;
	bool restart;
	bool discard;
	bool recover;
};

/* So many moves fit into one request. */
#define PKG_MOVES_MAX	64

/**
 * struct pkg_move_item - a package, and the node to which it is to move
 * @id: the package's index in the configuration; between the nodes its slot
 * @node: 0: the best other one
 * @run: between the nodes, the low byte of the run that was seen
 */
struct pkg_move_item {
	u32 id : 12;
	u32 node : 12;
	u32 run : 8;
};

struct pkg_moves {
	u8 count;
	struct pkg_move_item item[PKG_MOVES_MAX];
};

enum pkg_result {
	PKG_DONE,		/* as asked; LEAVE: the node holds nothing and takes nothing */
	PKG_E_NO_PACKAGE,	/* no such package */
	PKG_E_NODE,		/* not one of the package's nodes */
	PKG_E_NODE_DOWN,	/* not in the view */
	PKG_E_NODE_UNABLE,	/* enum pkg_lack says why */
	PKG_E_SWITCHING,	/* switching is disabled there: cmmodpkg -e -n node pkg */
	PKG_E_RUNNING,		/* is up already */
	PKG_E_NOT_RUNNING,
	PKG_E_HALT_FAILED,	/* pieces may be left on a node */
	PKG_E_RUN_FAILED,	/* started, and failed: see why */
	PKG_E_HAS_PACKAGES,	/* cmhaltnode, cmhaltcl without -f while packages run */
	PKG_E_HALTING,		/* the cluster is halting */
	PKG_E_CANCELLED,	/* another request went the other way */
	PKG_E_TYPE,		/* the request does not go with its package_type */
	/* Obstacles, in the order of the checks: a later one is closer to a start. */
	PKG_E_DEPENDENCY,	/* a package that it needs does not run where it has to */
	PKG_E_EXCLUDED,		/* a package that has to be down is not */
	PKG_E_CAPACITY,
	PKG_E_SITE,		/* site_preferred_manual: the node is in another site */
	PKG_E_SUCCESSOR,	/* only in a status: another package has to halt first */
	PKG_E_DETACHED,
	PKG_E_NO_MAINTENANCE,	/* a partial start needs maintenance mode */
	PKG_E_PARTIAL,		/* maintenance mode cannot end while it runs in part */
	PKG_E_ACTIVE,		/* a unit or an agent of it is active outside the cluster */
	/* Only of a move. */
	PKG_E_MAINTENANCE,	/* one of several that would move is in maintenance mode */
	PKG_E_STRANDS,		/* a package there needs it elsewhere, and has no other node */
	PKG_E_FAILBACK,		/* failback or a preference would take it to the node at once */
	PKG_E_NOWHERE,		/* no other node of its list is a member */
	PKG_E_NOT_MOVED,	/* it was halted, and does not run on the node: see why */
	/* Obstacles again: of replicas and their primary. */
	PKG_E_ATTRIBUTES,	/* the table is closed; in a status, node is the one awaited */
	PKG_E_REPLICA,		/* the agent has not started the replica there */
	PKG_E_SCORE,		/* its score is missing or negative */
	PKG_E_PROMOTED,		/* the replica on the node has not been demoted */
	PKG_E_DATA,		/* the node's DRBD disk may be stale: pkg_data.h */
	PKG_E_REMAINS,		/* PKG_E_HALT_FAILED from a coordinator of release 0.6 */
	PKG_E_NOT_RESTARTED,	/* it was halted, and its node did not start it again */
	PKG_E_STANDBY,		/* the node is in standby */
	PKG_E_STAYS_DOWN,	/* it has left a node in standby, and no other has taken it */
	PKG_E_MIGRATING,
	PKG_E_NOT_MIGRATED,	/* its status has the setback */
	PKG_E_AFTER,		/* only in a status: a package of its start_after is on its way */
	PKG_RESULTS
};

/**
 * struct pkg_obstacle - what keeps a package from starting or halting on @node
 * @result: PKG_DONE: nothing
 * @other: index of the package in the way; with PKG_E_CAPACITY, of the capacity; with
 *	PKG_E_ACTIVE, of the service.  For PKG_E_NODE_UNABLE and PKG_E_SWITCHING see pkg_outlook.h.
 */
struct pkg_obstacle {
	enum pkg_result result;
	u16 node;
	u16 other;
};

#endif
