/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keywords live_migration and migration_timeout. */
#ifndef TOCSIN_CONF_MIGRATION_H
#define TOCSIN_CONF_MIGRATION_H

#include "conf.h"

bool conf_migrates(const struct conf *conf, const struct conf_package *package);
u32 conf_migration_timeout_ms(const struct conf *conf, const struct conf_package *package);

#endif
