/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The drills of a new cluster's fence devices, which cost least while the nodes are empty. */
#ifndef TOCSIN_CMD_DEPLOY_DRILL_H
#define TOCSIN_CMD_DEPLOY_DRILL_H

#include "cmd_host.h"

/* Runs a command of Tocsin. Return: 0 if it has succeeded. */
typedef int deploy_run_fn(const char *const *argv);

/*
 * Offers the drills on a terminal, and prints the commands of those that are left. It stops at the
 * first failure. Return: CMD_OK, or CMD_FAILED after a drill has failed.
 */
int deploy_drills_offer(const struct cmd_hosts *hosts, deploy_run_fn *run);

#endif
