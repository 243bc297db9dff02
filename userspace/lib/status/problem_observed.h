/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Faults of running packages that the cluster sees, and does nothing about. */
#ifndef TOCSIN_PROBLEM_OBSERVED_H
#define TOCSIN_PROBLEM_OBSERVED_H

#include "problem_private.h"

/* Finds job_failed, reload_failed and maintenance_fault. */
void problem_find_observed(const struct problem_search *search);

bool problem_is_observed(const json_t *problem);

#endif
