/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_PREFERENCE_H
#define TOCSIN_IMPORT_PREFERENCE_H

#include "import_pass.h"

bool import_is_preference(const struct relation *relation);
/* The ERS whose node a location's @rule asks for, or NULL. */
struct resource *import_ers_of(struct import *im, const struct element *rule);
/* For each relation between two packages, once all dependencies are known; then for all. */
void import_preference_form(struct import *im, const struct relation *relation);
void import_preferences_judge(struct import *im);
struct preference *import_preference_find(const struct package *package,
					  const struct package *other);
const char *import_preference_keyword(const struct preference *preference);

#endif
