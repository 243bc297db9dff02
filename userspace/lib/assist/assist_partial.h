/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Partial starts: a set of modules, one bit each in the order of a start, is left out. */
#ifndef TOCSIN_ASSIST_PARTIAL_H
#define TOCSIN_ASSIST_PARTIAL_H

#include "assist.h"

#define ASSIST_MODULES		6

/* "sg/package_ip"; @module is below ASSIST_MODULES. */
const char *assist_module_name(int module);
/* By its name, with or without "sg/".  Return: its number, or -1. */
int assist_module_find(const char *name);

/* Removes the steps of the modules in @omit, with their details. */
void assist_steps_omit(struct assist_package *package, u8 omit);

#endif
