/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmeval: the package manager's decisions in a saved state. */
#ifndef TOCSIN_CMD_EVAL_H
#define TOCSIN_CMD_EVAL_H

#include <base/jsontext.h>
#include <stdio.h>
#include <conf/conf.h>

/**
 * eval_lines_read - make a tree of the output of cmviewcl -v -f line
 * "node:n1|status=up" becomes {"node:": {"n1": {"status": "up"}}}.  @text is cut up.
 * Return: the tree, or NULL after a message.
 */
json_t *eval_lines_read(char *text, size_t length);

/* The part of this @kind ("node:") and @name, or NULL. */
json_t *eval_part(const json_t *tree, const char *kind, const char *name);

/* What placement needs of a configuration, which the caller frees; NULL after a message. */
struct conf *eval_conf(const json_t *tree);

/* Prints what the cluster would do.  Return: CMD_OK, or CMD_FAILED after a message. */
int eval_print(FILE *out, const json_t *tree, bool verbose);

#endif
