/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_STATUS_NAMES_H
#define TOCSIN_STATUS_NAMES_H

#include <base/base_json.h>

#define STATUS_NAMES_MAX	320

/* Appends @name to the array @names, unless it is there or empty. */
void status_names_add(json_t *names, const char *name);
/* "n1", "n1 and n2", "n1, n2, n3, n4 and 5 more", in alphabetical order.  Return: @text. */
const char *status_names(const json_t *names, char text[STATUS_NAMES_MAX]);

#endif
