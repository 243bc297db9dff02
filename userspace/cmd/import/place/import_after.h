/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Optional orders between packages, as start_after. */
#ifndef TOCSIN_IMPORT_AFTER_H
#define TOCSIN_IMPORT_AFTER_H

#include "import_model.h"

/* Call it once all dependencies are formed. */
void import_after_form(struct import *im, const struct relation *relation);

#endif
