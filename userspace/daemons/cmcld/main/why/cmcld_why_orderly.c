// SPDX-License-Identifier: GPL-2.0-or-later
/* Scripts search cmviewcl's output for "running", "halted", "up" and "down": avoid these words. */
#include "cmcld_why_orderly.h"
#include "cmcld_why_halt.h"

#include <pkg/pkg_cause.h>

static bool is_added(const struct pkg_status *status)
{
	return status->why == PKG_WHY_ADDED && status->status != PKG_STATUS_UNKNOWN;
}

/* The record keeps the reason of the last halt through the next run. */
static bool is_placed(const struct pkg_status *status)
{
	return status->state == PKG_STARTING || status->state == PKG_RUNNING;
}

static const char *command_words(const struct pkg_status *status)
{
	if (status->restart)
		return "an administrator asked for its restart";
	if (status->move == PKG_MOVE_BACK)
		return "it returns after a move that failed";
	if (status->move)
		return "an administrator asked for its move";
	if (is_placed(status))
		return "an administrator started or moved it";
	if (status->state == PKG_HALTING || (!status->auto_run && !status->target))
		return "an administrator asked for its halt";
	return status->target ? "an administrator asked for its start" :
				"an administrator's command made the last change";
}

const char *cmcld_why_orderly(const struct pkg_status *status)
{
	bool placed = is_placed(status), idle = !placed && !status->auto_run;

	if (is_added(status))
		return idle ? "it was added to the cluster, and AUTO_RUN is off" :
			      "it was added to the cluster";
	switch (status->why) {
	case PKG_WHY_CLUSTER_START:
		return idle ? "cluster started, and AUTO_RUN is off" : NULL;
	case PKG_WHY_ADMIN:
		return command_words(status);
	case PKG_WHY_NODE_LEAVE:
		return status->state == PKG_HALTING ? NULL :
		       "the node of its previous run was asked to leave the cluster";
	case PKG_WHY_STANDBY:
		return status->state == PKG_HALTING ? NULL :
		       "the node of its previous run was put in standby";
	case PKG_WHY_CLUSTER_HALT:
		return placed ? "started again after a cmhaltcl that did not finish" : NULL;
	case PKG_WHY_DEPENDENCY:
		return placed ? "moved or restarted because of a package that it needs" : NULL;
	case PKG_WHY_REFUSED:
		return placed ? "a node could not take it at an earlier attempt" : NULL;
	case PKG_WHY_FAILBACK:
		return "failback, because its failback_policy is automatic";
	default:
		return NULL;
	}
}

const char *cmcld_why_brief(const struct conf *conf, const struct conf_package *package,
			    const struct pkg_status *status)
{
	if (is_added(status))
		return "package added";
	if (status->why == PKG_WHY_DEPENDENCY && is_placed(status))
		return "followed a dependency";
	return cmcld_why_head(conf, package, status->why, &status->fact);
}

const char *cmcld_why_id(const struct pkg_status *status)
{
	return pkg_reason_id(is_added(status) ? PKG_WHY_RECONFIGURED : status->why);
}
