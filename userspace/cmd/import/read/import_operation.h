/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_OPERATION_H
#define TOCSIN_IMPORT_OPERATION_H

#include "import_pass.h"

void import_operations_read(struct import *im, struct resource *resource);

#endif
