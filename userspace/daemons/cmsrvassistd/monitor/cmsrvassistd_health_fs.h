/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_HEALTH_FS_H
#define CMSRVASSISTD_HEALTH_FS_H

#include "cmsrvassistd_health.h"

/* Return: its entry in the mount table, or NULL.  Updates @identity. */
const struct mount_entry *assistd_health_entry(const struct assistd_look *look,
					       const struct assistd_volume *volume,
					       struct assistd_identity *identity);
struct assistd_finding assistd_health_mount(const struct assistd_look *look,
					    const struct assistd_volume *volume,
					    const struct mount_entry *entry);
/* Raises the latency of the round to that of an NFS mount. */
void assistd_health_nfs_latency(const struct assistd_look *look, const struct mount_entry *entry,
				struct latency *latency);
/* Does its NFS server answer a new connection?  UNKNOWN: it has no such server. */
struct assistd_finding assistd_health_server(const struct assistd_look *look,
					     const struct assistd_volume *volume);

#endif
