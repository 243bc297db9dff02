/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_PACKAGE_H
#define TOCSIN_IMPORT_PACKAGE_H

#include "import_pass.h"

void import_packages_form(struct import *im);

#endif
