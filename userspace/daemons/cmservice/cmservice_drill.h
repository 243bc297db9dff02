/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmdrill asks of cmservice. Both functions return the exit status. */
#ifndef TOCSIN_CMSERVICE_DRILL_H
#define TOCSIN_CMSERVICE_DRILL_H

/*
 * Repeats a probe until the output is closed. Prints "+ MS" or "- MS WHY" for each attempt, with
 * the milliseconds from the first attempt's beginning to this one's end.
 */
int service_drill_client(const char *probe);
/* Prints the cgroups of the login sessions of "PACKAGE/SERVICE". */
int service_drill_sessions(const char *name);

#endif
