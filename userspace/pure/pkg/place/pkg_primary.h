/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Primaries (replicas.rst).  A primary is a failover package, so the records alone keep it on one
 * node.  The attributes of its replicas say where it may go, and where it should.
 */
#ifndef PKG_PRIMARY_H
#define PKG_PRIMARY_H

#include <pkg/base/pkg_settings.h>

/* After the dependencies are known. */
void pkg_primary_configure(struct pkg *pkg, const struct conf *conf);

/* Role and score of the instance of @settings on @node, if it is a package of replicas. */
void pkg_primary_status(const struct pkg *pkg, const struct pkg_settings *settings, u16 node,
			struct pkg_status *status);
/* The score of the replica that @settings would promote on @node; 0 if it is no primary. */
s32 pkg_primary_score(const struct pkg *pkg, const struct pkg_settings *settings, u16 node);
/* Do the attributes let the package start on @node? */
enum pkg_result pkg_primary_check(const struct pkg *pkg, const struct pkg_settings *settings,
				  u16 node);
/* A node other than @node whose replica has not been demoted; 0: none. */
u16 pkg_primary_rival(const struct pkg *pkg, const struct pkg_settings *settings, u16 node);
/* Coordinator half, with the plan: may a replica that is still to start be the better one? */
bool pkg_primary_awaits(const struct pkg *pkg, const struct pkg_settings *settings);

/* Node half: is it a primary whose replica's service has ended here, and is to be restarted? */
bool pkg_primary_lacks(const struct pkg *pkg, const struct pkg_settings *settings);
/* Such a primary halts, and the restart waits for that. */
void pkg_primary_settle(struct pkg *pkg, u16 package);
bool pkg_primary_delays(const struct pkg *pkg, const struct pkg_settings *settings, u16 service);

/* Decides between equal scores.  1: the present or last primary; -1: known to be stale; else 0. */
int pkg_primary_claim(const struct pkg *pkg, const struct pkg_settings *settings, u16 node);
/* How many things that clients need are missing on @node, as its agent reports? */
u8 pkg_primary_lack_count(const struct pkg *pkg, const struct pkg_settings *settings, u16 node);

#endif
