// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_report.h"

#include <inttypes.h>
#include <stdio.h>

#include <conf/conf_lun.h>
#include <member/member.h>

#include "cmcld_admin.h"
#include "cmcld_log.h"
#include "cmcld_mode.h"
#include "cmcld_nodes.h"
#include "cmcld_tie.h"

#define TEXT_MAX	320
#define DISK_QUIET_NS	(60 * BASE_NS_PER_S)

struct line {
	int priority;
	char text[TEXT_MAX];
};

#define LINE(line, level, ...)						\
	do {								\
		(line)->priority = (level);				\
		snprintf((line)->text, TEXT_MAX, __VA_ARGS__);		\
	} while (0)

/* The words of the product line whose administrators are to feel at home, where
 * it has words. Return: false for reports that are not of this kind. */
static bool view_change_line(const struct cmcld *cmcld, const struct member_action *action,
			     struct line *line)
{
	const char *node = cmcld_node_name(cmcld, action->report.node);
	u64 a = action->report.a, b = action->report.b;

	switch (action->report.reason) {
	case MEMBER_REASON_PEER_LOST:
		LINE(line, LOG_WARNING, "Member %s seems unhealthy, not receiving "
		     "heartbeats from it.", node);
		return true;
	case MEMBER_REASON_FORGIVES:
		LINE(line, LOG_NOTICE, "Member %s stays if its heartbeats return within %" PRIu64
		     " ms", node, (u64)(a / BASE_NS_PER_MS));
		return true;
	case MEMBER_REASON_PEER_GASPED:
		LINE(line, LOG_WARNING, "Member %s sent its last words and is down", node);
		return true;
	case MEMBER_REASON_PROPOSE:
		LINE(line, LOG_NOTICE, "Attempting to adjust cluster membership: epoch %"
		     PRIu64 ", ballot %" PRIu64, a, b);
		return true;
	case MEMBER_REASON_NO_QUORUM:
		LINE(line, LOG_ERR, "Cannot form a cluster: %" PRIu64 " of %" PRIu64 " members "
		     "agree, which is not a majority", a, b);
		return true;
	case MEMBER_REASON_CHOSEN:
		LINE(line, LOG_NOTICE, "The membership of epoch %" PRIu64
		     " is decided with %" PRIu64 " votes", a, b);
		return true;
	case MEMBER_REASON_AWAITS_RETURN:
		LINE(line, LOG_NOTICE, "A quorum is within reach again. Waiting up to %" PRIu64
		     " s for the missing members (%" PRIu64 ")", (u64)(b / BASE_NS_PER_S), a);
		return true;
	case MEMBER_REASON_RIVAL:
		LINE(line, LOG_CRIT, "Node %s has run as a cluster of its own, so packages may "
		     "have run twice. One of the two sides is reset.", node);
		return true;
	case MEMBER_REASON_EVICTED:
		LINE(line, cmcld_mode_idle(cmcld) ? LOG_WARNING : LOG_EMERG,
		     "This node was evicted from the cluster: node %s reports "
		     "that it is not a member in epoch %" PRIu64 "", node, a);
		return true;
	default:
		return false;
	}
}

static bool tie_line(const struct cmcld *cmcld, const struct member_action *action,
		     struct line *line)
{
	const char *arbiter = conf_arbiter_name(cmcld->conf) ?: "quorum server";
	u64 a = action->report.a, b = action->report.b;

	switch (action->report.reason) {
	case MEMBER_REASON_ARBITER_ASKED:
		LINE(line, LOG_NOTICE, "Obtaining Cluster Lock from the %s, epoch %" PRIu64,
		     arbiter, a);
		return true;
	case MEMBER_REASON_ARBITER_REFUSED:
		LINE(line, LOG_ERR, "The %s granted its vote to the other half: asked for epoch %"
		     PRIu64 ", its newest is %" PRIu64, arbiter, a, b);
		return true;
	case MEMBER_REASON_ARBITER_UNKNOWN:
		LINE(line, LOG_NOTICE, "The lock LUN is new or was reset; it votes from the next "
		     "membership on");
		return conf_has_lock_lun(cmcld->conf);
	case MEMBER_REASON_POWER_YIELDS:
		LINE(line, LOG_NOTICE, "Node %s goes first in this tie, so it has %" PRIu64 " ms "
		     "more to switch this node off", cmcld_node_name(cmcld, action->report.node),
		     (u64)(a / BASE_NS_PER_MS));
		return true;
	case MEMBER_REASON_TIE_FAVOURED:
	case MEMBER_REASON_TIE_YIELDS:
		LINE(line, LOG_NOTICE, "Half of the members are left, with %" PRIu64 " of %" PRIu64
		     " running packages: %s half asks the %s first", a, a + b,
		     action->report.reason == MEMBER_REASON_TIE_FAVOURED ? "this" : "the other",
		     arbiter);
		return true;
	default:
		return false;
	}
}

/* Nothing ran here, and nobody has to do anything. */
static void starts_over_line(const char *node, const struct member_action *action,
			     struct line *line)
{
	if (action->report.node)
		LINE(line, LOG_NOTICE, "Node %s reports that epoch %" PRIu64 " of the cluster "
		     "excludes this node, which was still forming or joining it: cmcld restarts to "
		     "join as a new incarnation", node,
		     action->report.a);
	else
		LINE(line, LOG_WARNING, "The other members of epoch %" PRIu64 " are unreachable, "
		     "so this node could not join: cmcld restarts to look for the cluster as a new "
		     "incarnation", action->report.a);
}

static bool formation_line(const struct cmcld *cmcld, const struct member_action *action,
			   struct line *line)
{
	const char *node = cmcld_node_name(cmcld, action->report.node);
	u64 a = action->report.a, b = action->report.b;

	switch (action->report.reason) {
	case MEMBER_REASON_JOINING:
		LINE(line, LOG_NOTICE, "Found a running cluster, epoch %" PRIu64
		     "; asking node %s to let this node in", a, node);
		return true;
	case MEMBER_REASON_JOINED:
		LINE(line, LOG_NOTICE, "Node %s joins the cluster, epoch %" PRIu64, node, a);
		return true;
	case MEMBER_REASON_FORMING:
		LINE(line, LOG_NOTICE, "Attempting to form a new cluster: %" PRIu64
		     " of %" PRIu64 " nodes present", a, b);
		return true;
	case MEMBER_REASON_FORM_REFUSED:
		if (b)
			LINE(line, LOG_WARNING, "Cannot form a cluster: %" PRIu64 " nodes present; "
			     "a majority of the members of epoch %" PRIu64 " (the last recorded "
			     "membership) is needed", a, b);
		else
			LINE(line, LOG_WARNING, "Cannot form a cluster: %" PRIu64
			     " nodes present; all configured nodes are needed", a);
		return true;
	case MEMBER_REASON_FORMED:
		LINE(line, LOG_NOTICE, "A new cluster is formed: epoch %" PRIu64
		     ", %" PRIu64 " members", a, b);
		return true;
	case MEMBER_REASON_STARTS_OVER:
		starts_over_line(node, action, line);
		return true;
	case MEMBER_REASON_LEAVE_ASKED:
		LINE(line, LOG_NOTICE, "Node %s asks to leave the cluster", node);
		return true;
	default:
		return false;
	}
}

static bool outage_line(const struct cmcld *cmcld, const struct member_action *action,
			struct line *line)
{
	switch (action->report.reason) {
	case MEMBER_REASON_DISMISSES:
		LINE(line, LOG_WARNING, "Node %s is asked to withdraw from the cluster: it lacks "
		     "sessions (TCP port %d), and the other members can continue without it",
		     cmcld_node_name(cmcld, action->report.node), NET_PORT_SESSION);
		return true;
	case MEMBER_REASON_WITHDRAWS:
		LINE(line, LOG_ERR, "This node withdraws from the cluster: it lacks sessions (TCP "
		     "port %d) with other members. It halts its packages, and joins again when the "
		     "sessions are back.", NET_PORT_SESSION);
		return true;
	case MEMBER_REASON_RETIRES:
		LINE(line, LOG_ERR, "This node withdraws from the cluster: it cannot write its "
		     "votes. It halts its packages, and joins again when its disk is repaired.");
		return true;
	case MEMBER_REASON_WITHDRAWAL_ENDS:
		LINE(line, LOG_NOTICE, "This node stays a member: the others no longer ask it to "
		     "withdraw");
		return true;
	default:
		return false;
	}
}

static int priority_of(enum member_reason reason)
{
	switch (reason) {
	case MEMBER_REASON_KERNEL_REFUSED:
	case MEMBER_REASON_DISK_FAILED:
	case MEMBER_REASON_ACTIONS_LOST:
		return LOG_ERR;
	case MEMBER_REASON_PEER_RESTARTED:
	case MEMBER_REASON_LINK_REPORTED:
	case MEMBER_REASON_PROPOSE_SILENCE:
	case MEMBER_REASON_ARBITER_UNKNOWN:
	case MEMBER_REASON_MESSAGE_REFUSED:
	case MEMBER_REASON_LEASE_WAIT:
		return LOG_WARNING;
	default:
		return LOG_INFO;
	}
}

static void other_line(const struct cmcld *cmcld, const struct member_action *action,
		       struct line *line)
{
	const char *name = member_reason_name(action->report.reason);
	u64 a = action->report.a, b = action->report.b;
	int priority = priority_of(action->report.reason);

	if (action->report.node)
		LINE(line, priority, "Membership: node %s: %s (%" PRIu64 ", %" PRIu64 ")",
		     cmcld_node_name(cmcld, action->report.node), name, a, b);
	else
		LINE(line, priority, "Membership: %s (%" PRIu64 ", %" PRIu64 ")", name, a, b);
}

/* What a reader of the story looks for, by name. */
static void told_by_name(struct cmcld *cmcld, const struct member_action *action)
{
	const char *lun = conf_has_lock_lun(cmcld->conf) ? " lun=1" : "";
	u64 a = action->report.a, b = action->report.b;

	switch (action->report.reason) {
	case MEMBER_REASON_ARBITER_ASKED:
		cmcld->quorum_asked = a;
		cmcld_event("quorum-asked", "epoch=%" PRIu64 "%s", a, lun);
		break;
	case MEMBER_REASON_ARBITER_REFUSED:
		cmcld_event("quorum-answered", "epoch=%" PRIu64 " answer=refused newest=%" PRIu64
			    "%s", a, b, lun);
		break;
	case MEMBER_REASON_ARBITER_UNKNOWN:
		cmcld_event("quorum-answered", "epoch=%" PRIu64 " answer=unknown newest=0%s",
			    cmcld->quorum_asked, lun);
		break;
	case MEMBER_REASON_CHOSEN:
		if (a == cmcld->quorum_asked)
			cmcld_event("quorum-answered", "epoch=%" PRIu64 " answer=granted newest=%"
				    PRIu64 "%s", a, a, lun);
		break;
	case MEMBER_REASON_WITHDRAWS:
		cmcld_event("withdraws", "members=%" PRIu64, a);
		break;
	case MEMBER_REASON_NO_QUORUM:
		cmcld_event("no-quorum", "votes=%" PRIu64 " members=%" PRIu64, a, b);
		break;
	case MEMBER_REASON_RIVAL:
		cmcld_event("split-brain", "peer=%s incarnation=%016" PRIx64 " epoch=%" PRIu64,
			    cmcld_node_name(cmcld, action->report.node), b, a);
		break;
	case MEMBER_REASON_EVICTED:
		cmcld_event("evicted", "peer=%s epoch=%" PRIu64,
			    cmcld_node_name(cmcld, action->report.node), a);
		break;
	default:
		break;
	}
}

/* A failed write is repeated many times a second, which would push its cause out of the logs. */
static bool is_repeated_disk_failure(struct cmcld *cmcld, const struct member_action *action)
{
	if (action->report.reason != MEMBER_REASON_DISK_FAILED)
		return false;
	if (base_clock_ns() < cmcld->disk_quiet_ns)
		return true;
	cmcld->disk_quiet_ns = base_clock_ns() + DISK_QUIET_NS;
	return false;
}

static void log_report(const struct cmcld *cmcld, const struct member_action *action,
		       const struct line *line)
{
	cmcld_log(line->priority, "%s", line->text);
	cmcld_event("membership", "reason=%d peer=%s a=%" PRIu64 " b=%" PRIu64 " text=\"%s\"",
		    action->report.reason, action->report.node ?
		    cmcld_node_name(cmcld, action->report.node) : "-",
		    action->report.a, action->report.b,
		    member_reason_name(action->report.reason));
}

void cmcld_report(struct cmcld *cmcld, const struct member_action *action)
{
	struct line line;

	if (!view_change_line(cmcld, action, &line) && !tie_line(cmcld, action, &line) &&
	    !outage_line(cmcld, action, &line) && !formation_line(cmcld, action, &line))
		other_line(cmcld, action, &line);
	if (action->report.reason == MEMBER_REASON_LEAVE_ASKED)
		cmcld_nodes_leaver(cmcld, action->report.node);
	if (!is_repeated_disk_failure(cmcld, action))
		log_report(cmcld, action, &line);
	told_by_name(cmcld, action);
	cmcld_tie_note(cmcld, action);
	cmcld_admin_report(cmcld, action->report.reason, line.text);
}

void cmcld_report_outcome(const struct cmcld *cmcld, const struct pkg_event *event)
{
	const char *name = event->done.package < cmcld->conf->package_count ?
			   cmcld->conf->package[event->done.package].name : "-";

	if (event->type == PKG_START_DONE)
		cmcld_event("package-started", "package=%s run=%u outcome=%d clean=%d",
			    name, event->done.run, event->done.outcome, event->done.clean);
	else if (event->type == PKG_HALT_DONE)
		cmcld_event("package-halted", "package=%s run=%u outcome=%d", name,
			    event->done.run, event->done.outcome);
	else if (event->type == PKG_SERVICE_EXIT)
		cmcld_event("service-exit", "package=%s run=%u service=%u", name,
			    event->exited.run, event->exited.service);
}
