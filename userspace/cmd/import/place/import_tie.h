/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_TIE_H
#define TOCSIN_IMPORT_TIE_H

#include "import_pass.h"

void import_ties_judge(struct import *im);

#endif
