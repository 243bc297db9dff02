/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmmodpkg -R: the restart counter of a service. */
#ifndef TOCSIN_CMD_RESTARTS_H
#define TOCSIN_CMD_RESTARTS_H

#include <stdbool.h>

/* Sets it to 0 wherever @package runs. Return: CMD_OK, or CMD_FAILED after a message. */
int cmd_restarts_reset(const char *package, const char *service, bool verbose);

#endif
