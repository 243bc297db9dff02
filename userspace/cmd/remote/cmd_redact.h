/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Taking secrets out of the texts of a bug report. */
#ifndef TOCSIN_CMD_REDACT_H
#define TOCSIN_CMD_REDACT_H

#include <conf/conf.h>

#include <stdio.h>

/* Texts to be hidden; all zero: none. @failed: one could not be stored. */
struct redact {
	size_t count;
	char **secret;
	bool failed;
};

/* One of fewer than four bytes is not looked for: it would hide much that is no secret. */
void redact_add(struct redact *redact, const char *text, size_t length);
/* A value that holds a secret: all of it, and the parts of it that look like passwords. */
void redact_add_value(struct redact *redact, const char *text, size_t length);
void redact_add_conf(struct redact *redact, const struct conf *conf);
void redact_free(struct redact *redact);

/**
 * redact_write - copy a text, with "(hidden)" for each secret
 * Also hidden: the value in password=VALUE and its like, and the password in a URL.
 * Return: 0 or -ENOMEM. Errors of @out are the caller's to find.
 */
int redact_write(const struct redact *redact, const char *text, size_t size, FILE *out);

#endif
