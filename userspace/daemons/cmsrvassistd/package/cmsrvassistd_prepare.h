/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A start that is prepared during a takeover wait or a halt.  The package may run elsewhere,
 * so nothing here takes an address or storage, or runs a command of the package.
 */
#ifndef CMSRVASSISTD_PREPARE_H
#define CMSRVASSISTD_PREPARE_H

#include "cmsrvassistd_helper.h"

void assistd_prepare(struct assistd *assistd, const struct assist_message *message,
		     const void *bytes, size_t length);
/* Is this START the one that was prepared? Otherwise a preparation is ended. */
bool assistd_prepare_take(struct assistd_package *package, const struct assist_message *message,
			  const void *bytes, size_t length);
/* End what is left of a preparation, if there is one. */
void assistd_prepare_end(struct assistd_package *package);

#endif
