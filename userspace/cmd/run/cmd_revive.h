/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Starts a package again whose failure a change of the configuration has mended. */
#ifndef TOCSIN_CMD_REVIVE_H
#define TOCSIN_CMD_REVIVE_H

#include <base/jsontext.h>

/**
 * cmd_revive - enable and start what is down of @package after a failed start or service
 * Each switch that it changes is printed.
 * Return: CMD_OK, also if nothing has failed, or CMD_FAILED after a message.
 */
int cmd_revive(const char *package, bool preview);
/* Has a start with a new definition failed, and its stop too? cmd_revive() also starts that. */
bool cmd_revive_is_stuck(const json_t *package);
/* Has this run, of a package or an instance, another definition than the installed one? */
bool cmd_run_is_outdated(const json_t *run);

#endif
