/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A confined script cannot start work outside its cgroup (assist_confine.h). If that work consists
 * of processes, they show better than the exit status of its stop whether it has ended.
 */
#ifndef CMSRVASSISTD_CONFINED_H
#define CMSRVASSISTD_CONFINED_H

#include "cmsrvassistd.h"

/* Is the script or service at @word of the definition confined? */
bool assistd_is_confined(const struct assistd_package *package, u16 word);

/* Say what to write instead, if the output shows a refusal. @service: NULL for a script */
void assistd_confined_advise(struct assistd_package *package, const char *service);

/* Call it before the start of the script at hand. */
void assistd_confined_begin(const struct assistd_package *package);

/* The start or stop of a confined script has ended. Return: the outcome that counts. */
enum pkg_outcome assistd_confined_ended(struct assistd_package *package, enum pkg_outcome outcome);

/* The package has halted well. */
void assistd_confined_forget(const struct assistd_package *package);

#endif
