/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The configuration that the software of a systemd unit has installed, according to dpkg or rpm. */
#ifndef TOCSIN_CMD_UNIT_FILES_H
#define TOCSIN_CMD_UNIT_FILES_H

#include <base/jsontext.h>

/* Adds its files and directories as keys to @paths; none if no software package has @unit. */
void unit_files_find(const char *unit, json_t *paths);

#endif
