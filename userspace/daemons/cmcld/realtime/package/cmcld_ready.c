// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_ready.h"

#include "cmcld_pkg.h"

/* Return: true if the coordinator has to be told. */
static bool verdict_take(struct pkg *pkg, u16 package, const struct cmcld_request *request)
{
	if (request->op == CMCLD_OP_SET_READY)
		return pkg_ready_set(pkg, package, request->value);
	return pkg_ready_agree(pkg, package, request->node, (u64)request->value * BASE_NS_PER_S);
}

void cmcld_ready_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct cmcld_reply reply = { .id = request->id, .final = true, .text = "done" };
	const struct conf_package *package = conf_package_by_name(cmcld->conf, request->package);

	if (package && verdict_take(cmcld_pkg_library(cmcld),
				    (u16)(package - cmcld->conf->package), request))
		cmcld_pkg_event(cmcld, &(const struct pkg_event){ .type = PKG_TIMER });
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
}
