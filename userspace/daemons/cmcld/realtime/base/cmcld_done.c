// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_done.h"

#include <base/base.h>

const char *cmcld_done_words(const struct cmcld_request *request)
{
	switch (request->op) {
	case CMCLD_OP_RUN_PACKAGE:
	case CMCLD_OP_MOVE_PACKAGE:
		return request->manual.restart ? "was restarted" :
		       request->manual.omit ? "runs in part" : "runs";
	case CMCLD_OP_ENABLE_PACKAGE:
		return request->manual.maintenance ? "is in maintenance mode" :
		       request->node ? "may run" : "has AUTO_RUN enabled";
	case CMCLD_OP_DISABLE_PACKAGE:
		return request->manual.maintenance ? "is not in maintenance mode" :
		       request->node ? "may not start" : "has AUTO_RUN disabled";
	case CMCLD_OP_LEAVE:
		return "has left the cluster";
	case CMCLD_OP_STANDBY:
		return "is in standby";
	case CMCLD_OP_RESUME:
		return "takes packages";
	default:
		return request->manual.abandon ? "was abandoned" : "is halted";
	}
}

u16 cmcld_done_node(enum cmcld_op op, u16 named, const struct pkg_action *result,
		    const struct pkg_status *status)
{
	bool starts = op == CMCLD_OP_RUN_PACKAGE || op == CMCLD_OP_MOVE_PACKAGE;

	return starts && !status->instance ? result->node : named;
}

void cmcld_done_print(char text[CMCLD_REPLY_TEXT_MAX], const char *package, const char *words,
		      const char *node)
{
	if (*package)
		base_str_print(text, CMCLD_REPLY_TEXT_MAX, "Package %s %s%s%s", package, words,
			       node ? " on node " : "", node ?: "");
	else if (node)
		base_str_print(text, CMCLD_REPLY_TEXT_MAX, "Node %s %s", node, words);
	else
		base_str_print(text, CMCLD_REPLY_TEXT_MAX, "Every package %s", words);
}
