/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_PART_H
#define TOCSIN_IMPORT_PART_H

#include "import_pass.h"

void import_parts_choose(struct import *im);
/* What a primitive could become, by its parameters alone. */
enum part import_part_of(const struct resource *resource);
/* The lines of a member that is no service. */
void import_part_write(struct import *im, struct import_file *file, struct resource *resource);

#endif
