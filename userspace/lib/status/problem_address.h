/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_PROBLEM_ADDRESS_H
#define TOCSIN_PROBLEM_ADDRESS_H

#include "problem_private.h"

/* The problems of the addresses of a package that runs on @node. */
void problem_find_addresses(const struct problem_search *search, const json_t *package,
			    const char *node);

#endif
