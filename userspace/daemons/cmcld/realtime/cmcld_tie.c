// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_tie.h"

#include <conf/conf_lun.h>
#include <log/event.h>
#include <member/lun.h>
#include <member/member.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"

static void status_log(const struct cmcld *cmcld, const struct net_qs_status *status)
{
	const struct conf *conf = cmcld->conf;
	conf_text_t lun = conf_node_by_id(conf, cmcld->self)->lock_lun;
	u64 limit_ns = lun_probe_limit_ns(conf->cluster.interval_ns,
					  conf->cluster.member_timeout_ns);

	if (status->state != cmcld->qs.state && conf_arbiter_name(conf))
		cmcld_log(status->state == NET_QS_UP ? LOG_NOTICE : LOG_WARNING, "%s %s is %s%s%s",
			  lun ? "Lock LUN" : "Quorum server",
			  conf_text(conf, lun ?: conf->cluster.qs.host),
			  net_qs_state_name(status->state), *status->why ? ": " : "", status->why);
	if (status->latency_ns > limit_ns && cmcld->qs.latency_ns <= limit_ns)
		cmcld_log(LOG_WARNING, "Lock LUN %s is too slow for MEMBER_TIMEOUT: a read and a "
			  "write take %llu ms, and may take %llu", conf_text(conf, lun),
			  (unsigned long long)(status->latency_ns / BASE_NS_PER_MS),
			  (unsigned long long)(limit_ns / BASE_NS_PER_MS));
}

/* A lock LUN that is reset stays up, and the membership must ask for its new identity. */
void cmcld_tie_status(struct cmcld *cmcld, const struct net_qs_status *status)
{
	bool same = status->arbiter == cmcld->qs.arbiter, up = status->state == NET_QS_UP;

	status_log(cmcld, status);
	cmcld->qs = *status;
	cmcld_publish_mark(cmcld);
	if (same)
		return;
	cmcld_member_arbiter(cmcld, up);
	pkg_arbiter_set(cmcld_pkg_library(cmcld), up);
	cmcld_pkg_event(cmcld, &(struct pkg_event){ .type = PKG_TIMER });
}

void cmcld_tie_note(struct cmcld *cmcld, const struct member_action *action)
{
	const char *arbiter = conf_arbiter_name(cmcld->conf), *outcome, *why = "";
	enum member_reason reason = action->report.reason;
	char text[EVENT_TIE_NOTE_MAX];

	if (reason == MEMBER_REASON_ARBITER_ASKED ||
	    (reason == MEMBER_REASON_NO_QUORUM && 2 * action->report.a == action->report.b)) {
		outcome = "has not answered";
		why = cmcld->qs.why;
	} else if (reason == MEMBER_REASON_ARBITER_REFUSED) {
		outcome = "voted for the other half";
	} else if (reason == MEMBER_REASON_CHOSEN && action->report.a == cmcld->quorum_asked) {
		outcome = "voted for this half";
	} else {
		return;
	}
	if (!arbiter || !cmcld_member_view(cmcld))
		return;
	base_str_print(text, sizeof(text), "the %s %s%s%s", arbiter,
		       *why ? "could not be used" : outcome, *why ? ": " : "", why);
	cmcld_tell(cmcld, CMCLD_TELL_TIE, 0, text, strlen(text) + 1);
}

void cmcld_tie_weigh(struct cmcld *cmcld, struct member *member)
{
	const struct conf *conf = cmcld->conf;
	u16 weight[CORE_NODE_ID_MAX + 1] = { 0 };
	struct pkg_status status;

	if (!conf->cluster.smart_quorum)
		return;
	for (u16 i = 0; i < conf->package_count; i++)
		if (conf->package[i].type == CONF_FAILOVER &&
		    !pkg_status_get(cmcld_pkg_library(cmcld), i, &status) &&
		    (status.state == PKG_STARTING || status.state == PKG_RUNNING))
			weight[status.node]++;
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		member_weigh(member, conf->cluster.node[i].id, weight[conf->cluster.node[i].id]);
}
