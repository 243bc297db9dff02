/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_COROSYNC_H
#define TOCSIN_IMPORT_COROSYNC_H

#include "import_pass.h"

/* The value of @name in @section, or NULL. */
const char *import_corosync_get(const struct element *section, const char *name);
struct element *import_corosync_section(const struct import *im, const char *name);
/* Return: a cluster file for the nodes, with networks that are partly guessed. */
const char *import_draft(struct import *im, const char *name);
void import_corosync_report(struct import *im);

#endif
