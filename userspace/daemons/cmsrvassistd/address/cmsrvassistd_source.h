/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ip_source yes: the package's processes send from its first address of each family. */
#ifndef CMSRVASSISTD_SOURCE_H
#define CMSRVASSISTD_SOURCE_H

#include "cmsrvassistd.h"

/* Loads the programs ahead of a start. They act on nothing until an address has come. */
void assistd_source_prepare(struct assistd_package *package);
void assistd_source_unprepare(struct assistd_package *package);
/* Call it when an address has come or changed its interface, and before one is removed. */
void assistd_source_follow(struct assistd_package *package);
/* Call it when the package may have further cgroups. */
void assistd_source_extend(struct assistd_package *package);
/* Frees the state, and leaves the cgroups as they are. */
void assistd_source_forget(struct assistd_package *package);

#endif
