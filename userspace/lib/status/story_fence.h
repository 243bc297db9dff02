/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who has switched the lost node of a story off. */
#ifndef TOCSIN_STORY_FENCE_H
#define TOCSIN_STORY_FENCE_H

#include "story_private.h"

/* The beginning of the request for the lost node, or NULL. It needs the time of the agreement. */
const struct story_event *story_fence_begin(const struct story_case *c);
/* What has ended the wait for that request, or NULL. */
const struct story_event *story_fence_end(const struct story_case *c);
/* Has a request to switch the lost node off failed on all its devices? */
bool story_fence_failed(const struct story_case *c);
/* Has a device confirmed that the lost node is off? */
bool story_fence_was_off(const struct story_case *c);
/* Has a device confirmed that the lost node is off, and not switched it on since? */
bool story_fence_left_off(const struct story_case *c);
/* Was there a tie, in which the lost node was not found off by the first request? */
bool story_fence_may_have_served(const struct story_case *c);
/* Return: whether it has said that a device switched the node off, or found it off. */
bool story_fence_say(struct story_case *c);

#endif
