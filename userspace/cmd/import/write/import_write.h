/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_WRITE_H
#define TOCSIN_IMPORT_WRITE_H

#include "import_pass.h"

void import_packages_write(struct import *im);

#endif
