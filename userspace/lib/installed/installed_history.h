/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The earlier configurations that this node keeps. */
#ifndef TOCSIN_INSTALLED_HISTORY_H
#define TOCSIN_INSTALLED_HISTORY_H

#include <secret/secret.h>

/*
 * Adds the secrets of each configuration in @directory.  A log reaches back to earlier passwords,
 * and a package keeps its own until it is restarted.
 */
void installed_history_secrets(struct secrets *secrets, const char *directory);

#endif
