/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The steps of recovery_policy automatic, and the output of steps that have failed. */
#ifndef STORY_RECOVERY_H
#define STORY_RECOVERY_H

#include "story_private.h"

/* Was the lost node reset because the package could not be halted there? */
bool story_recovery_has_reset(const struct story_case *c);
void story_recovery_say(struct story_case *c);

#endif
