/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A node that disarms gives up its holds.  So it may do so only if each belongs to a package that
 * it leaves detached: the other nodes refuse such holds (package-manager.rst, rule 6).
 */
#ifndef CMCLD_HELD_H
#define CMCLD_HELD_H

#include "cmcld.h"

enum cmcld_held {
	CMCLD_HELD_NOTHING,
	CMCLD_HELD_BRIEFLY,	/* a request is under way, or a daemon tidies up */
	CMCLD_HELD_IN_USE,
};

/* Does the configuration of @package name @thing? */
bool cmcld_held_by(const struct conf *conf, u16 package, const struct hold_thing *thing);

/* What this node holds beside the things of its packages.  If anything, @why has the remedy. */
enum cmcld_held cmcld_held_check(const struct cmcld *cmcld, char why[CMCLD_REPLY_TEXT_MAX]);

#endif
