/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Packages that the cluster leaves alone: those in maintenance mode, and detached ones. */
#ifndef PKG_MANUAL_H
#define PKG_MANUAL_H

#include <pkg/pkg_kept.h>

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
	struct pkg_gather gather;
};

#endif
