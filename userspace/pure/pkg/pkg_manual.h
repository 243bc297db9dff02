/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Packages that the cluster leaves alone: those in maintenance mode, and detached ones. */
#ifndef PKG_MANUAL_H
#define PKG_MANUAL_H

#include "pkg_kept.h"

#include "pkg_settings.h"

/**
 * struct pkg_gather - how far the coordinator has got with the members' saved records
 * @position: in the view, of the member that is asked
 * @offer: the current question; with @answered, also its answer
 * @stamp: by position; @newest: the largest of them
 * @surveyed: all have told their stamps; @standby: as saved at @newest
 */
struct pkg_gather {
	u16 position;
	bool ask;
	bool answered;
	bool surveyed;
	u8 standby[PKG_NODE_BYTES];
	u64 ask_ns;
	struct pkg_offer offer;
	struct pkg_stamp newest;
	struct pkg_stamp stamp[CORE_VIEW_MEMBERS_MAX];
};

/**
 * struct pkg_detaching
 * @pinned: see pkg_detach_pin()
 * @recalling: from pkg_recall_begin() until the cluster has a record of every package
 * @recalled: meanwhile what this node had saved, at @stamp; NULL: nothing
 * @manual: one of them is that of a package which is detached or in maintenance mode
 * @asked: the coordinator's question, with @offer_due
 * @changes: see pkg_kept_changes()
 */
struct pkg_detaching {
	enum pkg_detach stage;
	bool pinned;
	bool recalling;
	const struct pkg_saved *recalled;
	u16 recalled_count;
	bool manual;
	struct pkg_stamp stamp;
	u8 standby[PKG_NODE_BYTES];
	bool offer_due;
	struct pkg_offer asked;
	u64 changes;
	bool ended;		/* pkg_kept_end() */
	struct pkg_gather gather;
};

/* pkg_kept.c */
bool pkg_kept_manual(const struct pkg_record *record);
bool pkg_kept_wanted(const struct pkg_record *record);
/* The node on which a primary package runs or ran last; 0: none, or it is no primary. */
u16 pkg_kept_primary(const struct pkg *pkg, u16 package, const struct pkg_record *record);
bool pkg_kept_differs(const struct pkg *pkg, u16 package, const struct pkg_record *a,
		      const struct pkg_record *b);
/* pkg_record.held after a request about the whole of @record. */
u8 pkg_kept_held(const struct pkg_record *record, enum pkg_op op);
bool pkg_kept_read(const struct pkg_saved *saved, struct pkg_record *record);

/* pkg_recall.c */
void pkg_recall_begin(struct pkg *pkg, const struct pkg_saved *saved, u16 count);
void pkg_recall_settle(struct pkg *pkg);
/* Coordinator.  Return: true when each saved record that counts has been proposed. */
bool pkg_recall_gather(struct pkg *pkg);
bool pkg_recall_gathers(const struct pkg *pkg);
/* The new cluster has no record at all, so the saved standby may still come. */
bool pkg_recall_awaits_standby(const struct pkg *pkg);
/* Makes a saved record the first of a new cluster.  Return: false if it does not count. */
bool pkg_recall_revive(const struct pkg *pkg, struct pkg_record *record);
void pkg_recall_message(struct pkg *pkg, u16 from, const struct pkg_message *message);
/* Return: the node to which @message is to be sent; 0: there is none. */
u16 pkg_recall_next(struct pkg *pkg, struct pkg_message *message);

/* pkg_maintenance.c */
bool pkg_in_maintenance(const struct pkg *pkg, u16 package);
/* Do failures on this node count now?  If not, they are noted and acted upon later. */
bool pkg_watched(const struct pkg *pkg, u16 package);
void pkg_watched_settle(struct pkg *pkg, u16 package);
/* cmmodpkg -m: changes @next.  Return: PKG_DONE, or why not. */
struct pkg_obstacle pkg_maintenance_set(struct pkg *pkg, u16 package, struct pkg_record *next,
					bool on);

/* pkg_detach.c, coordinator half */
void pkg_detach_decide(struct pkg *pkg, u16 slot);
/* Return: true if the owner has asked to flip @next->detached, which is done. */
bool pkg_detach_flip(const struct pkg_report *report, struct pkg_record *next);
/* Return: true if the request concerns a detached package, and is answered. */
bool pkg_detach_request(struct pkg *pkg, const struct pkg_request *request,
			struct pkg_reply *reply);

/* pkg_detach.c, node half */
void pkg_detach_here(const struct pkg *pkg, const struct pkg_record *record,
		     struct pkg_local *local);
/* May this node disarm although packages run on it? */
bool pkg_detach_unleashed(const struct pkg *pkg);

#endif
