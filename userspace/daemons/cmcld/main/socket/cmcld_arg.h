/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Arguments that a request must have, checked before anything is begun. */
#ifndef CMCLD_ARG_H
#define CMCLD_ARG_H

#include <base/jsontext.h>
#include <base/base.h>

#define CMCLD_ARGS_MAX		4
#define CMCLD_ARG_ERROR_MAX	200

enum cmcld_arg_type {
	CMCLD_ARG_NONE,
	CMCLD_ARG_BOOL,
	CMCLD_ARG_NAME,		/* of something that is looked up: any text */
	CMCLD_ARG_TEXT,		/* 1 to @max bytes without control characters */
};

struct cmcld_arg {
	const char *name;
	enum cmcld_arg_type type;
	size_t max;
};

/* Return: true, or false and what is wrong, and what is expected. */
bool cmcld_args_check(const struct cmcld_arg arg[CMCLD_ARGS_MAX], json_t *args,
		      char error[CMCLD_ARG_ERROR_MAX]);

#endif
