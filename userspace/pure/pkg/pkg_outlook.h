/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the cluster will do next with a package, and why a node does not take it.  The package
 * manager tells this by the rules by which it acts.  Others only put the answers into words.
 */
#ifndef TOCSIN_PKG_OUTLOOK_H
#define TOCSIN_PKG_OUTLOOK_H

#include "pkg_types.h"

/* pkg_obstacle.other of PKG_E_NODE_UNABLE.  These numbers travel between nodes. */
enum pkg_lack {
	PKG_LACK_UNTOLD,	/* the node has given no reason that this release knows */
	PKG_LACK_NOTHING,	/* in a status: the node can take it, and the coordinator has not */
	PKG_LACK_PROBES,	/* the same, while not all members have probed its services */
	PKG_LACK_UNHEARD,	/* the node has joined, and has not reported its state yet */
	PKG_LACK_LEAVING,
	PKG_LACK_DETACHING,
	PKG_LACK_WITHDRAWS,
	PKG_LACK_ASSIST,
	PKG_LACK_OWN_DISK,
	PKG_LACK_SUBNET,
	PKG_LACK_ROUTE,
	PKG_LACK_RESOURCE,
	PKG_LACK_DISKS,
	PKG_LACK_REPLICA,
	PKG_LACK_DATA,		/* the first node of its list gets a moment to report its disk */
	PKG_LACK_EVACUATION,
	PKG_LACK_REFUSED,	/* the node has just refused a start */
	/* Only in the answer to a request that has named no node: */
	PKG_LACK_SWITCHING,
	PKG_LACK_MEMBER,	/* none of its nodes is a member */
	PKG_LACK_HALTING,	/* its instances are still halting */
	PKG_LACKS
};

/* What enables a node on which switching is disabled; pkg_obstacle.other of PKG_E_SWITCHING. */
enum pkg_until {
	PKG_UNTIL_COMMAND,
	PKG_UNTIL_TIMEOUT,	/* failure_timeout */
	PKG_UNTIL_RETRY,	/* recovery_policy automatic, after its pause */
	PKG_UNTIL_OPEN,		/* that depends on the end of the start or halt at hand */
	PKG_UNTILS
};

/* What comes next for a package that is on no node. */
enum pkg_next {
	PKG_NEXT_NOTHING,	/* it is on a node, or is not to run */
	PKG_NEXT_START,		/* nothing is known to be in its way */
	PKG_NEXT_RETRY,
	PKG_NEXT_TIMEOUT,
	PKG_NEXT_WAIT,		/* it starts by itself when its obstacle is gone */
	PKG_NEXT_COMMAND,	/* only a command removes its obstacle */
};

struct pkg_status;

/* For a node on which switching is disabled in @status. */
enum pkg_until pkg_outlook_until(const struct pkg_status *status, u16 node);
enum pkg_next pkg_outlook_next(const struct pkg_status *status);

#endif
