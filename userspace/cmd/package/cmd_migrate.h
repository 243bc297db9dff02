/* SPDX-License-Identifier: GPL-2.0-or-later */
/* From the variables and functions of a control script to a modular package. */
#ifndef CMD_MIGRATE_H
#define CMD_MIGRATE_H

#include <stdio.h>

#include <conf/conf.h>
#include "control.h"

/* @path: of the script, for messages. @failed: one was printed. */
struct migration {
	const struct control *control;
	const char *path;
	bool failed;
};

/* Refuses what would be lost. */
void migrate_check(struct migration *migration, const struct conf_package *package);
/* Writes @old, the package as conf_print_package() prints it, with the script's parameters. */
void migrate_package(struct migration *migration, const char *old, FILE *out);
void migrate_parameter(FILE *out, const char *keyword, const char *value);
/* Writes an external_script that runs the customer's functions. */
void migrate_script(const struct control *control, FILE *out);

#endif
