/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The changes of a package that took effect with a start that has failed. */
#ifndef STORY_CHANGE_H
#define STORY_CHANGE_H

#include "story_private.h"

/* Names them, and their undo. @history: newest first; may be NULL. */
void story_change(struct story_case *c, const json_t *history);

#endif
