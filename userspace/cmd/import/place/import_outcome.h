/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_OUTCOME_H
#define TOCSIN_IMPORT_OUTCOME_H

#include "import_pass.h"

void import_outcomes_judge(struct import *im);

#endif
