/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Templates of a legacy package: cmmakepkg -p and -s. */
#ifndef TOCSIN_CMD_LEGACY_H
#define TOCSIN_CMD_LEGACY_H

#include <stddef.h>

/* @name: NULL: it is left to be filled in, and so are the scripts. */
void legacy_package_print(const char *name, char *text, size_t size);

/* It works as it is, and cmmigratepkg reads it. */
extern const char legacy_control_script[];

#endif
