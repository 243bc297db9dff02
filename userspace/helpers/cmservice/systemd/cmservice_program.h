/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The programs that a unit runs, and their libraries. */
#ifndef CMSERVICE_PROGRAM_H
#define CMSERVICE_PROGRAM_H

#include <base/base.h>

/* Must the node itself have it? Another program may come with the storage of a package. */
bool service_program_is_of_system(const char *path);

/*
 * Reports each library that such a program of @unit lacks, and prints the others as sources.
 * It says nothing about a unit that may have a search path of its own.
 */
void service_libraries_validate(const char *unit, bool strict);

#endif
