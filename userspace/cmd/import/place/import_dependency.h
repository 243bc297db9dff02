/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_DEPENDENCY_H
#define TOCSIN_IMPORT_DEPENDENCY_H

#include "import_pass.h"

void import_dependencies_form(struct import *im);
struct dependency *import_dependency_find(const struct package *package,
					  const struct package *other);

#endif
