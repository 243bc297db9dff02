/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What passes between the main thread (local socket, signals, systemd) and the
 * real-time thread, in the blocks of two cmcld_queues.
 */
#ifndef CMCLD_REQUEST_H
#define CMCLD_REQUEST_H

#include <attr/attr.h>
#include <base/base_key.h>
#include <conf/conf.h>
#include <hold/hold.h>
#include <pkg/pkg_preview.h>

#include "cmcld_queue.h"

#define CMCLD_REQUEST_BLOCKS	256
#define CMCLD_REQUEST_BYTES	(16 * 1024)
/* Only messages between the main threads of two nodes can be larger than this. */
#define CMCLD_REQUEST_SMALL	1024
#define CMCLD_REPLY_TEXT_MAX	512

/* Type of a block from the main thread. */
enum cmcld_ask {
	CMCLD_ASK_REQUEST,	/* data: struct cmcld_request */
	CMCLD_ASK_CANCEL,	/* tag: id of a request nobody waits for any more */
	CMCLD_ASK_PEER,		/* tag: node; data: bytes for its main thread */
	CMCLD_ASK_SHUTDOWN,	/* the machine is powering off or rebooting */
	CMCLD_ASK_STOP,		/* end the thread */
};

/* Type of a block to the main thread. */
enum cmcld_tell {
	CMCLD_TELL_REPLY,	/* data: struct cmcld_reply */
	CMCLD_TELL_PEER,	/* tag: node; data: bytes from its main thread */
	CMCLD_TELL_PEER_LOST,	/* tag: node whose session broke or began anew.  Also a mark
				 * of the queue, node id - 1: of it, something did not fit
				 */
	CMCLD_TELL_STATUS,	/* data: text for systemctl status */
	CMCLD_TELL_PUBLISHED,	/* there is a newer snapshot */
	CMCLD_TELL_READY,	/* the first view is installed, or we wait for one */
	CMCLD_TELL_LEFT,	/* disarmed, not a member: the program may end; tag: 1 when
				 * that was asked for, else 0: it is to be started again */
	CMCLD_TELL_TIE,		/* data: text for event_tie_note() */
	CMCLD_TELL_FAILED,	/* data: text; the program must end */
};

enum cmcld_op {
	CMCLD_OP_FORM,		/* nodes */
	CMCLD_OP_JOIN,		/* without the pause of a node that went down often */
	CMCLD_OP_LEAVE,		/* force */
	CMCLD_OP_HALT_PACKAGES,	/* force: of the whole cluster */
	CMCLD_OP_RUN_PACKAGE,	/* package, node or 0 */
	CMCLD_OP_HALT_PACKAGE,
	CMCLD_OP_MOVE_PACKAGE,	/* or moves, with the first one's package */
	CMCLD_OP_ENABLE_PACKAGE,
	CMCLD_OP_DISABLE_PACKAGE,
	CMCLD_OP_STANDBY,	/* node, force */
	CMCLD_OP_RESUME,	/* node, force */
	CMCLD_OP_DETACH,	/* prepare a LEAVE with "detached" */
	CMCLD_OP_SET_RESOURCE,	/* resource, value */
	CMCLD_OP_RESET_COUNT,	/* package, service; or resource */
	CMCLD_OP_SET_READY,	/* package, value */
	CMCLD_OP_ATTEND,	/* package, value: seconds */
	CMCLD_OP_SET_AGREED,	/* package, node; value: for how many seconds */
	CMCLD_OP_AMEND,		/* package; from and to begin it, disable cancels it */
	CMCLD_OP_INTERFACE,	/* interface, disable */
	CMCLD_OP_RELOAD,	/* conf: to be used from now on; force: no other one is staged */
	CMCLD_OP_EXPECT,	/* conf: is staged */
	CMCLD_OP_REKEY,		/* key */
	CMCLD_OP_HOLD,		/* thing */
	CMCLD_OP_RELEASE,	/* thing: kind and id */
	CMCLD_OP_POWERED_OFF,	/* node: an administrator says that it is off */
	CMCLD_OP_PREVIEW,	/* room: the state of the packages goes there */
	CMCLD_OP_ATTRIBUTE,	/* write; ECANCELED: the value is not the expected one */
};

/* @id: drawn by the main thread, not 0, not in use. */
struct cmcld_request {
	const struct conf *conf;
	u64 id;
	enum cmcld_op op;
	bool force;
	bool detached;
	bool patient;		/* LEAVE: it waits for holds instead of being refused */
	struct pkg_manual manual;
	u64 generation;		/* of the configuration to which @moves refers */
	char resource[CONF_NAME_MAX + 1];
	s32 value;
	u32 from, to;		/* conf_outline_digest() of a run, and of the configuration */
	u16 node;
	u16 node_count;
	u16 nodes[CONF_NODES_MAX];
	char package[CONF_NAME_MAX + 1];
	char service[CONF_NAME_MAX + 1];
	char interface[16];
	bool disable;
	struct base_key key[2];
	struct hold_thing thing;
	union {
		struct attr_write write;
		struct pkg_moves moves;
	};
	struct pkg_preview_room *room;
};

/* What the package library is asked for. */
static inline enum pkg_op cmcld_request_package_op(enum cmcld_op op)
{
	switch (op) {
	case CMCLD_OP_RUN_PACKAGE:
		return PKG_OP_RUN;
	case CMCLD_OP_HALT_PACKAGE:
		return PKG_OP_HALT;
	case CMCLD_OP_MOVE_PACKAGE:
		return PKG_OP_MOVE;
	case CMCLD_OP_ENABLE_PACKAGE:
		return PKG_OP_ENABLE;
	case CMCLD_OP_DISABLE_PACKAGE:
		return PKG_OP_DISABLE;
	case CMCLD_OP_HALT_PACKAGES:
		return PKG_OP_HALT_CLUSTER;
	case CMCLD_OP_STANDBY:
		return PKG_OP_STANDBY;
	case CMCLD_OP_RESUME:
		return PKG_OP_RESUME;
	case CMCLD_OP_LEAVE:
	case CMCLD_OP_FORM:
	case CMCLD_OP_JOIN:
	case CMCLD_OP_RELOAD:
	case CMCLD_OP_DETACH:
	case CMCLD_OP_SET_RESOURCE:
	case CMCLD_OP_RESET_COUNT:
	case CMCLD_OP_SET_READY:
	case CMCLD_OP_ATTEND:
	case CMCLD_OP_SET_AGREED:
	case CMCLD_OP_AMEND:
	case CMCLD_OP_INTERFACE:
	case CMCLD_OP_EXPECT:
	case CMCLD_OP_REKEY:
	case CMCLD_OP_HOLD:
	case CMCLD_OP_RELEASE:
	case CMCLD_OP_POWERED_OFF:
	case CMCLD_OP_PREVIEW:
	case CMCLD_OP_ATTRIBUTE:
		break;
	}
	return PKG_OP_LEAVE;
}

/**
 * struct cmcld_reply
 * @final: @code is 0 or a positive errno; else @text is progress
 * @node, @former: HOLD, done: as in struct hold_action
 * @definition, @state: AMEND: as in the answer to "amendpkg" (cmcld_ops.c)
 */
struct cmcld_reply {
	u64 id;
	bool final;
	int code;
	u16 node;
	u16 former;
	u32 definition;
	const char *state;
	char text[CMCLD_REPLY_TEXT_MAX];
};

/* The two queues; each end belongs to one thread. */
struct cmcld_wires {
	struct cmcld_queue *asks;	/* main to real-time */
	struct cmcld_queue *tells;	/* real-time to main */
};

static_assert(sizeof(struct cmcld_request) <= CMCLD_REQUEST_SMALL &&
	      sizeof(struct cmcld_reply) <= CMCLD_REQUEST_SMALL, "they need no large block");

static_assert(sizeof(struct pkg_moves) <= sizeof(struct attr_write), "an initialiser clears both");

/* One of the two queues, or NULL. */
static inline struct cmcld_queue *cmcld_wire_create(void)
{
	return cmcld_queue_create_mixed(CMCLD_REQUEST_BLOCKS, CMCLD_REQUEST_SMALL,
					CMCLD_REQUEST_BYTES);
}

#endif
