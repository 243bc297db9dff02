/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_OPTION_H
#define TOCSIN_IMPORT_OPTION_H

#include "import_pass.h"

void import_options_read(struct import *im);

#endif
