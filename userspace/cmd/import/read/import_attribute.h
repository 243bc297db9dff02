/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_ATTRIBUTE_H
#define TOCSIN_IMPORT_ATTRIBUTE_H

#include "import_pass.h"

void import_attributes_carry(struct import *im);
/* @entry gets its verdict once the packages are known. */
void import_attribute_add(struct import *im, const struct setting *setting, const char *node,
			  struct entry *entry);
/* Return: the promotable clone whose agent has the longest id in @name, or NULL. */
struct resource *import_attribute_owner(struct import *im, const char *name);

#endif
