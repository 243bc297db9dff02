/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detached packages run on while their node is no member.
 *
 * No lease limits such a node, and a newly formed cluster has no records.  So every configured
 * node must have the records of detached packages on its disk before their node may leave.
 */
#ifndef TOCSIN_PKG_DETACH_H
#define TOCSIN_PKG_DETACH_H

#include "pkg.h"

/* An array of struct pkg_saved; absent or empty while nothing is detached. */
#define PKG_DETACHED_FILE	"/var/lib/tocsin/detached"
#define PKG_DETACHED_BYTES	(PKG_SLOTS * sizeof(struct pkg_saved))

/* A record as it is replicated, padded with zeros. */
struct pkg_saved {
	u8 byte[256];
};

enum pkg_detach {
	PKG_DETACH_NO,
	PKG_DETACH_WANTED,	/* the node takes no package, and has its own marked as detached */
	PKG_DETACH_LEAVING,	/* all nodes have saved them: it may disarm while they run */
};

/* Takes effect with the next event.  PKG_DETACH_LEAVING is final. */
void pkg_detach_set(struct pkg *pkg, enum pkg_detach stage);

/* While @pinned, this node attaches no package.  Takes effect with the next event. */
void pkg_detach_pin(struct pkg *pkg, bool pinned);

/* With PKG_DETACH_WANTED: a package of this node that is not marked yet; PKG_NOBODY: none. */
u16 pkg_detach_pending(const struct pkg *pkg);

/**
 * pkg_detach_recall - as pkg_kept_recall(), for a node that has only PKG_DETACHED_FILE
 * @saved: must stay unchanged until pkg_detach_save() has succeeded
 * Return: false if it is damaged.
 */
bool pkg_detach_recall(struct pkg *pkg, const struct pkg_saved *saved, u16 count);

/* Fills @out with the records to save.  Return: how many; -EAGAIN: what was recalled holds. */
int pkg_detach_save(const struct pkg *pkg, struct pkg_saved *out);

/* Equal on two nodes if they have the same records of this incarnation; 0: there are none. */
u64 pkg_saved_digest(const struct pkg_saved *saved, u16 count, u64 incarnation);

/* Return: the node on which the package @name is detached; 0: the record is damaged. */
u16 pkg_saved_owner(const struct pkg_saved *saved, char name[CONF_NAME_MAX + 1]);

/* Is this run of a package detached on @node? */
bool pkg_saved_has(const struct pkg_saved *saved, u16 count, const char *name, u16 node, u32 run);

/* ---- only for the package manager itself ---- */

struct pkg_local;
struct pkg_record;
struct pkg_reply;
struct pkg_report;
struct pkg_request;

/* Coordinator half. */
void pkg_detach_decide(struct pkg *pkg, u16 slot);
/* Return: true if the owner has asked to flip @next->detached, which is done. */
bool pkg_detach_flip(const struct pkg_report *report, struct pkg_record *next);
/* Return: true if the request concerns a detached package, and is answered. */
bool pkg_detach_request(struct pkg *pkg, const struct pkg_request *request,
			struct pkg_reply *reply);

/* Node half. */
void pkg_detach_here(const struct pkg *pkg, const struct pkg_record *record,
		     struct pkg_local *local);
/* May this node disarm although packages run on it? */
bool pkg_detach_unleashed(const struct pkg *pkg);

#endif
