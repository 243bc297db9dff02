/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A node halts and starts its own packages in a blocked tie (membership.rst, rule 32).
 *
 * Nothing is committed then, so the record goes on saying "running", with the same run. That is
 * safe: only the owner's report or its end releases such a record, and the owner reports nothing
 * meanwhile. When the tie ends, the coordinator gets a command's halt as a request, and a failure
 * as a report.
 */
#ifndef TOCSIN_PKG_SOLO_H
#define TOCSIN_PKG_SOLO_H

#include "pkg.h"

/* Says whether the tie is blocked, from the next event on. Safety does not depend on the moment. */
void pkg_solo_allow(struct pkg *pkg, bool allow);

/*
 * Corrects the @status of a record by what this node has done; PKG_CHANGED tells of each step.
 * Return: true while the package is halting, down or starting.
 */
bool pkg_solo_status(const struct pkg *pkg, u16 package, struct pkg_status *status);

/* Does this node carry out commands for @package alone now? */
bool pkg_solo_commands(const struct pkg *pkg, u16 package);

/* Is this such a command: a halt, start or restart, or cmmodpkg -e? @moves: it names several. */
static inline bool pkg_solo_covers(enum pkg_op op, const struct pkg_manual *manual, bool moves)
{
	if (moves || manual->maintenance || manual->abandon || manual->omit || manual->discard ||
	    manual->recover)
		return false;
	return op == PKG_OP_MOVE ? manual->restart :
	       op == PKG_OP_RUN || op == PKG_OP_HALT || op == PKG_OP_ENABLE;
}

/* ---- only for the package manager itself ---- */

struct pkg_ask;
struct pkg_slot;

/* Return: true while the package is not as its record says, and is halted or started here. */
bool pkg_solo_settle(struct pkg *pkg, struct pkg_slot *slot);
/* Is a package that @package needs down on this node, although its record says that it runs? */
bool pkg_solo_delays_start(const struct pkg *pkg, u16 package);
/* Forgets all that once the record has changed. After the tie it passes the commands on. */
void pkg_solo_review(struct pkg *pkg, u16 slot);
/* Return: true if this node carries out @ask alone. */
bool pkg_solo_ask(struct pkg *pkg, struct pkg_ask *ask);

#endif
