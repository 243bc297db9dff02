/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_ROLE_H
#define TOCSIN_IMPORT_ROLE_H

#include "import_pass.h"

void import_roles_judge(struct import *im);
/* The primitive of a promotable clone. */
struct resource *import_promoted(const struct resource *clone);
/* Return: why it cannot be carried over, or NULL. */
const char *import_promotable_fault(const struct resource *clone);
/* Adds the resources of the kind ROLE. */
void import_roles_add(struct import *im);
bool import_role_is_stopped(const struct import *im, const struct resource *role);

#endif
