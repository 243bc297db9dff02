/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What this node knows of another node's fence devices, for snapshots. */
#ifndef CMCLD_FENCED_H
#define CMCLD_FENCED_H

#include <fence/fence.h>

enum cmcld_device_state {
	CMCLD_DEVICE_UNKNOWN,
	CMCLD_DEVICE_UP,
	CMCLD_DEVICE_DOWN,
	CMCLD_DEVICE_WRONG,	/* it says "off" of a node that runs */
};

/* @stop_ns: from a request until the machine stands still; 0: it has not passed its drill */
struct cmcld_device_status {
	enum cmcld_device_state state;
	u64 stop_ns;
	char why[FENCE_TEXT_MAX];
};

enum cmcld_fencing {
	CMCLD_FENCING_NONE,
	CMCLD_FENCING_PENDING,	/* a takeover waits until the node is off */
	CMCLD_FENCING_BLOCKED,	/* the same, and all its devices have failed */
	CMCLD_FENCING_LEFT_OFF,	/* it was switched off, and will not be switched on */
};

/* @why: of BLOCKED and LEFT_OFF */
struct cmcld_fenced {
	enum cmcld_fencing fencing;
	char why[FENCE_TEXT_MAX];
	struct cmcld_device_status device[CONF_FENCE_DEVICES_MAX];
};

#endif
