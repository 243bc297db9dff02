/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The package manager's outlook (pkg/pkg_outlook.h) in words, and in names for programs. */
#ifndef CMCLD_WHY_OUTLOOK_H
#define CMCLD_WHY_OUTLOOK_H

#include "cmcld_why.h"

/* "n1 cannot read the package's disks".  @lack: enum pkg_lack.  Return: @text. */
const char *cmcld_why_lack(const char *package, const char *node, u16 lack,
			   char text[CMCLD_WHY_MAX]);
/* "switching is disabled on n1 until ...".  @until: enum pkg_until.  Return: @text. */
const char *cmcld_why_disabled(const char *package, const char *node, u16 until,
			       char text[CMCLD_WHY_MAX]);

/* The fields "next" and "until" of the status; NULL: the field is left out. */
const char *cmcld_why_next_id(const struct pkg_status *status);
const char *cmcld_why_until_id(const struct pkg_status *status, u16 node);

#endif
