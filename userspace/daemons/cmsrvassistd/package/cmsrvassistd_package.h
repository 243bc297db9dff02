/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_PACKAGE_H
#define CMSRVASSISTD_PACKAGE_H

#include "cmsrvassistd.h"

void assistd_package_start(struct assistd *assistd, const struct assist_message *message,
			   const void *bytes, size_t length);
void assistd_package_halt(struct assistd *assistd, const struct assist_message *message,
			  const void *bytes, size_t length);
void assistd_package_purge(struct assistd_package *package);
/* The step that was waited for is over. */
void assistd_package_advance(struct assistd_package *package, enum pkg_outcome outcome);
/* Its storage answers again. */
void assistd_package_resume(struct assistd_package *package);

/* The timeout of a start has passed. Return: true if it was set again, because of progress. */
bool assistd_package_extend(struct assistd_package *package);

#endif
