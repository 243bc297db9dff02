/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_TABLE_H
#define CMSRVASSISTD_TABLE_H

#include "cmsrvassistd.h"

struct assistd_package *assistd_package_find(struct assistd *assistd, const char *name);
struct assistd_package *assistd_package_take(struct assistd *assistd,
					     const struct assist_message *message,
					     const void *bytes, size_t length);
void assistd_package_drop(struct assistd_package *package);
/* Gives a package that is up another definition; what both have keeps its state. 0 or -errno. */
int assistd_package_redefine(struct assistd_package *package, const struct assist_package *def);

#endif
