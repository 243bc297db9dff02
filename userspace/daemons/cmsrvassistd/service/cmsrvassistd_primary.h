/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_PRIMARY_H
#define CMSRVASSISTD_PRIMARY_H

#include "cmsrvassistd.h"

/* What is left of run_script_timeout since the last progress of the package's promote; or 0. */
u64 assistd_primary_left_ns(const struct assistd_package *package);
/* Asks the monitor of the package's replica to leave the CPUs to the promotion. */
void assistd_primary_claim(const struct assistd_package *package);

#endif
