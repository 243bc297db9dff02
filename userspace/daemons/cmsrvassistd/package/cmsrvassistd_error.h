/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The one line that says why a step or a service has failed, for the status and for cmwhy. */
#ifndef CMSRVASSISTD_ERROR_H
#define CMSRVASSISTD_ERROR_H

#include "cmsrvassistd.h"

/* The step at hand is failing for a reason that is no output in the package's log. */
void assistd_error_set(struct assistd_package *package, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* Tells cmcld the error of the step at hand.  @service: the one that it starts, or NULL */
void assistd_error_of_step(const struct assistd_package *package, const char *service);
/* The same for a service that has ended with @status.  Call it before that is recorded. */
void assistd_error_of_service(const struct assistd_process *process, int status);

#endif
