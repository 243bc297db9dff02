/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_TABLE_H
#define CMSRVASSISTD_TABLE_H

#include "cmsrvassistd.h"

struct assistd_package *assistd_package_find(struct assistd *assistd, const char *name);
struct assistd_package *assistd_package_take(struct assistd *assistd,
					     const struct assist_message *message,
					     const void *bytes, size_t length);
void assistd_package_drop(struct assistd_package *package);

#endif
