/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_GATES_PRIVATE_H
#define TOCSIN_GATES_PRIVATE_H

#include <glob.h>

#include "gates.h"

/* The first obstacle is kept. */
#define gates_object(to, ...) do {						\
	if (!*(to)->obstacle)							\
		base_str_print((to)->obstacle, GATES_WHY_MAX, __VA_ARGS__);	\
} while (0)

/* Return: false if there is no room. */
bool gates_address_add(struct core_gate_rules *rules, const struct conf_address *address);
void gates_disks_survey(struct gates_survey *survey, const struct gates_plan *plan,
			const char *root);
/* @source: this node's addresses towards plan->server. */
void gates_tunnels_survey(struct gates_survey *survey, const struct gates_plan *plan,
			  const struct conf_address source[2], const char *root);

/* The paths that match; free them with globfree(). */
glob_t gates_glob(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The content of a file, to be freed; or NULL. */
char *gates_read(const char *directory, const char *name);
/* The number in a file; 0 if there is none. */
u64 gates_number(const char *directory, const char *name);

#endif
