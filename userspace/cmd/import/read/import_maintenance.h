/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_MAINTENANCE_H
#define TOCSIN_IMPORT_MAINTENANCE_H

#include "import_pass.h"

/* @state: the attribute standby or maintenance. */
void import_node_state_judge(struct import *im, const struct setting *state, struct entry *entry);
bool import_is_standby(const struct node *node);
bool import_has_standby(const struct import *im);
bool import_is_unmanaged(const struct import *im, const struct resource *resource);
bool import_package_is_unmanaged(const struct import *im, const struct package *package);

#endif
