/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_REPORT_H
#define TOCSIN_IMPORT_REPORT_H

#include "import_pass.h"

void import_report_write(struct import *im);
/* A new line of the report, sorted by the place of @element in the CIB; NULL: at the end. */
struct entry *import_entry(struct import *im, const struct element *element, const char *format,
			   ...) PRINTS(3);
/* Of several verdicts on an entry the last in enum verdict stays, with its first reason. */
void import_say(struct import *im, struct entry *entry, enum verdict verdict, const char *format,
		...) PRINTS(4);
/* Add to the reason, unless it has these words. */
void import_note(struct import *im, struct entry *entry, const char *format, ...) PRINTS(3);
/* @entry restricts @resource (NULL: all) in a way that Tocsin would not: no automatic start. */
void import_hold(struct import *im, struct resource *resource, struct entry *entry,
		 const char *reason);
/* Return: NULL if nothing holds it. */
const struct entry *import_package_held(const struct import *im, const struct package *package);

#endif
