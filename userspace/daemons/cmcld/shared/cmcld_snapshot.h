/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What readers may know: the real-time thread publishes a snapshot after each
 * change, readers look at the newest one under RCU.  A thousand readers do not
 * delay the writer, and a slow one holds back nothing but its own snapshot.
 */
#ifndef CMCLD_SNAPSHOT_H
#define CMCLD_SNAPSHOT_H

#include <assist/assist.h>
#include <attr/attr.h>
#include <base/version.h>
#include <conf/conf.h>
#include <hold/hold.h>
#include <lan/lan.h>
#include <ip/neighbour.h>
#include <net/net_qs.h>
#include <pkg/pkg.h>
#include <pkg/pkg_failover.h>

#include <member/member.h>

#include "cmcld_book.h"
#include "cmcld_errors.h"
#include "cmcld_fenced.h"
#include "cmcld_isolated.h"
#include "cmcld_storages.h"
#include "cmcld_values.h"
#include "view.h"

enum cmcld_phase {
	CMCLD_SEEKING,		/* looks for a running cluster */
	CMCLD_FORMING,		/* forms one */
	CMCLD_JOINING,		/* a member lets us in */
	CMCLD_MEMBER,
	CMCLD_REFORMING,	/* a view change is under way */
	CMCLD_LEAVING,
	CMCLD_LEFT,
};

enum cmcld_node_state {
	CMCLD_NODE_UNKNOWN,
	CMCLD_NODE_RUNNING,
	CMCLD_NODE_HALTED,	/* left cleanly */
	CMCLD_NODE_FAILED,
	CMCLD_NODE_REFORMING,	/* silent, or a view change is under way */
	CMCLD_NODE_JOINING,	/* its cmcld is heard; no member yet */
};

/* A node of the configuration, same index as conf_cluster.node. */
struct cmcld_snapshot_node {
	enum cmcld_node_state state;
	u64 incarnation;	/* 0: not known */
	char version[TOCSIN_VERSION_MAX];	/* of its cmcld; "": not known */
	bool too_old;		/* it is heard, and its version is refused */
	bool connected;		/* by a session; true for this node */
	u64 no_session;		/* bit i: it hears node i, and has no session with it */
	char duplicate[NEIGHBOUR_MAC_TEXT];	/* of another machine that claims to be it */
	char disk_fault[48];	/* why it cannot write its votes; or empty */
	bool standby, safe_waiting;	/* the latter: excluded, may still be alive */
	struct member_conflict conflict;	/* that keeps it out */
	u64 used[CONF_CAPACITIES_MAX];	/* by its packages */
	struct lan_state lan;	/* layout 0: not known */
	struct cmcld_fenced fenced;
};

/* Longer ones keep their end: the name of the script, and what it is called with. */
#define CMCLD_STEP_TEXT	96

/* What cmsrvassistd does for a package that this node starts or halts; "": not known. */
struct cmcld_snapshot_step {
	u64 since_ns;
	char text[CMCLD_STEP_TEXT];
};

/* As many relocatable addresses as a configuration can have. */
#define CMCLD_ADDRESSES_MAX	(sizeof(((struct assist_message *)0)->address) / \
				 sizeof(struct assist_address))
#define CMCLD_ADDRESS_TEXT	63

/**
 * struct cmcld_address - a relocatable address that is not well
 * @node, @run: where its package runs; what is said holds for that run only
 * @state: enum assist_address_state
 * @holder: CONFLICT: node that has it, too; 0: none that is known by its hardware address
 * @text: MISSING: why; CONFLICT: hardware address of the other host
 */
struct cmcld_address {
	struct conf_address address;
	u16 node;
	u16 holder;
	u32 run;
	u8 state;
	char text[CMCLD_ADDRESS_TEXT];
};

struct cmcld_address_list {
	u16 count;
	struct cmcld_address entry[CMCLD_ADDRESSES_MAX];
};

/**
 * struct cmcld_wait - what keeps this node from being a member
 * @what: "node n3"; "": nothing, or it is one
 * @remedy: what an administrator can do, or ""
 * @until_ns: it goes on by itself then; 0: not known
 */
struct cmcld_wait {
	u64 until_ns;
	bool needs_upgrade;	/* so a command need not wait */
	char what[320];
	char remedy[560];
};

/* Runs that find no room are shown as they are configured. */
#define CMCLD_SNAPSHOT_RUNS_BYTES	(256 * 1024)

/**
 * struct cmcld_snapshot
 * @conf: configuration it refers to; valid as long as the snapshot
 * @view: installed view; epoch 0: none
 * @t_ns: when it was taken; @change: grows with each snapshot
 */
struct cmcld_snapshot {
	const struct conf *conf;
	u64 change;
	u64 t_ns;
	u64 installed_ns;
	enum cmcld_phase phase;
	struct cmcld_wait wait;
	struct cmcld_isolated isolated;
	u16 self;
	bool armed;
	bool stalled;			/* nothing is committed: the records may be outdated */
	bool stuck;			/* ... because a change of members does not end */
	bool overdue;			/* as stuck, but also while this node is leaving */
	bool votes_lack;		/* member_votes_lack() */
	unsigned int watchdog_s;	/* of the hardware watchdog; 0: none runs */
	bool assist;
	u64 incarnation;
	u64 late_max_ns;
	u64 dropped;
	struct core_view view;
	struct net_qs_status qs;
	enum member_refusal refusal;	/* of the arbiter, once it has lasted */
	struct cmcld_snapshot_node node[CONF_NODES_MAX];
	struct pkg_status package[CONF_PACKAGES_MAX];
	struct pkg_failover_members failover_members;
	struct pkg_failover_facts failover[CONF_PACKAGES_MAX];
	bool observed[CONF_PACKAGES_MAX];	/* in an open tie, by pkg_run_observe() */
	bool solo;				/* the tie is blocked */
	bool solo_commands[CONF_PACKAGES_MAX];	/* pkg_solo_commands() */
	/* The instances of a multi-node package, in the order of its nodes. */
	u16 instance_first[CONF_PACKAGES_MAX];
	struct pkg_status instance[CONF_INSTANCES_MAX];
	/* Instances that halt, or failed to, on a node that is no longer in the package's list. */
	u16 unlisted_count;
	struct {
		u16 package;
		struct pkg_status status;
	} unlisted[CONF_NODES_MAX];
	struct cmcld_snapshot_step step[CONF_PACKAGES_MAX];
	struct cmcld_errors errors;
	struct cmcld_address_list addresses;
	struct cmcld_book runs;		/* of all nodes, in @run_bytes */
	u8 run_bytes[CMCLD_SNAPSHOT_RUNS_BYTES];
	struct cmcld_values resources;
	struct cmcld_storages storages;
	u16 hold_count;
	struct hold_status hold[HOLD_SLOTS];
	bool attributes_open;
	u16 attributes_awaited;		/* attr_awaited() */
	char attributes_unsaved[64];	/* why this node cannot write their file; or empty */
	u16 attribute_count;
	struct attr_entry attribute[ATTR_SLOTS];
};

struct cmcld_publisher;

/* Real-time thread's side; make it before the thread starts. NULL: no memory. */
struct cmcld_publisher *cmcld_publisher_create(void);
/* After all readers have ended. */
void cmcld_publisher_destroy(struct cmcld_publisher *publisher);

/* The writer registers its thread once, as readers do. */
void cmcld_snapshot_thread_begin(void);
void cmcld_snapshot_thread_end(void);

/**
 * cmcld_publisher_beat - the real-time thread runs: no reader can hold this up
 * @armed: from here on the kernel's safety timer watches over that thread, or may do so
 */
void cmcld_publisher_beat(struct cmcld_publisher *publisher, bool armed);
/* Any thread: the kernel watches, or the last beat is younger than @stale_ns. */
bool cmcld_publisher_lives(struct cmcld_publisher *publisher, u64 stale_ns);
/* Any thread: as the last beat said. */
bool cmcld_publisher_armed(struct cmcld_publisher *publisher);

/* A snapshot to be filled, zero but for @change; NULL while readers hold all
 * others: try again later. Writer only; does not block. */
struct cmcld_snapshot *cmcld_snapshot_begin(struct cmcld_publisher *publisher);
void cmcld_snapshot_publish(struct cmcld_publisher *publisher,
			    struct cmcld_snapshot *snapshot);
/* Writer: the newest snapshot lacks a change, and another will follow. */
void cmcld_snapshot_outdate(struct cmcld_publisher *publisher);
/* Reader: snapshots have all that has happened so far if their @change is at least this. */
u64 cmcld_snapshot_due(struct cmcld_publisher *publisher);

/* Reader: the newest snapshot or NULL, good until cmcld_snapshot_put(). */
const struct cmcld_snapshot *cmcld_snapshot_get(struct cmcld_publisher *publisher);
void cmcld_snapshot_put(struct cmcld_publisher *publisher);

const char *cmcld_phase_name(enum cmcld_phase phase);
const char *cmcld_node_state_name(enum cmcld_node_state state);

#endif
