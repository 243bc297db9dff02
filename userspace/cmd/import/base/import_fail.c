// SPDX-License-Identifier: GPL-2.0-or-later
/* Ends an import, or has its pass repeated. */
#include "import_fail.h"
#include "import_pass.h"

#include <stdarg.h>
#include <stdio.h>

#include <base/base_utf8.h>

#define WORK_MAX	2000000

void import_fail(struct import *im, const struct element *element, const char *format, ...)
{
	char *text;
	va_list args;

	if (im->result->fault)
		return;
	va_start(args, format);
	text = arena_vprint(im->arena, format, args);
	va_end(args);
	if (element)
		text = arena_print(im->arena, "line %u of the CIB: %s", element->line, text);
	im->result->fault = base_utf8_line(text);
}

bool import_spend(struct import *im, unsigned int steps)
{
	im->work += steps;
	if (im->work > WORK_MAX)
		import_fail(im, NULL, "the CIB is too large once its references, sets and patterns "
			    "are expanded");
	return !im->result->fault;
}

void import_refuse(struct import *im, struct element *element, const char *reason)
{
	if (!element->refused)
		element->refused = arena_copy(im->input->cib->arena, reason, strlen(reason));
	im->again = true;
}
