/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Last words say that a node has stopped, but a hypervisor, an array or an NFS server may still
 * have its writes in a queue.  So they shorten the takeover wait only for a run without storage,
 * or with storage that was seen to be reserved.  The owner reports that, and the record keeps it.
 */
#ifndef PKG_WRITES_H
#define PKG_WRITES_H

#include <pkg/pkg.h>

/* Where a run writes; from PKG_WRITES_NONE on, each is less certain.  Part of records. */
enum pkg_writes {
	PKG_WRITES_UNSET,	/* in a saved record of an earlier release */
	PKG_WRITES_NONE,
	PKG_WRITES_RESERVED,
	PKG_WRITES_UNRESERVED,	/* or not yet seen to be reserved */
	PKG_WRITES_SHARED,	/* to the storage of a multi-node package */
	PKG_WRITES_UNKNOWN,
	PKG_WRITES_UNREPORTED,
};

struct pkg_local;
struct pkg_record;
struct pkg_slot;

/* After pkg_graph_build(). */
void pkg_writes_configure(struct pkg *pkg, const struct conf *conf);
/* Node half: what it reports of its run. */
enum pkg_writes pkg_writes_here(const struct pkg_local *local);
/* Coordinator half: the owner is safe; must the package still wait? */
bool pkg_writes_delay_release(struct pkg *pkg, const struct pkg_slot *slot,
			      const struct pkg_record *record);
/* Is that incarnation safe, while its full wait still runs?  Sets the timer. */
bool pkg_writes_queued(struct pkg *pkg, u16 node, u64 incarnation);

#endif
