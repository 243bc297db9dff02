/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Problems of fence devices, and of nodes that are to be switched off. */
#ifndef TOCSIN_PROBLEM_FENCE_H
#define TOCSIN_PROBLEM_FENCE_H

#include "problem_private.h"

/* Return: whether a takeover waits for a node to be off. That explains a stuck cluster. */
bool problem_find_fencing(const struct problem_search *search);
/* Return: a new list of only those problems. Only the member that has asked a device knows them. */
json_t *problem_fence_list(const json_t *status, const json_t *reports);
/* Two members have no quorum server or lock LUN; adds no_tie_breaker unless both have devices. */
void problem_find_power_tie(const struct problem_search *search);
/* Does this node wait for the power-off that breaks a tie? */
bool problem_tie_is_open(const struct problem_search *search);
/* Why the node @name is off and stays so, as a member says; or NULL. */
const char *problem_left_off(const struct problem_search *search, const char *name);

#endif
