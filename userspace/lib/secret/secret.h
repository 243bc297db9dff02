/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Hiding secrets in a text.  For what a package has printed:
 *
 *	struct secrets secrets = { 0 };
 *	char *shown;
 *
 *	secrets_add_conf(&secrets, conf);
 *	shown = secrets_hide(&secrets, text, length);
 *	...
 *	free(shown);
 *	secrets_free(&secrets);
 *
 * Hide a text before it is cut.  Hiding it again changes nothing.
 * Context: any number of threads may hide with one set, as long as none adds to it.
 */
#ifndef TOCSIN_SECRET_H
#define TOCSIN_SECRET_H

#include <base/jsontext.h>
#include <conf/conf_secret.h>

struct secret;

/**
 * struct secrets - the values that are hidden wherever they appear; all zero: none
 * @list: by their first byte
 * @failed: one could not be stored, so nothing can be shown
 */
struct secrets {
	struct secret *list[128];
	bool failed;
};

/* The secrets of the cluster file and of all packages, because packages share passwords. */
void secrets_add_conf(struct secrets *secrets, const struct conf *conf);
/* Adds all secrets of another set. */
void secrets_add_set(struct secrets *secrets, const struct secrets *other);
void secrets_add_line(struct secrets *secrets, const struct conf_secret_line *line);
/* A secret from another source.  A common word is left out; see conf_secret_is_common(). */
void secrets_add(struct secrets *secrets, const char *text, size_t length);
/* A trace such as "+ password=X" gives away the X of "+ login X", a line later. */
void secrets_learn(struct secrets *secrets, const char *text, size_t length);
/* Takes out a secret that is also a public name, such as that of a node. */
void secrets_spare(struct secrets *secrets, const char *name);
/* The set is empty afterwards. */
void secrets_free(struct secrets *secrets);

/**
 * secrets_hide - copy a text, with "(hidden)" for each of @secrets and each likely password
 * @text: any bytes, in any number of lines; NUL becomes '?'
 * Return: a string for free(); NULL without memory.
 */
char *secrets_hide(const struct secrets *secrets, const char *text, size_t length);

/* The same into @out, which may be @text.  What does not fit is cut between two characters. */
void secrets_hide_into(const struct secrets *secrets, const char *text, char *out, size_t size);

/**
 * secrets_hide_json - the same for the free texts in @value, which is not changed
 * A string is free text if it has a blank or a URL, or a name such as "text" or "why".  Names,
 * states and identifiers are not, so programs can rely on them whatever the passwords are.
 * Return: a new reference, which shares all unchanged parts; NULL without memory.
 */
json_t *secrets_hide_json(const struct secrets *secrets, json_t *value);

#endif
