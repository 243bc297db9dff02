/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Work that goes from node to node asks here whether the next instance may be halted. */
#ifndef TOCSIN_CMD_CAUGHT_UP_H
#define TOCSIN_CMD_CAUGHT_UP_H

#include <base/jsontext.h>

/**
 * cmd_caught_up_lack - are the instances of a package as ready as they were?
 * @before, @now: the package in two status documents
 * Return: a new text that says what is missing; NULL: nothing is.
 */
json_t *cmd_caught_up_lack(const json_t *before, const json_t *now);

#endif
