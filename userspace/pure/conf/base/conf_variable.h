/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Variables for directories in the paths of older files: $SGCONF and its sisters. */
#ifndef TOCSIN_CONF_VARIABLE_H
#define TOCSIN_CONF_VARIABLE_H

#include <conf/conf.h>

/**
 * conf_variable_expand - put this product's directories in the place of variables
 * @text: a path or a command; what is no such variable stays
 * Return: the length of @out, which ends with NUL, or -ENOSPC.
 */
int conf_variable_expand(const char *text, size_t length, char out[CONF_TEXT_MAX]);

#endif
