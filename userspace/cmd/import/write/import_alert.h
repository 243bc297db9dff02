/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_ALERT_H
#define TOCSIN_IMPORT_ALERT_H

#include "import_pass.h"

void import_alerts_write(struct import *im, struct import_file *file);

#endif
