/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The administrator's files of a systemd unit. Those below /usr belong to the package manager. */
#ifndef TOCSIN_INSTALLED_UNIT_H
#define TOCSIN_INSTALLED_UNIT_H

/* Return: false leaves out what is in this directory. */
typedef bool installed_unit_visit_t(const void *arg, const char *path);

/*
 * Visits the unit's file and its directory of drop-ins, whether they exist or not, and each
 * drop-in. An instance also has those of its template.
 */
void installed_unit_walk(const char *unit, installed_unit_visit_t *visit, const void *arg);

#endif
