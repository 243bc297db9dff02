/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_PROBLEM_GUEST_H
#define TOCSIN_PROBLEM_GUEST_H

#include "problem_private.h"

/* Adds the problems that the node of each running guest reports. */
void problem_find_guests(const struct problem_search *search);

#endif
