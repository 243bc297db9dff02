// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_arbiter.h"

#include <member/lun.h>

#include "cmcld_tie.h"

static const char *const refusal_names[] = {
	[MEMBER_REFUSAL_ERA] = "era",
	[MEMBER_REFUSAL_EPOCH] = "epoch",
	[MEMBER_REFUSAL_IDENTITY] = "identity",
};

static enum member_refusal refusal_of(const struct cmcld_snapshot *snapshot)
{
	return snapshot->qs.state == NET_QS_UP ? snapshot->refusal : MEMBER_REFUSAL_NONE;
}

static const char *state_name(const struct cmcld_snapshot *snapshot)
{
	switch (snapshot->qs.state) {
	case NET_QS_UP:
		return snapshot->refusal ? "refusing" : "running";
	case NET_QS_DENIED:
		return "access_denied";
	case NET_QS_DAMAGED:
		return "state_lost";
	case NET_QS_UNWRITABLE:
		return "cannot_write";
	case NET_QS_TOO_OLD:
		return "too_old";
	default:
		return "unknown";
	}
}

json_t *cmcld_json_quorum_server(const struct cmcld_snapshot *snapshot)
{
	const struct conf *conf = snapshot->conf;
	const struct net_qs_status *qs = &snapshot->qs;
	enum member_refusal refusal = refusal_of(snapshot);

	return utf8_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:b, s:s*, s:o*, s:s*}",
			 "name", conf_text(conf, conf->cluster.qs.host),
			 "status", qs->state == NET_QS_UP && !refusal ? "up" : "down",
			 "state", state_name(snapshot),
			 "address", qs->address, "version", qs->version,
			 "why", refusal ? cmcld_tie_refusal_why(refusal) : qs->why,
			 "arbiter", (int)(core_view_arbiter(&snapshot->view) != 0),
			 "address_down", *qs->address_down ? qs->address_down : NULL,
			 "space_low", *qs->space ? utf8_string(qs->space) : NULL,
			 "refusal", refusal_names[refusal]);
}

json_t *cmcld_json_lock_lun(const struct cmcld_snapshot *snapshot)
{
	const struct conf *conf = snapshot->conf;
	const struct net_qs_status *lun = &snapshot->qs;
	enum member_refusal refusal = refusal_of(snapshot);
	u64 named = core_view_arbiter(&snapshot->view);
	const char *why = snapshot->view.count ? cmcld_tie_lun_why(lun, named) : lun->why;

	if (refusal && !*why)
		why = cmcld_tie_refusal_why(refusal);
	return utf8_pack("{s:s, s:s, s:s, s:s, s:b, s:I, s:I, s:s*}",
			 "name", conf_text(conf, conf_node_by_id(conf, snapshot->self)->lock_lun),
			 "status", lun->state == NET_QS_UP && !*why ? "up" : "down",
			 "state", state_name(snapshot), "why", why,
			 "arbiter", cmcld_tie_lun_named(lun, named),
			 "latency_ns", (json_int_t)lun->latency_ns,
			 "latency_limit_ns", (json_int_t)lun_probe_limit_ns(
				 conf->cluster.interval_ns, conf->cluster.member_timeout_ns),
			 "refusal", refusal_names[refusal]);
}
