/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The records that outlive a cluster: those of packages that are detached, in maintenance mode,
 * or halted or disabled by an administrator; the node of each primary; the nodes on which a start
 * has failed; and the nodes in standby. Every member saves them with a stamp.
 * The coordinator of a new cluster asks all members for theirs before it gives any package its
 * first record.
 */
#ifndef TOCSIN_PKG_KEPT_H
#define TOCSIN_PKG_KEPT_H

#include "pkg_detach.h"

#define PKG_KEPT_FILE	"/var/lib/tocsin/kept"
/* A copy, which lasts exactly as long as a detached package can run on this node. */
#define PKG_KEPT_COPY	"/run/tocsin/kept"

#define PKG_NODE_BYTES	(CORE_NODE_ID_MAX / 8)

/* The view and the number of the replicated state that were saved.  Zero: not known. */
struct pkg_stamp {
	u64 epoch;
	u64 sequence;
};

static inline bool pkg_stamp_below(const struct pkg_stamp *a, const struct pkg_stamp *b)
{
	return a->epoch != b->epoch ? a->epoch < b->epoch : a->sequence < b->sequence;
}

/* The file is @file: a head with cluster, stamp, checksum and standby, then @count records. */
struct pkg_kept {
	struct pkg_stamp stamp;
	u16 count;
	struct {
		struct pkg_saved head;
		struct pkg_saved record[PKG_SLOTS];
	} file;
};

/* Return: false if the bytes are damaged or belong to another cluster; @kept is then unchanged. */
bool pkg_kept_load(struct pkg_kept *kept, u64 cluster, const void *data, size_t size);

/**
 * pkg_kept_recall - hand over what this node saved last, before the first event
 * @kept: must stay unchanged until pkg_kept_save() has succeeded
 */
void pkg_kept_recall(struct pkg *pkg, const struct pkg_kept *kept);

/* True until the cluster has a record of every package. */
bool pkg_kept_recalling(const struct pkg *pkg);

/* Grows with every committed change that pkg_kept_save() may reflect. */
u64 pkg_kept_changes(const struct pkg *pkg);

/* Fills @kept.  Return: the bytes of its file; 0: the records are not complete yet. */
size_t pkg_kept_save(const struct pkg *pkg, u64 cluster, struct pkg_kept *kept);

/* Copies the records of detached packages, as PKG_DETACHED_FILE has them.  Return: how many. */
u16 pkg_kept_detached(const struct pkg_kept *kept, struct pkg_saved *out);

/* Is the package @name kept in maintenance mode? */
bool pkg_kept_maintained(const struct pkg_kept *kept, const char *name);

/* The nodes in standby: bit (id - 1). */
const u8 *pkg_kept_standby(const struct pkg_kept *kept);

/* Equal on two members if they have saved the same modes, orders and standby; never 0. */
u64 pkg_kept_digest(const struct pkg_kept *kept);

/* ---- only for the package manager itself ---- */

struct pkg_record;

void pkg_kept_definitions_recall(struct pkg *pkg, const struct pkg_kept *kept);
bool pkg_kept_manual(const struct pkg_record *record);
bool pkg_kept_wanted(const struct pkg_record *record);
/* The failed starts that are kept. They are no order, so the digest leaves them out. */
u32 pkg_kept_failures(const struct pkg_record *record);
/* The node on which a primary package runs or ran last; 0: none, or it is no primary. */
u16 pkg_kept_primary(const struct pkg *pkg, u16 package, const struct pkg_record *record);
bool pkg_kept_differs(const struct pkg *pkg, u16 package, const struct pkg_record *a,
		      const struct pkg_record *b);
bool pkg_kept_read(const struct pkg_saved *saved, struct pkg_record *record);

#endif
