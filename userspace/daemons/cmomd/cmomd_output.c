// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_output.h"
#include "cmomd_conf.h"
#include "cmomd_query.h"
#include "cmomd_role.h"

#include <status/output.h>

static const char *argument(const struct omd_call *call, const char *name)
{
	return MHD_lookup_connection_value(call->connection, MHD_GET_ARGUMENT_KIND, name);
}

static void on_view(void *arg, const struct omd_view *view)
{
	json_auto_t *nodes = json_array(), *missing = json_array();
	bool cut = false;

	for (unsigned int i = 0; i < view->count; i++) {
		const struct omd_answer *answer = &view->answers[i];
		const char *name = *answer->node ? answer->node : view->self;
		json_t *lines = json_object_get(answer->value, "events");

		if (lines)
			json_array_append_new(nodes, utf8_pack("{s:s,s:O}", "name", name, "events",
							       lines));
		else
			json_array_append_new(missing, utf8_pack("{s:s,s:s}", "node", name,
								 "why", answer->why));
		cut |= base_json_flag(answer->value, "cut");
	}
	omd_reply_json(arg, 200, utf8_pack("{s:s,s:o,s:b,s:O}", "package", argument(arg, "package"),
					   "lines", output_merge(nodes) ?: json_array(), "cut", cut,
					   "missing", missing));
}

void omd_output(struct omd_call *call)
{
	const char *name = argument(call, "package"), *events = argument(call, "events");
	const struct conf *conf = omd_conf(call->omd);
	json_auto_t *args = utf8_pack("{s:s*,s:b}", "package", name, "events",
				      events && !strcmp(events, "1"));
	char why[OMD_TEXT_MAX];

	if (!name)
		omd_reply_error(call, 400, EINVAL, NULL, "package=NAME is expected");
	else if (!conf || !conf_package_by_name(conf, name))
		omd_reply_error(call, 404, ENOENT, NULL, "package %.100s is not configured", name);
	else if (!omd_role_allows(call, "output", name, why))
		omd_reply_error(call, 403, EACCES, NULL, "%s", why);
	else if (!args || omd_look(call->omd, call, OMD_OUTPUT, args, on_view, call))
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
}
