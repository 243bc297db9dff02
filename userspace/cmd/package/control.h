/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A legacy package's control script, read without running it.  Such a script has three
 * parts: assignments, the customer's functions between two marks, and the template's code.
 */
#ifndef TOCSIN_CONTROL_H
#define TOCSIN_CONTROL_H

#include "core_env.h"

#define CONTROL_NAME_MAX	63
#define CONTROL_VALUE_MAX	4095
#define CONTROL_VARIABLES_MAX	2048

struct control_span {
	const char *text;
	size_t length;
};

/**
 * struct control_variable - one assignment; NAME=x is NAME[0]=x, as in the shell
 * @line: 0: it is given to the script
 * @computed: its value is known only when the script runs
 * @source: the statement
 */
struct control_variable {
	char name[CONTROL_NAME_MAX + 1];
	u32 index;
	u32 line;
	bool computed;
	struct control_span source;
	char value[CONTROL_VALUE_MAX + 1];
};

/* Some megabytes. Spans point into the text. @has_code: the customer's functions do something. */
struct control {
	struct control_span customer;
	struct control_span rest;
	bool has_code;
	const char *fault;
	u32 line;
	u32 count;
	struct control_variable variable[CONTROL_VARIABLES_MAX];
};

/**
 * control_parse - read a script
 * @text: ends with NUL
 * Return: 0, or -EINVAL with @control->fault and its @control->line.
 */
int control_parse(struct control *control, const char *text, const char *package);

/* The same for a text that has only assignments; @customer and @rest are not set. */
int control_assignments_parse(struct control *control, const char *text);

/* The last assignment; NULL: none. */
const struct control_variable *control_find(const struct control *control, const char *name,
					    u32 index);

/* Does the customer's code, comments aside, have @word followed by one of @behind? */
bool control_mentions(const struct control *control, struct control_span word, const char *behind);

#endif
