// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_level.h"

#include <time.h>
#include <base/base_level.h>

static const char *const programs[] = {
	"cmcld", "cmclconfd", "cmsrvassistd", "cmlvmd", "cmtaped", "cmomd", "cmsnmpd",
};

static bool is_program(const char *name)
{
	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]); i++)
		if (!strcmp(programs[i], name))
			return true;
	return false;
}

json_t *clconfd_level_json(const struct clconfd *daemon)
{
	struct base_level level[BASE_LEVEL_PROGRAMS];
	int count = base_level_read(clconfd_run(daemon, "log-levels"), time(NULL), level);
	json_t *levels = json_object();

	for (int i = 0; i < count; i++)
		utf8_object_set_new(levels, level[i].program, utf8_pack(
			"{s:s,s:I}", "level", base_level_name(level[i].level), "until",
			(json_int_t)level[i].until));
	return levels;
}

/* Without a program it only tells. */
void clconfd_level(struct ipc_request *request, json_t *args, void *arg)
{
	const struct clconfd *daemon = arg;
	const char *program = json_string_value(json_object_get(args, "program"));
	const char *name = json_string_value(json_object_get(args, "level"));
	struct base_level level = {
		.level = name ? base_level_parse(name) : -1,
		.until = json_integer_value(json_object_get(args, "until")),
	};
	int err = 0;

	if (program && !is_program(program)) {
		ipc_reply_error(request, ENOENT, "%.40s is not a daemon with a log level; use "
				"cmcld, cmclconfd, cmsrvassistd, cmlvmd, cmtaped, cmomd, cmsnmpd",
				program);
		return;
	}
	if (name && level.level < 0) {
		ipc_reply_error(request, EINVAL, "%.40s is not a level; use critical, error, "
				"warning, notice, info, debug", name);
		return;
	}
	if (program) {
		base_str_copy(level.program, sizeof(level.program), program);
		err = base_level_set(clconfd_run(daemon, "log-levels"), time(NULL), &level);
		base_log(BASE_LOG_NOTICE, "log level of %s: %s", program, name ? name : "default");
	}
	if (err)
		ipc_reply_error(request, -err, "%s: %s", clconfd_run(daemon, "log-levels"),
				strerror(-err));
	else
		ipc_reply_result(request, utf8_pack("{s:s,s:o}", "node", daemon->options.node,
						    "levels", clconfd_level_json(daemon)));
}
