/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What is secret.  Nothing else decides this: files, differences and file modes ask here, and
 * <secret/secret.h> hides in any text what is found here.  The rules are in configuration.rst,
 * "Hidden passwords".
 *
 * A keyword whose whole value is a secret needs only the flag CONF_SECRET in conf_keyword.c.
 */
#ifndef TOCSIN_CONF_SECRET_H
#define TOCSIN_CONF_SECRET_H

#include "conf.h"

/* Stands for a secret. */
#define CONF_HIDDEN_TEXT "(hidden)"

/**
 * typedef conf_secret_found_t - gets each secret, which does not end with NUL
 * @known: it is to be hidden wherever it appears.  Otherwise only its place makes it suspect, as
 *	with the word after the option -a, and the same word elsewhere is harmless.
 */
typedef void conf_secret_found_t(void *arg, const char *text, size_t length, bool known);

/* The secrets in the file of @package, or with NULL in the cluster file. */
void conf_secret_in_file(const struct conf *conf, const struct conf_package *package,
			 conf_secret_found_t *found, void *arg);

/**
 * struct conf_secret_line - a line of a package file, for a program that has no struct conf
 * @keyword: as in the file; "module_attribute" for an attribute, whose @value is NAME=VALUE
 * @marks, @mark_count: the values of the package's keyword "secret"
 */
struct conf_secret_line {
	const char *keyword;
	size_t keyword_length;
	const char *value;
	const char *const *marks;
	size_t mark_count;
};

#define CONF_SECRET_MARKS_MAX	64	/* of one package */

void conf_secret_in_line(const struct conf_secret_line *line, conf_secret_found_t *found,
			 void *arg);

/* The secrets that a printed text gives away by its form, such as password=VALUE. */
void conf_secret_in_text(const char *text, size_t length, conf_secret_found_t *found, void *arg);

/* Would hiding this value everywhere ruin other texts?  Then only its form can give it away. */
bool conf_secret_is_common(const char *text, size_t length);

/* Does a variable, parameter or attribute of this name hold a secret? */
bool conf_secret_name(const char *name, size_t length);

/* The widest mode for the file of @package, or with NULL of the cluster: 0600 with a secret. */
unsigned int conf_file_mode(const struct conf *conf, const struct conf_package *package);

/**
 * conf_secret_change_shown - how many bytes of a line of the history may be shown
 * @conf: has the marks that count; may be NULL
 */
size_t conf_secret_change_shown(const struct conf *conf, const char *line);

#endif
