/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmreadlog -o: what the scripts and units of a package have printed on all nodes. */
#ifndef TOCSIN_CMD_OUTPUT_H
#define TOCSIN_CMD_OUTPUT_H

#include <base/jsontext.h>

/**
 * cmd_output_show - print it, and name the nodes whose part is missing
 * @args: of "cluster-output"; @follow: go on until interrupted
 * Return: CMD_OK if a node has answered, else CMD_FAILED after a message.
 */
int cmd_output_show(json_t *args, bool follow, bool json);

#endif
