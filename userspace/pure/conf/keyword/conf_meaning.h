/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What each keyword does, in words. */
#ifndef TOCSIN_CONF_MEANING_H
#define TOCSIN_CONF_MEANING_H

#include "conf_keyword.h"

/**
 * struct conf_meaning
 * @does: whole sentences; every keyword that a file may have needs them
 * @required: a file, or the block that the keyword belongs to, must have it
 * @absent: what holds without the line, where conf_usual_print() cannot tell it
 * @allowed: replaces conf_value_allowed(), where a later check allows less
 */
struct conf_meaning {
	const char *does;
	bool required;
	const char *absent;
	const char *allowed;
};

/* By tag. */
extern const struct conf_meaning conf_meanings[CONF_TAGS];
/* conf_detail.c. By tag: further sentences, or NULL. */
extern const char *const conf_details[CONF_TAGS];

/*
 * conf_explain.c. @empty: has the defaults of conf_init(), and one package with those of
 * conf_package_init().
 */

/* The keyword as a file has it. */
const char *conf_keyword_shown(const struct conf_keyword *keyword);
/* The value that holds without the line; nothing where only words can tell it. */
void conf_usual_print(const struct conf_keyword *keyword, const struct conf *empty,
		      struct conf_out *out);
/* Fills @text into lines that begin with @prefix. */
void conf_fill(struct conf_out *out, const char *prefix, const char *text);
/* Comment lines: what the keyword does and takes, and a default that is no plain value. */
void conf_comment_print(const struct conf_keyword *keyword, struct conf_out *out);

#endif
