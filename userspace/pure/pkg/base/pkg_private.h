/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Inside of the package manager.  Everything is derived again after each event
 * (pkg_settle): what a package needs follows from its committed record, the
 * reports about it and the view, and so does the plan (pkg_plan.h).  That is
 * what makes a change of coordinator harmless.
 */
#ifndef PKG_PRIVATE_H
#define PKG_PRIVATE_H

#include "pkg_bar.h"
#include "pkg_manual.h"
#include "pkg_shared.h"
#include "pkg_times.h"
#include <pkg/admin/pkg_ask.h>
#include <pkg/decide/pkg_move.h>
#include <pkg/node/pkg_queue.h>
#include <pkg/pkg_roll.h>
#include <pkg/place/pkg_plan.h>
#include <pkg/place/pkg_primary.h>
#include <pkg/recovery/pkg_asker.h>
#include <pkg/recovery/pkg_attempt.h>
#include <pkg/recovery/pkg_evacuate.h>
#include <pkg/recovery/pkg_guard.h>
#include <pkg/recovery/pkg_recovery.h>
#include <pkg/recovery/pkg_reset.h>
#include <pkg/recovery/pkg_retry.h>
#include <pkg/recovery/pkg_spare.h>
#include <pkg/recovery/pkg_stall.h>
#include <pkg/recovery/pkg_tried.h>

enum pkg_todo {
	PKG_TODO_PROPOSE = 1,
	PKG_TODO_START = 2,
	PKG_TODO_HALT = 4,
	PKG_TODO_REPORT = 8,
	PKG_TODO_CHANGED = 16,
	PKG_TODO_HEIR = 32,
	PKG_TODO_INSPECT = 64,
	PKG_TODO_SYNC = 128,
};

/* A package as the cluster has it: slot n has key PKG_KEY_FIRST + n. */
struct pkg_slot {
	bool known;			/* record is committed */
	bool pending;			/* proposed is under way */
	u16 index;			/* of its settings, or PKG_NOBODY */
	u32 todo;
	u64 gone_ns;			/* since when the owner is out of the view; 0: is in */
	struct pkg_ticket ticket;
	u64 round;			/* in which it was last proposed */
	struct pkg_record record;
	u32 fact_service;		/* digest of the name that record.fact.service meant */
	struct pkg_record proposed;
	bool proposed_delete;
	u64 again_ns;			/* when to propose it again */
	u16 bound_node;			/* it is settings->instance[] of this node; 0: none */
	u64 aged_ns;			/* when the age of the last reset was committed */
	struct pkg_report report;	/* newest from the owner; kind NONE: none */
	u16 drained, tried;		/* see pkg_drain_seen() */
	u16 bound_for;			/* see pkg_target.h; 0: no node */
	u16 avoid;			/* refused last */
	u64 avoid_until_ns;
	u8 refusals;			/* since it last ran */
	struct pkg_heir heir;
	u64 queue_wait_ns;		/* see pkg_writes_queue_set() */
	u64 heirless_ns;		/* its halt hangs: when no other node could last take it */
	u64 trapped_ns;			/* since when it starts or halts on a disk that hangs */
	u64 since_ns;			/* last change of the state or the recovery step */
	u64 committed_ns;		/* last change of the record */
	u64 refused_ns;			/* when a reset for it was last refused */
	u64 setback_ns;			/* when its migration failed */
	u64 drain_until_ns;		/* it waits for a receiver until then, */
	u32 drain_version;		/* under this record of the cluster */
	struct pkg_answers answers;
	u64 inspect_stamp;		/* of the last PKG_MSG_INSPECT */
	u32 barred_s[PKG_EXPIRING_MAX];	/* since when, for each node of record.expiring */
};

struct pkg {
	u16 self;
	u64 incarnation;
	u64 takeover_wait_ns;
	struct core_view view;		/* epoch 0: none yet */
	u64 view_ns, no_quorum_ns;
	u64 stirred_ns;			/* last proposal, or change of a node's fitness */
	bool needs_agreement;		/* see pkg_ready_expect() */
	u64 told;			/* see pkg_told() */
	u64 first_start_ns;		/* of packages without a record */
	bool missed;			/* they wait until a node is off */
	u64 safe_incarnation[CORE_NODE_ID_MAX + 1];
	u64 fenced_incarnation[CORE_NODE_ID_MAX + 1];	/* see pkg_await_fencing() */
	u64 full_ns[CORE_NODE_ID_MAX + 1];	/* the end of the full wait for it */
	u64 return_ns[CORE_NODE_ID_MAX + 1];	/* see pkg_drain_plan() */
	struct pkg_node_status node[CORE_NODE_ID_MAX + 1];
	struct pkg_prober prober[CORE_NODE_ID_MAX + 1];
	u32 probe_serial;
	struct pkg_cluster cluster;
	struct pkg_cluster cluster_proposed;
	bool cluster_pending;
	bool cluster_propose;
	u64 cluster_again_ns;
	u16 open;			/* proposals under way */
	u64 generation;			/* of the configuration */
	u16 settings_count;
	u16 slot_count;			/* no slot from here on has been used */
	u8 capacity_count;
	u64 round;			/* counts the calls of pkg_decide_all() */
	struct pkg_ask ask[PKG_ADMIN_MAX];
	struct pkg_reply reply[PKG_ADMIN_MAX];	/* to other nodes */
	u16 reply_to[PKG_ADMIN_MAX];
	u16 reply_count;
	bool assist_ready;
	u64 assist_lost_ns;		/* 0: not lost */
	bool arbiter_lost;
	bool silent[CORE_NODE_ID_MAX + 1];
	bool attributes_closed;
	u16 attributes_awaited;
	bool leaving;
	bool machine_stops, has_given_up;	/* see pkg_shutdown.h */
	bool withdraws;
	bool solo;			/* pkg_solo_allow() */
	bool voteless[CORE_NODE_ID_MAX + 1], hung[CORE_NODE_ID_MAX + 1]; /* pkg_withdraw_expect() */
	struct pkg_evacuation evacuation;
	struct pkg_spare_trial trial;
	bool attended, synced;		/* as last told; PKG_SYNC_DONE has come */
	u64 leave_id;
	struct pkg_detaching detach;
	bool tell_status;
	u64 status_ns;
	struct pkg_shared shared;
	struct pkg_roll roll;
	struct pkg_queue queue;
	bool toc_waits;			/* for the roll call, without a record that repeats it */
	bool toc;
	bool toc_given;
	u16 toc_package;
	enum pkg_reason toc_why;
	u64 now_ns;
	u64 deadline_ns;
	u64 rejected;
	struct pkg_node_settings node_settings[CORE_NODE_ID_MAX + 1];
	struct pkg_load load[CORE_VIEW_MEMBERS_MAX];	/* by position in the view */
	u16 by_depth[CONF_PACKAGES_MAX];	/* packages, each after all that it needs */
	u16 by_turn[CONF_PACKAGES_MAX];		/* in the order in which they are placed */
	struct pkg_plan plan;
	struct pkg_slot slot[PKG_SLOTS];
	/* These two stay last: only settings_count of them are initialised and copied. */
	struct pkg_settings settings[CONF_PACKAGES_MAX];
	struct pkg_former former[CONF_PACKAGES_MAX];	/* only inside of pkg_configure() */
};

/* The record as it will be: proposed if pending, else committed. */
static inline const struct pkg_record *pkg_slot_latest(const struct pkg_slot *slot)
{
	return slot->pending ? &slot->proposed : &slot->record;
}

/* The one node on which the package's units may be started by hand; 0: none. */
static inline u16 pkg_unguarded_node(const struct pkg_record *r)
{
	return r->maintenance ? r->owner ?: r->unguarded : 0;
}

static inline bool pkg_migrates(const struct pkg_record *r)
{
	return (r->migration == PKG_MIGRATION_COPY || r->migration == PKG_MIGRATION_HANDOVER) &&
	       r->receiver <= CORE_NODE_ID_MAX;
}

/* The node that has room for the guest beside its owner; 0: none. */
static inline u16 pkg_receiver(const struct pkg_record *r)
{
	return pkg_migrates(r) && r->owner && r->owner != r->receiver ? r->receiver : 0;
}

#endif
