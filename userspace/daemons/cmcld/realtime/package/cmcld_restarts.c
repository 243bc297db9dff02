// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_restarts.h"

#include <pkg/pkg_run.h>

#include "cmcld_pkg.h"
#include "cmcld_resource_cmd.h"

bool cmcld_restarts_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct cmcld_reply reply = { .id = request->id, .final = true, .text = "done" };
	const struct pkg_event timer = { .type = PKG_TIMER };
	const struct conf_package *package;
	int err = -ESRCH;

	if (request->op != CMCLD_OP_RESET_COUNT)
		return false;
	if (*request->resource) {
		cmcld_resource_cmd_forgive(cmcld, request->resource);
		cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
		return true;
	}
	package = conf_package_by_name(cmcld->conf, request->package);
	if (package)
		err = pkg_run_forgive(cmcld_pkg_library(cmcld),
				      (u16)(package - cmcld->conf->package), request->service);
	if (err == -ENOENT)
		base_str_print(reply.text, sizeof(reply.text), "%s has no service %s; tocsin "
			       "status -v lists them", request->package, request->service);
	else if (err)
		base_str_print(reply.text, sizeof(reply.text), "%s is not running; its next start "
			       "resets all restart counters", request->package);
	else
		cmcld_pkg_event(cmcld, &timer);
	reply.code = -err;
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
	return true;
}
