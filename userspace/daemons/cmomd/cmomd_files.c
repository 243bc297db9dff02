// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_files.h"
#include "cmomd_conf.h"
#include "cmomd_query.h"
#include "cmomd_role.h"

#include <conf/conf_print.h>
#include <status/history.h>

#include <stdlib.h>

#define FILE_MAX	(4 << 20)

static json_t *lines_of(char *text)
{
	json_t *lines = json_array();

	while (text && *text)
		json_array_append_new(lines, utf8_string(strsep(&text, "\n")));
	return lines;
}

/* Return: NULL without memory. */
static json_t *file_lines(const struct conf *conf, const struct conf_package *package, bool whole)
{
	char *text = malloc(FILE_MAX);
	json_t *lines = NULL;

	if (text && (whole ? conf_print_package : conf_print_package_hidden)(conf, package, text,
									     FILE_MAX) >= 0)
		lines = lines_of(text);
	free(text);
	return lines;
}

void omd_files_package(struct omd_call *call)
{
	const char *name = MHD_lookup_connection_value(call->connection, MHD_GET_ARGUMENT_KIND,
						       "package");
	const struct conf *conf = omd_conf(call->omd);
	const struct conf_package *package = conf && name ? conf_package_by_name(conf, name) : NULL;
	const struct redact_reader reader = omd_role_reader(call);
	bool whole = redact_may_read(&reader, name);
	json_t *lines = package ? file_lines(conf, package, whole) : NULL;

	if (!name)
		omd_reply_error(call, 400, EINVAL, NULL, "package=NAME is expected");
	else if (!package)
		omd_reply_error(call, 404, ENOENT, NULL, "package %.100s is not configured", name);
	else if (!lines)
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
	else
		omd_reply_json(call, 200, utf8_pack(
			"{s:s,s:I,s:b,s:o}", "package", name,
			"generation", (json_int_t)conf->cluster.generation, "whole", whole,
			"lines", lines));
}

static void on_history(void *arg, const struct omd_view *view)
{
	json_t *history, *origin;
	size_t at;

	if (!view->count || !view->answers->value) {
		omd_reply_error(arg, 503, EAGAIN, NULL, "cmclconfd: %s",
				view->count ? view->answers->why : "out of memory");
		return;
	}
	history = json_deep_copy(json_object_get(view->answers->value, "history")) ?: json_array();
	json_array_foreach(history, at, origin)
		history_redact(origin);
	omd_reply_json(arg, 200, utf8_pack("{s:o}", "history", history));
}

void omd_files_history(struct omd_call *call)
{
	if (omd_look(call->omd, call, OMD_HISTORY, NULL, on_history, call))
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
}
