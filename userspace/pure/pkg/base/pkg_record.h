/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The replicated records of packages. */
#ifndef PKG_RECORD_H
#define PKG_RECORD_H

#include "pkg_extension.h"
#include "pkg_writes.h"
#include <pkg/pkg_kept.h>

#define PKG_SLOT_BYTES		((PKG_SLOTS + 7) / 8)
/* A record has room to mark the first so many of its disabled nodes as expiring. */
#define PKG_EXPIRING_MAX	24

/* A command to all instances of a multi-node package. */
enum pkg_order {
	PKG_ORDER_ENABLE,
	PKG_ORDER_RUN,
	PKG_ORDER_HALT,
};

/**
 * struct pkg_record - the replicated record of one package
 * @version: grows with each proposal; an older one never replaces a newer
 * @run: grows with each start: names one run of the package, cluster-wide
 * @owner, @incarnation: set from STARTING to HALT_FAILED
 * @target: node to start on next, AUTO_RUN or not; 0: none
 * @fact: speaks of @why
 * @reset: answer to the owner's wish in run @reset_run to reset its node
 * @resets: of nodes, each within fail_fast_period of the one before; the last was that of
 *	@reset_incarnation, @reset_age_s before this record (a multiple of
 *	PKG_AGE_NS): no clock is common to the nodes
 * @failing, @expiring, @expired: as in struct pkg_status
 * @instance: the record is that of a multi-node package's instance on @home
 * @home: otherwise the node of the last start, with PKG_MOVE_OUT the one it came from; 0: none
 * @order, @serial: the last order and its number; an instance has the number it has followed
 * @stayed_down: the plan had no place for it after its last halt; see pkg_failback.c
 *
 * pkg_flags.c states which members may be set together.
 */
struct pkg_record {
	enum pkg_state state;
	enum pkg_reason why;
	enum pkg_halt_reason halt_reason;
	bool auto_run;
	u16 owner;
	u16 target;
	u32 version;
	u32 run;
	u64 incarnation;
	u8 disabled[PKG_NODE_BYTES];
	u16 restarts[CONF_SERVICES_MAX];
	char name[CONF_NAME_MAX + 1];
	struct pkg_fact fact;
	enum pkg_reset reset;
	u32 reset_run;
	u8 resets;
	u32 reset_age_s;
	u64 reset_incarnation;
	u32 failing;
	bool instance;
	u16 home;
	u8 order;
	u8 serial;
	bool maintenance;
	bool detached;
	bool was_detached;
	u8 omit;
	enum pkg_stall stall;
	enum pkg_move move;
	u8 expiring[PKG_NODE_BYTES];
	bool expired;
	bool stayed_down;
	enum pkg_writes writes;
#define PKG_FIELD_DECLARE(type, name) type name;
	PKG_EXTENSION(PKG_FIELD_DECLARE)
};

/* Where cmhaltcl has got to; replicated. */
enum pkg_cluster_state {
	PKG_CLUSTER_OPEN,
	PKG_CLUSTER_HALTING,	/* packages are being halted, for @owner */
	PKG_CLUSTER_HALTED,	/* all are down, none is started */
};

struct pkg_cluster {
	enum pkg_cluster_state state;
	u32 version;
	u16 owner;
	u64 incarnation;
	u8 standby[PKG_NODE_BYTES];	/* bit (id - 1) */
};

static inline bool pkg_nodes_none(const u8 nodes[PKG_NODE_BYTES])
{
	static const u8 empty[PKG_NODE_BYTES];

	return !memcmp(nodes, empty, sizeof(empty));
}

/* pkg_codec.c */
int pkg_record_encode(const struct pkg_record *record, u8 *out);
bool pkg_record_decode(struct pkg_record *record, const u8 *data, u16 length);
int pkg_cluster_encode(const struct pkg_cluster *cluster, u8 *out);
bool pkg_cluster_decode(struct pkg_cluster *cluster, const u8 *data, u16 length);

#endif
