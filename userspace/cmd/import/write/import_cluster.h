/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_CLUSTER_H
#define TOCSIN_IMPORT_CLUSTER_H

#include "import_pass.h"

void import_cluster_write(struct import *im);

#endif
