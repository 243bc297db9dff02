/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_GUEST_H
#define TOCSIN_IMPORT_GUEST_H

#include "import_pass.h"

/* Judges the allow-migrate of a primitive, and sets its package's guest if that migrates. */
void import_guest_read(struct import *im, struct resource *member);
/* Does import_guest_read() give the verdict on this option? */
bool import_guest_judges(const struct resource *resource, const struct setting *option);

#endif
