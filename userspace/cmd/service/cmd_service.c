// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_service.h"
#include "cmd.h"

#include <assist/assist_service.h>
#include <ipc/ipc.h>

json_t *cmd_service_call(const char *op, json_t *args)
{
	const struct ipc_call call = { .op = op, .args = args, .timeout_ns = 60 * BASE_NS_PER_S };
	const char *path = cmd_path(CMD_RUN, "cmsrvassistd.sock" ASSIST_CONTROL_SUFFIX);
	json_t *reply = NULL;
	int err;

	err = ipc_call_path(path, &call, &reply);
	json_decref(args);
	if (!err)
		return reply;
	if (json_is_string(reply))
		cmd_error("%s", json_string_value(reply));
	else
		cmd_error("%s: %s; this command is for control scripts, which cmrunpkg and "
			  "cmhaltpkg run", path, strerror(-err));
	json_decref(reply);
	return NULL;
}
