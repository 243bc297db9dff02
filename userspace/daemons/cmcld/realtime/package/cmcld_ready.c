// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_ready.h"

#include "cmcld_pkg.h"

void cmcld_ready_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct cmcld_reply reply = { .id = request->id, .final = true, .text = "done" };
	const struct conf_package *package = conf_package_by_name(cmcld->conf, request->package);

	if (package && pkg_ready_set(cmcld_pkg_library(cmcld),
				     (u16)(package - cmcld->conf->package), request->value))
		cmcld_pkg_event(cmcld, &(const struct pkg_event){ .type = PKG_TIMER });
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
}
