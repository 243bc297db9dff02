/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ASSIST_AMEND: a package stays up while its extra steps are walked up or down. For all that time
 * it has the larger definition, also in its state file, so a halt or a purge takes them down, too.
 */
#ifndef CMSRVASSISTD_AMEND_H
#define CMSRVASSISTD_AMEND_H

#include "cmsrvassistd.h"

#include <assist/assist_extra.h>

void assistd_amend(struct assistd *assistd, const struct assist_message *message);
/* The state file has an amendment. Its steps are taken down when cmcld asks for the result. */
void assistd_amend_resume(struct assistd_package *package, const struct assist_extra *extra);

/* The functions below also take a package without an amendment. */

/* The step that was waited for is over. */
void assistd_amend_advance(struct assistd_package *package, enum pkg_outcome outcome);
/* The present step up has had no effect, and needs no step down. */
void assistd_amend_untouched(struct assistd_package *package);
/* A halt or a purge takes over. Return: true if assistd_package_advance() is still to come. */
bool assistd_amend_abandon(struct assistd_package *package);
/* A service has ended. Return: true if it is an extra one; cmcld is not told of those. */
bool assistd_amend_exit(struct assistd_process *process, int status);

/* Return: NULL without an amendment. */
const struct assist_extra *assistd_amend_extra(const struct assistd_package *package);
/* Is this service an extra one? */
bool assistd_amend_has(const struct assistd_package *package, u16 service);
/* Are extra steps walked up, and has nothing failed? */
bool assistd_amend_starts(const struct assistd_package *package);
/* The definition whose storage has to be up. */
const struct assist_package *assistd_amend_watched(const struct assistd_package *package);

#endif
