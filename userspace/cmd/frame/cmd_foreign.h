/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Options that ServiceGuard's commands have, and that make no sense here. */
#ifndef TOCSIN_CMD_FOREIGN_H
#define TOCSIN_CMD_FOREIGN_H

/* Return: the reason and what to do instead, or NULL if the option is not one of them. */
const char *cmd_foreign_reason(const char *command, int option);

#endif
