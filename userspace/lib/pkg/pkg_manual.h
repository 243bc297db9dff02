/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Packages that the cluster leaves alone: those in maintenance mode, and detached ones. */
#ifndef PKG_MANUAL_H
#define PKG_MANUAL_H

#include <tocsin/pkg_detach.h>

#include "pkg_settings.h"

/* @recalled: of pkg_detach_recall(), until the cluster has a record of each; then NULL */
struct pkg_detaching {
	enum pkg_detach stage;
	const struct pkg_saved *recalled;
	u16 recalled_count;
};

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
/* Return: true when each recalled package has a record, at least a proposed one. */
bool pkg_detach_introduce(struct pkg *pkg);
/* Return: true if the request concerns a detached package, and is answered. */
bool pkg_detach_request(struct pkg *pkg, const struct pkg_request *request,
			struct pkg_reply *reply);

/* pkg_detach.c, node half */
void pkg_detach_settle(struct pkg *pkg);
void pkg_detach_here(const struct pkg *pkg, const struct pkg_record *record,
		     struct pkg_local *local);
/* May this node disarm although packages run on it? */
bool pkg_detach_unleashed(const struct pkg *pkg);

#endif
