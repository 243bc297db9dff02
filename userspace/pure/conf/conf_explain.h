/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keywords explained to people. */
#ifndef TOCSIN_CONF_EXPLAIN_H
#define TOCSIN_CONF_EXPLAIN_H

#include "conf.h"

#define CONF_COMMENT_MAX	1024
#define CONF_EXPLAIN_MAX	(64 * 1024)

/* What a keyword of the cluster file does, as comment lines. The keyword must exist. */
void conf_explain_keyword(const char *name, char buf[CONF_COMMENT_MAX]);

/**
 * conf_explain_file - all keywords of a kind of file, with meaning, range and default
 * @kind: "cluster", "package" or "tapes"
 * @scratch: is overwritten
 *
 * Each keyword is a paragraph that begins with its name, indented by two blanks for each block
 * that it stands in. tools/man reads this form.
 * Return: length of the text, -EINVAL for another @kind, or -ENOSPC.
 */
int conf_explain_file(const char *kind, struct conf *scratch, char *buf, size_t size);

/* Return: the keyword with this number, counted through all files; NULL after the last one. */
const char *conf_explain_name(size_t index);
/* Writes file, meaning, range and default of that keyword. @scratch is overwritten. */
void conf_explain_entry(size_t index, struct conf *scratch, char *buf, size_t size);

/* May @typed be a misspelling of @name? */
bool conf_explain_is_near(const char *typed, const char *name);

#endif
