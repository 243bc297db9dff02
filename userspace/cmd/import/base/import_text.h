/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_TEXT_H
#define TOCSIN_IMPORT_TEXT_H

#include "import_pass.h"

void import_text(struct import *im, struct import_file *file, struct element *origin,
		 const char *line);
void import_comment(struct import *im, struct import_file *file, const char *format, ...) PRINTS(3);
/* The value is quoted as needed. One that no line can hold refuses @origin. */
void import_line(struct import *im, struct import_file *file, struct element *origin,
		 const char *keyword, const char *format, ...) PRINTS(5);
/* A name that Tocsin allows, as near to @id as can be. @number: above 1 it is appended. */
const char *import_name(struct import *im, const char *id, unsigned int number);

#endif
