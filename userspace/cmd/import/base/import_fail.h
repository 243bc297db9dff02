/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_FAIL_H
#define TOCSIN_IMPORT_FAIL_H

#include "import_pass.h"

/* End the import without a result. @element: its line is named; may be NULL. */
void import_fail(struct import *im, const struct element *element, const char *format, ...)
	PRINTS(3);
/* Count work. Return: false once the import has failed. */
bool import_spend(struct import *im, unsigned int steps);
/* Have the pass repeated, with @element not possible for this reason. */
void import_refuse(struct import *im, struct element *element, const char *reason);

#endif
