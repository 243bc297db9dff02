/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a single name or value says about secrets.  Each text runs from @at to @end. */
#ifndef TOCSIN_CONF_SECRET_WORD_H
#define TOCSIN_CONF_SECRET_WORD_H

#include <conf/conf_secret.h>

#define CONF_LOWER	"abcdefghijklmnopqrstuvwxyz"
#define CONF_UPPER	"ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define CONF_DIGITS	"0123456789"
#define CONF_ALNUM	CONF_LOWER CONF_UPPER CONF_DIGITS
/* The shortest run of letters and digits that may look random. */
#define CONF_RANDOM_MIN	6

/* Return: the first character that is in @set, or with !@in that is not; or @end. */
const char *conf_word_find(const char *at, const char *end, const char *set, bool in);
bool conf_word_begins(const char *at, const char *end, const char *prefix);
/* Compares without regard to case. */
bool conf_word_is(const char *at, const char *end, const char *word);

/* As conf_secret_name(), but without "key" and the like, of which logs speak in other senses. */
bool conf_word_names_password(const char *at, const char *end);
/* A name such as key_file or auth_user, whose last part says that its value is no password. */
bool conf_word_names_other(const char *at, const char *end);
/* A value that is no password whatever its name is: "yes", a path, "(hidden)". */
bool conf_word_is_plain(const char *at, const char *end);
/* Has it a run of @least letters and digits that is neither a word nor a number? */
bool conf_word_is_random(const char *at, const char *end, size_t least);

#endif
