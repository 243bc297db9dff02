/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the membership library is told; the contract is in member.h. */
#ifndef TOCSIN_MEMBER_EVENT_H
#define TOCSIN_MEMBER_EVENT_H

#include "core_gasp.h"
#include "member_message.h"

enum member_event_type {
	MEMBER_EVENT_START = 1,		/* .start: once, first */
	MEMBER_EVENT_MESSAGE,		/* .message: checked, from whom it says */
	MEMBER_EVENT_TIMER,		/* the time of SET_TIMER has come */
	MEMBER_EVENT_PEER_HEARD,	/* .peer: CORE_EVENT_PEER_HEARD */
	MEMBER_EVENT_PEER_SILENT,	/* .peer.id, .age_ns: CORE_EVENT_PEER_SILENT */
	MEMBER_EVENT_PEER_FRONTIER,	/* .peer: CORE_EVENT_FRONTIER, _PEER_NOTES */
	MEMBER_EVENT_KERNEL_ACCEPTED,	/* .accepted: of core_accept() */
	MEMBER_EVENT_KERNEL_ARMED,	/* .result */
	MEMBER_EVENT_KERNEL_INSTALLED,	/* .result: 0, -EAGAIN, ... */
	MEMBER_EVENT_KERNEL_DISARMED,	/* .result */
	MEMBER_EVENT_LEASE_HOLDS,	/* CORE_EVENT_LEASE_HOLDS */
	MEMBER_EVENT_DISK_DONE,		/* .disk: written and synced, or failed */
	MEMBER_EVENT_ARBITER_UP,	/* a session to the quorum server stands */
	MEMBER_EVENT_ARBITER_DOWN,
	MEMBER_EVENT_FORM,		/* .start.node*: cmruncl, at any time */
	MEMBER_EVENT_LEAVE,		/* packages are halted (rule 11) */
	MEMBER_EVENT_UPDATE,		/* .update: order a record (coordinator) */
	MEMBER_EVENT_PEER_GASP,		/* .gasp: CORE_EVENT_PEER_GASP */
	MEMBER_EVENT_KERNEL_PROMISED,	/* .result: of core_promise() */
	MEMBER_EVENT_GENERATION,	/* .generation: installed on this node now; after
					 * ASK_GENERATION, or at any other time */
	MEMBER_EVENT_SESSION,		/* .session: it counts as up until told otherwise */
	MEMBER_EVENT_LOAD,		/* .load: again and again during an outage */
	MEMBER_EVENT_HEALTH,		/* .health: several times in config.disk_ns */
	MEMBER_EVENT_ISOLATION,		/* .lease_ns: of CORE_EVENT_ISOLATION; 0: it is over */
	MEMBER_EVENT_EPOCH_SEEN,	/* .epoch: the newest view on the other nodes' disks */
	MEMBER_EVENT_PATH,		/* .path: CORE_EVENT_PATH_STATE */
	MEMBER_EVENT_ARBITER_CHECK,	/* query the arbiter now */
	MEMBER_EVENT_DEVICE,		/* .device: at the start, and after each change */
	MEMBER_EVENT_POWER,		/* .power: of POWER_OFF, or an administrator's word */
	MEMBER_EVENT_EXCLUDED,		/* the kernel's state is CORE_ISOLATION_PURGING */
	MEMBER_EVENT_TYPES = 32
};

enum member_start_mode {
	MEMBER_START_JOIN,	/* look for a running cluster, for ever */
	MEMBER_START_AUTO,	/* look for one; else form automatically (boot) */
};

/* Flags of the newest heartbeat of a peer, as far as they matter here. */
#define MEMBER_PEER_STALLED	1u	/* its cmcld is late */
#define MEMBER_PEER_LEAVING	2u

/* What this node would have to end before it could disarm (rule 17). */
enum member_load {
	MEMBER_LOAD_NONE,
	MEMBER_LOAD_BUSY,	/* packages run, or are being halted */
	MEMBER_LOAD_STUCK,	/* something remains that only a reset ends */
};

enum member_disk_state {
	MEMBER_DISK_WORKS,
	MEMBER_DISK_FAILS,
	MEMBER_DISK_HANGS,
};

/**
 * struct member_health - what rule 22 needs to know
 * @written: a trial write has succeeded since the last event
 * @dispensable: at the coordinator: no package needs a member that cannot write
 * @pinned: something runs here that no halt of a package would end
 * @provable: a partner would get proof of this node's reset (rule 33); only with a faulty @disk
 */
struct member_health {
	enum member_disk_state disk;
	bool written;
	bool dispensable;
	bool pinned;
	bool provable;
};

/**
 * struct member_device - what this node knows of the devices that switch the node @id
 * @exists: one is configured
 * @stop_ns: from a request until that node stands still, as a drill has measured; 0: none has
 */
struct member_device {
	u16 id;
	bool exists;
	u64 stop_ns;
};

enum member_power_result {
	MEMBER_POWER_FAILED,
	MEMBER_POWER_OFF,
	MEMBER_POWER_ON,	/* only for MEMBER_TURN_LATER */
	MEMBER_POWER_NEEDLESS,	/* it had no package and no hold; never in a tie */
	MEMBER_POWER_VOUCHED,	/* an administrator says that it is off; no answer to a request */
};

struct member_event {
	enum member_event_type type;
	u64 now_ns;
	u64 epoch;		/* UPDATE: of the view in which it was decided; it ends with it */
	union {
		struct {
			enum member_start_mode mode;
			u16 node_count;		/* FORM: 0 means all configured */
			const u16 *node;
		} start;
		const struct member_message *message;
		struct {
			u64 incarnation;
			u64 installed_epoch;
			struct core_frontier frontier;
			u64 age_ns;
			u32 flags;
			u16 notes;		/* CORE_HB_NOTES */
			u16 id;
		} peer;
		struct {
			u16 id;
			bool up;
		} session;
		struct {
			u16 id;
			u8 index;
			bool arrives;		/* up, or one way */
		} path;
		struct member_device device;
		struct {
			u16 id;
			enum member_power_result result;
		} power;
		enum member_load load;
		struct member_health health;
		struct {
			u64 incarnation;
			u64 installed_epoch;
			const struct core_gasp *words;	/* core_gasp_read() */
			u16 id;
		} gasp;
		struct {
			int result;
			const struct core_ages *ages;	/* when result is 0 */
		} accepted;
		int result;
		u64 generation;
		u64 lease_ns;
		struct {
			u64 token;
			int result;
		} disk;
		/* Its sequence: the last that whoever decided this had been told of. */
		struct member_record update;
	};
};

#endif
