// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_why_outlook.h"

#include <base/base.h>

const char *cmcld_why_lack(const char *package, const char *node, u16 lack,
			   char text[CMCLD_WHY_MAX])
{
	static const char *const of_node[PKG_LACKS] = {
		[PKG_LACK_UNTOLD] = "cannot take it now, and has not told why",
		[PKG_LACK_NOTHING] = "can take it, but the coordinator has not started it yet",
		[PKG_LACK_PROBES] = "takes it when the members have checked that it is not active "
				    "outside the cluster",
		[PKG_LACK_UNHEARD] = "has not reported yet that it is ready for packages",
		[PKG_LACK_LEAVING] = "is leaving the cluster",
		[PKG_LACK_DETACHING] = "is detaching its packages",
		[PKG_LACK_WITHDRAWS] = "withdraws from the cluster; tocsin status -v says why",
		[PKG_LACK_ASSIST] = "waits for its cmsrvassistd: see systemctl status "
				    "tocsin-cmsrvassistd there",
		[PKG_LACK_OWN_DISK] = "cannot write to its own disk",
		[PKG_LACK_SUBNET] = "has lost a monitored subnet of the package",
		[PKG_LACK_ROUTE] = "has lost a route of a monitored subnet",
		[PKG_LACK_RESOURCE] = "lacks a generic resource of the package",
		[PKG_LACK_DISKS] = "cannot read the package's disks",
		[PKG_LACK_REPLICA] = "is restarting its replica",
		[PKG_LACK_DATA] = "waits a moment for the other node to report its DRBD disk",
		[PKG_LACK_EVACUATION] = "is to be reset for a package that could not be halted",
		[PKG_LACK_REFUSED] = "has just refused its start, and is asked again shortly",
	};

	if (lack == PKG_LACK_SWITCHING)
		return cmcld_why_disabled(package, node, PKG_UNTIL_COMMAND, text);
	if (lack == PKG_LACK_MEMBER)
		base_str_print(text, CMCLD_WHY_MAX, "none of its nodes is in the cluster");
	else if (lack == PKG_LACK_HALTING)
		base_str_print(text, CMCLD_WHY_MAX, "it is still halting");
	else
		base_str_print(text, CMCLD_WHY_MAX, "%s %s", node,
			       of_node[lack < PKG_LACKS ? lack : PKG_LACK_UNTOLD]);
	return text;
}

const char *cmcld_why_disabled(const char *package, const char *node, u16 until,
			       char text[CMCLD_WHY_MAX])
{
	if (until == PKG_UNTIL_RETRY)
		base_str_print(text, CMCLD_WHY_MAX, "switching is disabled on %s until the cluster "
			       "tries again", node);
	else
		base_str_print(text, CMCLD_WHY_MAX, "switching is disabled on %s%s: run tocsin "
			       "start --enable %s %s", node, until == PKG_UNTIL_TIMEOUT ?
			       " until its failure_timeout has passed" : "", package, node);
	return text;
}

const char *cmcld_why_next_id(const struct pkg_status *status)
{
	static const char *const ids[] = {
		[PKG_NEXT_START] = "start", [PKG_NEXT_RETRY] = "retry",
		[PKG_NEXT_TIMEOUT] = "failure_timeout", [PKG_NEXT_WAIT] = "wait",
		[PKG_NEXT_COMMAND] = "command",
	};

	return ids[pkg_outlook_next(status)];
}

const char *cmcld_why_until_id(const struct pkg_status *status, u16 node)
{
	static const char *const ids[PKG_UNTILS] = {
		[PKG_UNTIL_COMMAND] = "command", [PKG_UNTIL_TIMEOUT] = "failure_timeout",
		[PKG_UNTIL_RETRY] = "retry",
	};

	return ids[pkg_outlook_until(status, node)];
}
