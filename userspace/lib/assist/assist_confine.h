/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The scripts and commands of a package cannot start work outside their cgroups, unless the package
 * has "unconfined yes". They get a mount namespace that lacks the sockets of systemd and of the
 * container engines, and in which the other cgroups are read-only. It shares all mounts with the
 * host, in both directions, except that its own mounts below /run do not reach the host.
 */
#ifndef TOCSIN_ASSIST_CONFINE_H
#define TOCSIN_ASSIST_CONFINE_H

/* Confine this process, which has one thread and is in @cgroup. Return: 0 or -errno. */
int assist_confine(const char *cgroup);

/* Is @line what systemctl or the client of an engine prints when it is confined? */
bool assist_confine_has_refused(const char *line);

#endif
