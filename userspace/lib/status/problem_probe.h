/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A start that waits for a probe.  It stays a notice, because the application may just be slow. */
#ifndef TOCSIN_PROBLEM_PROBE_H
#define TOCSIN_PROBLEM_PROBE_H

#include <base/base_json.h>

struct problem_search;

/* Adds the problem package_changing.  Return: false if @package waits for no probe. */
bool problem_add_awaited_probe(const struct problem_search *search, const json_t *package,
			       const char *error);
/* Is @problem such a one? */
bool problem_awaits_probe(const json_t *problem);

#endif
