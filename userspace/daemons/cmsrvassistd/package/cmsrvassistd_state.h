/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What must survive this process. */
#ifndef CMSRVASSISTD_STATE_H
#define CMSRVASSISTD_STATE_H

#include "cmsrvassistd.h"

int assistd_state_save(const struct assistd_package *package);
void assistd_state_remove(const struct assistd_package *package);
void assistd_state_load(struct assistd *assistd);

#endif
