/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the kernel holds for an NFS mount, also after the unmount. Only /proc is read. */
#ifndef TOCSIN_MOUNTS_NFS_H
#define TOCSIN_MOUNTS_NFS_H

#include <base/base.h>

#include <stdio.h>

#define MOUNTS_NFS_VOLUMES	"/proc/fs/nfsfs/volumes"

/* @family: AF_INET or AF_INET6; 0: no server */
struct mounts_server {
	u16 family;
	u16 port;
	u8 address[16];
};

/**
 * struct mounts_backlog - the worst of this host's TCP connections to a server
 * @unsent: it has data that the server has not acknowledged
 * @closed: such data belong to a connection that is closed; the kernel goes on sending them
 * @timeouts: retransmissions in a row
 */
struct mounts_backlog {
	bool unsent;
	bool closed;
	unsigned int timeouts;
};

/**
 * mounts_nfs_find - does the superblock with this device number exist?
 * It outlives its mounts for as long as one of its requests is unanswered.
 * @volumes: as MOUNTS_NFS_VOLUMES
 */
bool mounts_nfs_find(FILE *volumes, unsigned int major, unsigned int minor,
		     struct mounts_server *server);

/* @table: as /proc/net/tcp, or tcp6 for such a server */
struct mounts_backlog mounts_nfs_backlog(FILE *table, const struct mounts_server *server);

#endif
