/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmapplyconf --set and --unset: one change of a printed file. The parser judges the result. */
#ifndef TOCSIN_CONF_SET_H
#define TOCSIN_CONF_SET_H

#include "conf_out.h"

/**
 * struct conf_setting
 * @text: [BLOCK:]KEYWORD=VALUE or [BLOCK:]KEYWORD+=VALUE; with @unset [BLOCK:]KEYWORD[=VALUE]
 * @again: this keyword was set before by the same command; if it may repeat, the value is added
 */
struct conf_setting {
	const char *text;
	bool unset;
	bool again;
};

/**
 * conf_set - write @file to @out, with one setting changed
 * @file: from conf_print_package() if @package, else from conf_print_cluster(); or from here
 * Return: 0, or -EINVAL with the reason in @why.
 */
int conf_set(const char *file, bool package, const struct conf_setting *setting,
	     struct conf_out *out, struct conf_out *why);

#endif
