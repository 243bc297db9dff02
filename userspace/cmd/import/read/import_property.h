/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_PROPERTY_H
#define TOCSIN_IMPORT_PROPERTY_H

#include "import_pass.h"

void import_properties_read(struct import *im);

#endif
