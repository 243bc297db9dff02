/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The directory <state_dir>/<package>.active. */
#ifndef CMSRVASSISTD_LEFTOVER_H
#define CMSRVASSISTD_LEFTOVER_H

#include "cmsrvassistd_helper.h"

void assistd_note_path(const struct assistd_package *package, enum assistd_stage stage, u16 index,
		       const char *suffix, char out[ASSISTD_PATH_MAX]);
/* Create the directory; whoever writes into it reports a failure. */
void assistd_notes_prepare(const struct assistd_package *package);
/* May something of the package be active outside its cgroup? */
bool assistd_notes_exist(const struct assistd_package *package);
/* Removes the files beside the note of a service that has left the package. */
void assistd_note_tidy(const struct assistd_package *package, u16 service);

#endif
