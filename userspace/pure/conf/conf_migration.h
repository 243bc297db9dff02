/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A package's guest, and the keywords of its live migration. */
#ifndef TOCSIN_CONF_MIGRATION_H
#define TOCSIN_CONF_MIGRATION_H

#include "conf.h"

bool conf_migrates(const struct conf *conf, const struct conf_package *package);
u32 conf_migration_timeout_ms(const struct conf *conf, const struct conf_package *package);
bool conf_migration_auto_converges(const struct conf *conf, const struct conf_package *package);
/* Return: 0 if the package does not set it. */
u32 conf_migration_max_pause_ms(const struct conf *conf, const struct conf_package *package);
/* Return: NULL unless the service has the agent ocf:tocsin:guest. */
const char *conf_guest_domain(const struct conf *conf, const struct conf_package *package,
			      u8 service);

#endif
