/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Holds of detached packages pass from one cmcld to the next (package-manager.rst, rule 4).
 * cmcld keeps a list of its holds in a file that a reboot removes.  Its successor requests them
 * again, and attaches no package before that has ended.
 */
#ifndef CMCLD_INHERIT_H
#define CMCLD_INHERIT_H

#include <hold/hold.h>

#include "cmcld.h"

/* CMCLD_INHERIT_MAGIC, then an array of struct hold_thing. */
#define CMCLD_INHERIT_FILE	"/run/tocsin/holds"
#define CMCLD_INHERIT_MAGIC	"THL1"

/* After the package manager and the holds.  @path NULL: nothing is saved.  Return: 0 or -errno. */
int cmcld_inherit_create(struct cmcld *cmcld, const char *path);
void cmcld_inherit_destroy(struct cmcld *cmcld);

/* The holds or the view may have changed. */
void cmcld_inherit_changed(struct cmcld *cmcld);
/* Return: true if @action, a HOLD_RESULT, answers a request of this module. */
bool cmcld_inherit_result(struct cmcld *cmcld, const struct hold_action *action);
/* A program of this node has released @thing: it is not requested again. */
void cmcld_inherit_drop(struct cmcld *cmcld, const struct hold_thing *thing);
/* Would the next cmcld find the current holds in the file? */
bool cmcld_inherit_saved(const struct cmcld *cmcld);

#endif
