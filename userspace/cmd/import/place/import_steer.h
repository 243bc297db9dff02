/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_STEER_H
#define TOCSIN_IMPORT_STEER_H

#include "import_pass.h"

/* Does its location make Pacemaker put all that it follows on one node? */
bool import_steers(struct import *im, struct resource *follower);

#endif
