/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Before a node is reset for one package, its other packages move away (pkg_recovery.c). */
#ifndef PKG_EVACUATE_H
#define PKG_EVACUATE_H

#include <pkg/base/pkg_record.h>

/* @by: by node id, slot plus 1 of the package for which the node is emptied; 0: none */
struct pkg_evacuation {
	u16 by[CORE_NODE_ID_MAX + 1];
};

/* After each event: reads pkg_evacuation.by from the records. */
void pkg_evacuate_survey(struct pkg *pkg);

/* The owner of @slot takes no package from now on. */
void pkg_evacuate_begin(struct pkg *pkg, u16 slot);
/* Is a package still to leave @node, or on its way from there? */
bool pkg_evacuate_busy(const struct pkg *pkg, u16 node);
/* Halts a package that is up on a node which is emptied.  Return: @next was changed. */
bool pkg_evacuate_decide(struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
