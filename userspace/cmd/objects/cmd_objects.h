/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Objects of one class as a table, or as lines for scripts. */
#ifndef TOCSIN_CMD_OBJECTS_H
#define TOCSIN_CMD_OBJECTS_H

#include <base/jsontext.h>
#include <stdio.h>

/* Fields that a table of the class has unless others are asked for; NULL: all. */
const char *objects_fields(const char *class);

/* A row for each object; its columns are the fields of the first. */
void objects_table(FILE *out, const json_t *items);

/* One object, a line for each field and for each entry of a list. */
void objects_sheet(FILE *out, const json_t *object);

/* CLASS:NAME|FIELD=VALUE, a line for each field. */
void objects_lines(FILE *out, const char *class, const json_t *items);

#endif
