/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Problems of a package whose halt has failed on @node. */
#ifndef PROBLEM_HALT_H
#define PROBLEM_HALT_H

#include "problem_private.h"

/* The package is halting. */
void problem_find_reset(const struct problem_search *search, const json_t *package,
			const char *node);
/* The package is halt_aborted. */
void problem_add_halt_failed(const struct problem_search *search, const json_t *package,
			     const char *node);

#endif
