/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Values typed in the syntax of another format: shell, crm, INI. */
#ifndef TOCSIN_CONF_TYPED_H
#define TOCSIN_CONF_TYPED_H

#include "conf_form.h"
#include <conf/keyword/conf_keyword.h>

/**
 * conf_typed_doubt - would this value, without double quotes around it, probably be misread?
 * The reader warns of such a value, and the printer quotes it.
 * Return: what was found and the remedy; NULL: no.
 */
const struct conf_form *conf_typed_doubt(const struct conf_keyword *keyword, const char *text,
					 size_t length);

/* "ann, bob" as "ann bob".  @out: room for @text.  Return: its length. */
size_t conf_typed_users(const char *text, char *out);

#endif
