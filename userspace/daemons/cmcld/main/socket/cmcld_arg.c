// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_arg.h"

static bool text_ok(const char *text, size_t max)
{
	size_t length = 0;

	while (text[length] && (unsigned char)text[length] >= ' ' && text[length] != 0x7f)
		length++;
	return length && length <= max && !text[length];
}

static bool arg_check(const struct cmcld_arg *arg, json_t *value,
		      char error[CMCLD_ARG_ERROR_MAX])
{
	if (arg->type == CMCLD_ARG_BOOL && !json_is_boolean(value))
		base_str_print(error, CMCLD_ARG_ERROR_MAX, "%s: true or false is expected",
			       arg->name);
	else if (arg->type != CMCLD_ARG_BOOL && !json_is_string(value))
		base_str_print(error, CMCLD_ARG_ERROR_MAX, "%s: an argument is missing",
			       arg->name);
	else if (arg->type == CMCLD_ARG_TEXT && !text_ok(json_string_value(value), arg->max))
		base_str_print(error, CMCLD_ARG_ERROR_MAX, "%s: 1 to %zu characters are expected, "
			       "no control characters among them", arg->name, arg->max);
	else
		return true;
	return false;
}

bool cmcld_args_check(const struct cmcld_arg arg[CMCLD_ARGS_MAX], json_t *args,
		      char error[CMCLD_ARG_ERROR_MAX])
{
	int i;

	for (i = 0; i < CMCLD_ARGS_MAX && arg[i].type != CMCLD_ARG_NONE; i++)
		if (!arg_check(&arg[i], json_object_get(args, arg[i].name), error))
			return false;
	return true;
}
