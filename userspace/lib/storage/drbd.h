/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * drbd: the state and the settings of a DRBD resource with one peer, through drbdsetup and
 * drbdadm.  They run as LVM's commands do; errors are those of lvm_exec(), with lvm->said.
 * A peer that has no disk on purpose, such as a tiebreaker of DRBD 9, is left out.
 */
#ifndef TOCSIN_DRBD_H
#define TOCSIN_DRBD_H

#include "lvm.h"

#define DRBD_LINES_MAX	256

/* From the worst to the best. */
enum drbd_disk {
	DRBD_DOWN,		/* the resource is not up; of the peer: it is not connected */
	DRBD_DISKLESS,		/* also while the disk is being attached or detached */
	DRBD_INCONSISTENT,
	DRBD_OUTDATED,
	DRBD_CONSISTENT,	/* whole, but the peer may have newer data */
	DRBD_UP_TO_DATE,	/* as far as this node knows */
};

/**
 * struct drbd_state - of one moment
 * @frozen: requests wait for the fence-peer handler
 * @alone: it is not connected, and does not try to
 * @disk, @peer_disk: the worst of its volumes
 * @minor: of one of its volumes
 */
struct drbd_state {
	bool primary;
	bool frozen;
	bool alone;
	bool peer_primary;
	enum drbd_disk disk;
	enum drbd_disk peer_disk;
	unsigned int minor;
};

/**
 * struct drbd_settings - what is wrong with a resource's settings
 * @unsafe: the lines that would make them safe; "": they are
 * @ping_s: ping-int
 * @disks: its backing devices, separated by blanks
 */
struct drbd_settings {
	char unsafe[DRBD_LINES_MAX];
	u64 ping_s;
	char disks[4 * LVM_DEVICE_MAX];
};

/*
 * Has the peer all that this node has written? A stale peer calls itself UpToDate, too, until DRBD
 * has compared the two disks, and it cannot compare them while this node's disk is detached.
 */
static inline bool drbd_peer_is_current(const struct drbd_state *state)
{
	return state->disk == DRBD_UP_TO_DATE && state->peer_disk == DRBD_UP_TO_DATE;
}

const char *drbd_disk_name(enum drbd_disk disk);

/* A resource that is not up is no error. */
int drbd_state_read(struct lvm *lvm, const char *resource, struct drbd_state *state);
/* @text: of "drbdsetup events2 --now"; it is cut up. Return: 0 or -EPROTO. */
int drbd_state_parse(char *text, const char *resource, struct drbd_state *state);

/* In its file. @handler: the command that fence-peer has to be. Needs no privilege. */
int drbd_settings_read(struct lvm *lvm, const char *resource, const char *handler,
		       struct drbd_settings *settings);
/* In the kernel, of a resource that is up; sets only @unsafe. */
int drbd_settings_read_running(struct lvm *lvm, const char *resource,
			       struct drbd_settings *settings);

/* drbdadm @command [@option] @resource; @option may be NULL. */
int drbd_adm(struct lvm *lvm, const char *command, const char *option, const char *resource);

#endif
