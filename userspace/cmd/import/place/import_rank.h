/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_RANK_H
#define TOCSIN_IMPORT_RANK_H

#include "import_pass.h"

void import_priorities_give(struct import *im);

#endif
