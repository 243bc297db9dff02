/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which other package keeps a package down. */
#ifndef TOCSIN_PROBLEM_CHAIN_H
#define TOCSIN_PROBLEM_CHAIN_H

#include "problem_private.h"

/* Follows the needs of @package through those that do not run. Return: the last one, or NULL. */
const json_t *problem_first_missing(const struct problem_search *search, const json_t *package);

/* The same through those that would not fail over. */
const json_t *problem_first_unprotected(const struct problem_search *search, const json_t *package);

/* Finds a package whose failed halt keeps a capacity that @package lacks. Return: it, or NULL. */
const json_t *problem_capacity_holder(const struct problem_search *search, const json_t *package);

#endif
