/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_PLACE_H
#define TOCSIN_IMPORT_PLACE_H

#include "import_pass.h"

void import_packages_place(struct import *im);

#endif
