/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node reports a hazard as a warning with its owner.  The command decides: conf_hazard.h. */
#ifndef CMCLCONFD_HAZARD_H
#define CMCLCONFD_HAZARD_H

#include "cmclconfd.h"

/* Makes the last of @faults, a warning, a hazard of @owner. */
void clconfd_hazard_mark(json_t *faults, const char *owner);

/* Adds a hazard of @owner if every user can change the program @path.  @subject begins its text. */
void clconfd_hazard_program(json_t *faults, const char *owner, const char *subject,
			    const char *path);

#endif
