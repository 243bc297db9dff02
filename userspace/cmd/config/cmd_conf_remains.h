/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Warnings about what a deletion leaves behind. Nothing is changed on the applications' disks,
 * because the package may be applied again, and only the administrator knows who gets the data.
 */
#ifndef CMD_CONF_REMAINS_H
#define CMD_CONF_REMAINS_H

#include "cmd_conf.h"

/* Call it when @run has been installed. It covers the deleted packages. */
void cmd_remains_of_packages(const struct cmd_conf *run);

/* Call it when the cluster has been deleted. The advice needs no daemon. */
void cmd_remains_of_cluster(const struct conf *conf);

#endif
