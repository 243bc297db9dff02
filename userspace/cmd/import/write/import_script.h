/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_SCRIPT_H
#define TOCSIN_IMPORT_SCRIPT_H

#include "import_pass.h"

void import_script_write(struct import *im);
/* Is IMPORT_SCRIPT to give it auto_run? */
bool import_package_waits(const struct import *im, const struct package *package);

#endif
