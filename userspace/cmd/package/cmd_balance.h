/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The packages of cmmakepkg --checks-of and --read-only-of (postgresql.rst). */
#ifndef TOCSIN_CMD_BALANCE_H
#define TOCSIN_CMD_BALANCE_H

#include "cmd_recipe.h"

/**
 * balance_expand - turn these options into parts that cmd_recipe.c knows
 * @name: of the package
 * @lines: set if its file has further lines; they and the new parts last until the next call
 * Return: CMD_OK, or an exit status after a message.
 */
int balance_expand(struct recipe *recipe, const char *name, const char **lines);

#endif
