/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A package's secrets are hidden before its output is recorded or sent.  They are those of the
 * definition that runs, which may be older than the installed configuration.
 */
#ifndef CMSRVASSISTD_SECRET_H
#define CMSRVASSISTD_SECRET_H

#include <assist/assist.h>
#include <secret/secret.h>

void assistd_secrets_add(struct secrets *secrets, const struct assist_package *def);

/* Copies @text without secrets, as one clean line.  @out may be @text. */
void assistd_secrets_hide(const struct assist_package *def, const char *text, char *out,
			  size_t size);

#endif
