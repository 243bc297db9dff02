// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_tie.h"

#include <conf/conf_fence.h>
#include <conf/conf_lun.h>
#include <log/event.h>
#include <member/lun.h>
#include <nl/nl.h>

#include "cmcld_admin.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_roll.h"
#include "cmcld_subnet.h"

/* With MEMBER_TIMEOUT, the time in which the members adopt a new arbiter or reach its epoch. */
#define ADOPTION_NS	(5 * BASE_NS_PER_S)

static void status_log(const struct cmcld *cmcld, const struct net_qs_status *status)
{
	const struct conf *conf = cmcld->conf;
	conf_text_t lun = conf_node_by_id(conf, cmcld->self)->lock_lun;
	u64 limit_ns = lun_probe_limit_ns(conf->cluster.interval_ns,
					  conf->cluster.member_timeout_ns);
	bool well = status->state == NET_QS_UP || (lun && status->state == NET_QS_CONNECTING);

	if (status->state != cmcld->qs.state && conf_arbiter_name(conf))
		cmcld_log(well ? LOG_NOTICE : LOG_WARNING, "%s %s is %s%s%s",
			  lun ? "Lock LUN" : "Quorum server",
			  conf_text(conf, lun ?: conf->cluster.qs.host),
			  net_qs_state_name(status->state), *status->why ? ": " : "", status->why);
	if (*status->address_down && !*cmcld->qs.address_down)
		cmcld_log(LOG_WARNING, "Quorum server %s cannot be used at %s",
			  conf_text(conf, conf->cluster.qs.host), status->address_down);
	if (status->latency_ns > limit_ns && cmcld->qs.latency_ns <= limit_ns)
		cmcld_log(LOG_WARNING, "Lock LUN %s is too slow for MEMBER_TIMEOUT: a read and a "
			  "write take %llu ms, and may take %llu", conf_text(conf, lun),
			  (unsigned long long)(status->latency_ns / BASE_NS_PER_MS),
			  (unsigned long long)(limit_ns / BASE_NS_PER_MS));
}

static void packages_tell(struct cmcld *cmcld)
{
	bool usable = cmcld->qs.state == NET_QS_UP && !cmcld->refusal;

	pkg_arbiter_set(cmcld_pkg_library(cmcld), usable || !conf_arbiter_name(cmcld->conf));
	cmcld_pkg_event(cmcld, &(struct pkg_event){ .type = PKG_TIMER });
}

/* A lock LUN that is reset stays up, and the membership must ask for its new identity. */
void cmcld_tie_status(struct cmcld *cmcld, const struct net_qs_status *status)
{
	bool same = status->arbiter == cmcld->qs.arbiter, up = status->state == NET_QS_UP;
	struct net_qs_status told = *status;

	if (status->missed)
		base_str_print(told.why, sizeof(told.why), "it is not shared: the writes of %s do "
			       "not arrive on it, so one of the two has a copy; give all nodes the "
			       "same LUN",
			       cmcld_node_name(cmcld, (u16)__builtin_ffs((int)status->missed)));
	/* A name may have addresses that were never meant to work; QS_ADDR asks for redundancy. */
	if (!cmcld->conf->cluster.qs.addr)
		told.address_down[0] = '\0';
	status_log(cmcld, &told);
	cmcld->qs = told;
	cmcld_publish_mark(cmcld);
	cmcld_roll_probed(cmcld);
	if (same)
		return;
	cmcld_member_arbiter(cmcld, up);
	packages_tell(cmcld);
}

const char *cmcld_tie_refusal_why(enum member_refusal refusal)
{
	if (refusal == MEMBER_REFUSAL_ERA)
		return "it knows of a cmruncl --powered-off that the members have missed";
	if (refusal == MEMBER_REFUSAL_EPOCH)
		return "it knows of a later membership than the members have";
	return "the membership does not rely on it";
}

void cmcld_tie_refusal_update(struct cmcld *cmcld)
{
	enum member_refusal refusal = member_arbiter_refusal(cmcld_member_library(cmcld));
	u64 now_ns = base_clock_ns();

	cmcld->refusal_ns = refusal ? cmcld->refusal_ns ?: now_ns : 0;
	if (refusal != MEMBER_REFUSAL_ERA &&
	    now_ns < cmcld->refusal_ns + ADOPTION_NS + cmcld->conf->cluster.member_timeout_ns)
		refusal = MEMBER_REFUSAL_NONE;
	if (refusal == cmcld->refusal)
		return;
	cmcld->refusal = refusal;
	if (refusal)
		cmcld_log(LOG_ERR, "The %s would refuse its vote: %s; tocsin status -v shows what "
			  "to do", conf_arbiter_name(cmcld->conf) ?: "arbiter",
			  cmcld_tie_refusal_why(refusal));
	packages_tell(cmcld);
}

bool cmcld_tie_lun_named(const struct net_qs_status *lun, u64 named)
{
	return named && (!lun->arbiter || lun->arbiter == named);
}

const char *cmcld_tie_lun_why(const struct net_qs_status *lun, u64 named)
{
	if (lun->state != NET_QS_UP)
		return lun->why;
	return cmcld_tie_lun_named(lun, named) ? "" :
	       "the membership does not rely on it; on each node cmdisklock check must succeed "
	       "and print the same identity";
}

void cmcld_tie_note(struct cmcld *cmcld, const struct member_action *action)
{
	const char *arbiter = conf_arbiter_name(cmcld->conf), *outcome, *why = "";
	const char *stranded = cmcld_subnet_stranded(cmcld);
	enum member_reason reason = action->report.reason;
	const struct core_view *view = cmcld_member_view(cmcld);
	char text[EVENT_TIE_NOTE_MAX];

	if (reason == MEMBER_REASON_EVICTED)
		cmcld->tie_lost = action->report.a == cmcld->quorum_asked;
	if (!arbiter || !view)
		return;
	if (reason == MEMBER_REASON_ARBITER_ASKED ||
	    (reason == MEMBER_REASON_NO_QUORUM && 2 * action->report.a == action->report.b)) {
		outcome = "has not answered";
		why = conf_has_lock_lun(cmcld->conf) ?
		      cmcld_tie_lun_why(&cmcld->qs, core_view_arbiter(view)) : cmcld->qs.why;
	} else if (reason == MEMBER_REASON_ARBITER_REFUSED) {
		outcome = "voted for the other half";
	} else if (reason == MEMBER_REASON_CHOSEN && action->report.a == cmcld->quorum_asked) {
		outcome = "voted for this half";
	} else {
		return;
	}
	if (*why)
		base_str_print(text, sizeof(text), "the %s could not be used: %s", arbiter, why);
	else
		base_str_print(text, sizeof(text), "the %s %s%s%s", arbiter, outcome,
			       stranded ? "; this node " : "", stranded ?: "");
	cmcld_tell(cmcld, CMCLD_TELL_TIE, 0, text, strlen(text) + 1);
}

void cmcld_tie_toc_reason(const struct cmcld *cmcld, enum member_reason reason, char *text,
			  size_t size)
{
	bool lost = cmcld->tie_lost && conf_has_lock_lun(cmcld->conf);

	base_str_print(text, size, "%s%s", member_reason_name(reason),
		       lost ? ": the lock LUN voted for the other half" : "");
}

/* A sound lease is up to two intervals old. The polls end before half of the timeout has passed. */
bool cmcld_tie_near(struct cmcld *cmcld, u64 *wait_ns)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	const struct core_view *view = cmcld_member_view(cmcld);
	u64 age_ns = cluster->member_timeout_ns * 3 / 10, calm_ns;
	struct nl_status status;

	*wait_ns = 0;
	if (!view || !view->arbiter || view->count % 2 || cmcld_member_left(cmcld))
		return false;
	*wait_ns = cluster->interval_ns;
	if (core_view_by_power(view))
		return member_power_awaits(cmcld_member_library(cmcld));
	if (cmcld_kernel_status(cmcld->kernel, &status) || status.quorum_ns == CORE_NEVER)
		return false;
	if (age_ns < 5 * cluster->interval_ns / 2)
		age_ns = 5 * cluster->interval_ns / 2;
	calm_ns = status.now_ns + cluster->member_timeout_ns - age_ns;
	if (status.quorum_ns <= calm_ns)
		return true;
	*wait_ns = status.quorum_ns - calm_ns < age_ns ? status.quorum_ns - calm_ns : age_ns;
	return false;
}

/* If such a node switched its partner off, no member would run the packages. */
static bool takes_no_package(const struct cmcld *cmcld)
{
	const struct core_view *view = cmcld_member_view(cmcld);

	return view && core_view_by_power(view) &&
	       (cmcld_admin_leave_asked(cmcld) ||
		pkg_in_standby(cmcld_pkg_library(cmcld), cmcld->self));
}

void cmcld_tie_weigh(struct cmcld *cmcld, struct member *member)
{
	const struct conf *conf = cmcld->conf;
	u16 weight[CORE_NODE_ID_MAX + 1] = { 0 };
	struct pkg_status status;

	member_stranded(member, cmcld_subnet_stranded(cmcld) || takes_no_package(cmcld));
	if (!conf->cluster.smart_quorum &&
	    (conf_arbiter_name(conf) || !conf_has_fence_device(conf)))
		return;
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];

		if (package->type != CONF_FAILOVER ||
		    pkg_status_get(cmcld_pkg_library(cmcld), i, &status) ||
		    (status.state != PKG_STARTING && status.state != PKG_RUNNING))
			continue;
		weight[status.node]++;
	}
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		member_weigh(member, conf->cluster.node[i].id, weight[conf->cluster.node[i].id]);
}
