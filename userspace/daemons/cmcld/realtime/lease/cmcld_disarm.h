/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The two ways in which the membership ends the safety timer. Results as core_disarm(). */
#ifndef CMCLD_DISARM_H
#define CMCLD_DISARM_H

#include "cmcld.h"

int cmcld_disarm(struct cmcld *cmcld, bool force);
/* Succeeds only on an idle node (rule 24), which begins nothing afterwards. */
int cmcld_resign(struct cmcld *cmcld);
/* The packages have ended behind shut gates. */
int cmcld_disarm_purged(struct cmcld *cmcld);

#endif
