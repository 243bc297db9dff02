// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_attend.h"

#include <base/base_pause.h>
#include <pkg/pkg_run.h>

#include "cmcld_pkg.h"

void cmcld_attend_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct cmcld_reply reply = { .id = request->id, .final = true, .text = "done" };
	const struct conf_package *package = conf_package_by_name(cmcld->conf, request->package);

	if (package)
		pkg_run_attend(cmcld_pkg_library(cmcld), (u16)(package - cmcld->conf->package),
			       base_pause_clock_ns() + (u64)request->value * BASE_NS_PER_S);
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
}
