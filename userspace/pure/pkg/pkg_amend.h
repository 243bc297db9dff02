/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An amendment gives a run that is up on this node the configured definition, without a halt
 * (package-manager.rst, Amendments). The shell keeps that definition unchanged meanwhile, and
 * gives the package manager an event after pkg_amend_begin() and pkg_amend_end().
 */
#ifndef TOCSIN_PKG_AMEND_H
#define TOCSIN_PKG_AMEND_H

#include "pkg.h"

enum pkg_amend_turn {
	PKG_AMEND_GO,
	PKG_AMEND_WAIT,		/* for cmsrvassistd, the record or the probes of other nodes */
	PKG_AMEND_NOT_UP,
	PKG_AMEND_UNWATCHED,	/* maintenance mode, or a detach */
	PKG_AMEND_ACTIVE,	/* a unit or an agent is active on another node */
};

/* How an amendment has ended. cmsrvassistd reports these numbers. */
enum pkg_amended {
	PKG_AMENDED_NOT,	/* the run has its former definition */
	PKG_AMENDED_DONE,
	PKG_AMENDED_HALTED,	/* the run has the configured definition, and a halt has begun */
	PKG_AMENDED_STUCK,	/* the same, but an added part has failed and cannot be stopped */
	PKG_AMENDED_KEPT,	/* it has its former definition: a part cannot be stopped */
};

/* From now on the run does not report its storage as reserved. */
void pkg_amend_begin(struct pkg *pkg, u16 package);
/* May the added parts be started now? @active: set with PKG_AMEND_ACTIVE */
enum pkg_amend_turn pkg_amend_turn(struct pkg *pkg, u16 package, struct pkg_obstacle *active);
/* The number of services that the run is known to have. */
u16 pkg_amend_services(const struct pkg *pkg, u16 package);
/* A part that cannot be stopped fails the package. Return: the run has the new definition. */
bool pkg_amend_end(struct pkg *pkg, u16 package, enum pkg_amended how);

#endif
