/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Problems of packages whose disks can keep a node's gates from shutting. */
#ifndef TOCSIN_PROBLEM_GATE_H
#define TOCSIN_PROBLEM_GATE_H

struct problem_search;

void problem_find_gate_waits(const struct problem_search *search);

#endif
