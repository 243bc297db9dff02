/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cgroups in which a package's processes send: its own, and those of its units and logins. */
#ifndef CMSRVASSISTD_SENDERS_H
#define CMSRVASSISTD_SENDERS_H

#include "cmsrvassistd.h"

/* Visits the directory of each. The cgroups below it belong to the package, too. */
void assistd_senders_visit(const struct assistd_package *package,
			   bool (*visit)(const char *cgroup, void *arg), void *arg);

/* Return: the names that systemd gives to the units' cgroups, or NULL. The caller frees them. */
char *assistd_senders_names(const struct assistd_package *package);
/* Is the last part of the path @cgroup one of those @names? */
bool assistd_senders_include(const char *names, const char *cgroup);

/*
 * From now on, @created is called for each new cgroup of a unit, and for all of them if news was
 * lost. systemd makes that cgroup anew at each start of the unit. 0 or -errno.
 */
int assistd_senders_watch(struct assistd *assistd,
			  void (*created)(struct assistd *assistd, const char *cgroup));
void assistd_senders_unwatch(void);

#endif
