/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_TIE_H
#define TOCSIN_IMPORT_TIE_H

#include "import_pass.h"

void import_ties_judge(struct import *im);

/* Ties resources together that a third one must share a node with. Before import_ties_judge(). */
void import_leaders_join(struct import *im);

#endif
