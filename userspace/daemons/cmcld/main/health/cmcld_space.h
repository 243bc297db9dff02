/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Warns while little space is left on this node: in the log, and in the status. */
#ifndef CMCLD_SPACE_H
#define CMCLD_SPACE_H

#include <base/jsontext.h>

struct cmcld_space;

/* @places: as for base_space_check(), to outlive the program. NULL: out of memory or threads. */
struct cmcld_space *cmcld_space_create(const char *const *places);
void cmcld_space_destroy(struct cmcld_space *space);

/* Adds "low_space" and "unwritable" to the entry of the node that answers, if they apply. */
void cmcld_space_report(struct cmcld_space *space, json_t *status);

#endif
