/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * scsi_guard: one node at a time writes to a disk.
 *
 * The node that owns the disk registers its key on every path and holds a reservation
 * "write exclusive, registrants only"; the keys of the cluster's other nodes are removed.
 * Whoever owns it is decided before, by the cluster (an exclusive hold); here it is only
 * enforced.  A node that was suspended while its disk was taken over has no key any more:
 * its writes fail, and no function here gives it one back.
 *
 * Other nodes go on reading.
 */
#ifndef TOCSIN_SCSI_GUARD_H
#define TOCSIN_SCSI_GUARD_H

#include "scsi.h"
#include "scsi_disk.h"

#define SCSI_GUARD_TEXT_MAX	256

/**
 * struct scsi_guard - the node that acts
 * @dev: where device files are: "/dev"
 * @key: of this node, scsi_guard_key()
 * @type: of the reservation; 0: write exclusive, registrants only
 */
struct scsi_guard {
	const struct scsi_transport *transport;
	const char *dev;
	u64 key;
	enum scsi_pr_type type;
};

/**
 * scsi_guard_key - a node's key: never 0, the same for the node's whole life
 * The lower 16 bits are the node's number, the others stand for the cluster.
 * STORED: disks have these keys, so a later release must keep them.
 */
u64 scsi_guard_key(u64 cluster_id, u16 node_id);

/* @key belongs to a node of the cluster of @own. */
bool scsi_guard_key_is_ours(u64 own, u64 key);

/**
 * struct scsi_guard_state - how a disk is protected
 * @paths: of them @registered have this node's key
 * @others: registrations of other keys; @strangers of them are of no node of the cluster
 * @reservation: as read
 */
struct scsi_guard_state {
	unsigned int paths;
	unsigned int registered;
	unsigned int others;
	unsigned int strangers;
	struct scsi_reservation reservation;
	char text[SCSI_GUARD_TEXT_MAX];
};

/* Read them down the first path that answers. Return: as scsi_send(); -ENODEV: it has no path. */
int scsi_guard_read(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_keys *keys, struct scsi_reservation *reservation);

/* Return of all others: 0; else the text of @state says what happened and what to do. */

/* -EOPNOTSUPP: the disk does not know such reservations. */
int scsi_guard_able(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state);

/**
 * scsi_guard_take - make this node the only one that writes to the disk
 * Only while the node holds the disk by the cluster's decision.  Repeating it is harmless.
 * -EOPNOTSUPP: the disk cannot be reserved; -EPERM: somebody outside of this cluster has
 * registered; else no path answers.
 */
int scsi_guard_take(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state);

/**
 * scsi_guard_look - see whether it is still so; changes nothing
 * -ENOKEY: a path is not registered, or the reservation is gone: scsi_guard_mend();
 * -EOWNERDEAD: another node of the cluster has taken the disk.
 */
int scsi_guard_look(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state);

/**
 * scsi_guard_mend - register paths that are not, and reserve again
 * Only after the cluster has confirmed the hold anew.  Paths come back, sessions are new,
 * an array forgets.  It never removes another node's key; if there is one, before or
 * after, this node gets none: -EOWNERDEAD.
 */
int scsi_guard_mend(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state);

/**
 * scsi_guard_drop - end the reservation and remove this node's key on all paths
 * A node that has no key has nothing to drop: 0.
 */
int scsi_guard_drop(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state);

#endif
