/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMCLD_WHY_MIGRATION_H
#define CMCLD_WHY_MIGRATION_H

#include "cmcld_why.h"

/* Why the package's last migration has failed.  Return: @text. */
const char *cmcld_why_setback(const struct conf *conf, u16 package, const struct pkg_status *status,
			      char text[CMCLD_WHY_MAX]);
/* What follows the reason in the status: "; it migrates to ...", or "".  Return: @text. */
const char *cmcld_why_migration(const struct conf *conf, u16 package,
				const struct pkg_status *status, char text[CMCLD_WHY_MAX]);

#endif
