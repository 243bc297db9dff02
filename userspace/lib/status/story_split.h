/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lost node of a story had not stopped, but gone on as a cluster of its own. */
#ifndef TOCSIN_STORY_SPLIT_H
#define TOCSIN_STORY_SPLIT_H

#include "story_private.h"

/* By the record of incidents, which needs the lost node's part, or by a journal. */
bool story_split_happened(const struct story_case *c);
void story_split_say(struct story_case *c);

#endif
