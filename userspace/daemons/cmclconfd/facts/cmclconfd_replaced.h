/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Processes that still run a program or library which an update has replaced. */
#ifndef CMCLCONFD_REPLACED_H
#define CMCLCONFD_REPLACED_H

#include <base/jsontext.h>
#include <conf/conf.h>

/**
 * clconfd_replaced - those of Tocsin's daemons, of what they started, and of packages' units
 * @proc: "/proc" except in tests
 * @conf: or NULL
 * Return: by the name of the process, one such file.
 */
json_t *clconfd_replaced(const char *proc, const struct conf *conf);

/* This program's version, or NULL if an upgrade has replaced its file: then it restarts soon. */
const char *clconfd_installed_version(void);

/* Add @name to the keys of @units, and the real name that cgroups and the journal use. */
void clconfd_unit_names_add(json_t *units, const char *name);

#endif
