// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_asked.h"

static int refuse(char error[CMCLD_ASKED_ERROR_MAX], int code, const char *text)
{
	base_str_print(error, CMCLD_ASKED_ERROR_MAX, "%s", text);
	return code;
}

/* Return: 0 or an errno: a preview that is asked for in a wrong way must not act. */
static int preview_read(struct cmcld_asked *asked, const char **op, char *error)
{
	json_t *wanted;

	if (!strcmp(*op, "preview")) {
		*op = json_string_value(json_object_get(asked->args, "op"));
		asked->args = json_object_get(asked->args, "args");
		asked->preview = true;
		if (!*op || !json_is_object(asked->args))
			return refuse(error, EINVAL, "preview: \"op\" and \"args\" of the request "
				      "in question are expected");
	}
	wanted = json_object_get(asked->args, "preview");
	if (wanted && !json_is_boolean(wanted))
		return refuse(error, EINVAL, "preview: true or false is expected");
	asked->preview = asked->preview || json_is_true(wanted);
	return 0;
}

/* hold and release are the daemons', step and a check are questions. */
static bool changes(const struct cmcld_asked *asked)
{
	if (asked->preview || json_is_true(json_object_get(asked->args, "check")))
		return false;
	return role_needed(asked->op->name) != ROLE_ROOT || !strcmp(asked->op->name, "reload");
}

/* A request with several moves needs the role for each of their packages. */
static bool is_allowed(const struct cmcld_asker *asker, const char *op, json_t *args, char *error)
{
	const struct role_user user = cmcld_who_user(asker->who);
	json_t *move, *moves = strcmp(op, "movepkgs") ? NULL : json_object_get(args, "moves");
	size_t at;

	json_array_foreach(moves, at, move)
		if (!is_allowed(asker, "movepkg", move, error))
			return false;
	return json_array_size(moves) ||
	       role_allows(asker->conf, &user, op,
			   json_string_value(json_object_get(args, "package")), error);
}

int cmcld_asked_read(struct cmcld_asked *asked, const struct cmcld_job_op *ops,
		     const struct cmcld_asker *asker, const char *op, json_t *args,
		     char error[CMCLD_ASKED_ERROR_MAX])
{
	const struct cmcld_job_op *entry = ops;
	int code;

	*asked = (struct cmcld_asked){ .args = args };
	code = preview_read(asked, &op, error);
	if (code)
		return code;
	while (entry->name && strcmp(entry->name, op))
		entry++;
	if (!entry->name || (asker->peer && !entry->remote && !asked->preview))
		return refuse(error, EOPNOTSUPP, "no such operation; do all nodes run "
			      "compatible versions?");
	asked->op = entry;
	if (changes(asked))
		cmcld_who_what(asked->what, op, asked->args);
	if (!is_allowed(asker, op, asked->args, error))
		return EACCES;
	if (asked->preview && !entry->preview)
		return refuse(error, EOPNOTSUPP, "there is no preview of this operation");
	return cmcld_args_check(entry->arg, asked->args, error) ? 0 : EINVAL;
}
