/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The runs whose work is more than the processes in their cgroups, such as a container or an
 * export. Their node cannot purge (membership.rst, rule 35), and cmcld says so in advance. Each
 * has a link to its note, so a mark ends with its run.
 */
#ifndef TOCSIN_ASSIST_OUTSIDE_H
#define TOCSIN_ASSIST_OUTSIDE_H

#include <conf/conf.h>

/* @note: of a service of @package, which has just started. */
void assist_outside_set(const char *package, const char *note, bool outside);
/* @directory: cmsrvassistd's state. Sets @package to that of any such run, or to "". */
void assist_outside_find(const char *directory, char package[CONF_NAME_MAX + 1]);

#endif
