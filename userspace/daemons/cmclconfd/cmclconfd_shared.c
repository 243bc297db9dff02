// SPDX-License-Identifier: GPL-2.0-or-later
/* Paths, arguments and programs, for all files of the daemon. */
#include "cmclconfd.h"

#include <stdarg.h>
#include <stdlib.h>
#include <base/base_utf8.h>
#include <base/child.h>

static const char *path_of(const char *dir, const char *name)
{
	static thread_local char paths[4][400];
	static thread_local unsigned int next;
	char *path = paths[next++ % 4];

	base_str_print(path, sizeof(paths[0]), "%s/%s", dir, name);
	return path;
}

const char *clconfd_etc(const struct clconfd *daemon, const char *name)
{
	return path_of(daemon->options.etc, name);
}

const char *clconfd_run(const struct clconfd *daemon, const char *name)
{
	return path_of(daemon->options.run, name);
}

bool clconfd_args(struct ipc_request *request, json_t *args, const char *format, ...)
{
	json_error_t error;
	va_list list;
	int err;

	va_start(list, format);
	err = json_vunpack_ex(args, &error, 0, format, list);
	va_end(list);
	if (err)
		ipc_reply_error(request, EINVAL, "bad request: %s; command and daemon are from "
				"different releases?", error.text);
	return !err;
}

int clconfd_exec(const char *const *argv, const char *const *env, u64 timeout_ns,
		 char said[CLCONFD_SAID_MAX])
{
	struct child_run run = {
		.timeout_ns = timeout_ns, .output_max = CLCONFD_SAID_MAX - 1, .joined = true,
	};
	int code = child_exec(&run, argv, env);

	base_str_print(said, CLCONFD_SAID_MAX, "%s", run.output ? run.output : "");
	said[strcspn(said, "\n")] = '\0';
	base_utf8_line(said);
	free(run.output);
	return code;
}
