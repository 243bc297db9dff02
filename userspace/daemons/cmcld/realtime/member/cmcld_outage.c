// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_outage.h"

#include <stdlib.h>

#include <pkg/pkg_solo.h>
#include <pkg/pkg_withdraw.h>

#include "cmcld_admin.h"
#include "cmcld_hold.h"
#include "cmcld_kernel.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_nodes.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_resource_cmd.h"

#define LOOK_NS		(100 * BASE_NS_PER_MS)
#define UNTOLD_NS_MAX	(2 * BASE_NS_PER_S)

/**
 * struct cmcld_outage
 * @since_ns: 0: there is none
 * @lost: as it is shown; bit b of [a]: the node at index a has no session with the one at b
 * @halts: what the package library was told of @withdraws
 * @solo: the libraries were told that a tie is blocked
 * @leaves: a forced leave is under way; @departs: it withdraws, because a tie is blocked
 */
struct cmcld_outage {
	int timer;
	bool withdraws, halts, solo, leaves, departs;
	u64 since_ns;
	u64 lost[CONF_NODES_MAX];
};

/* A node that fails loses its sessions before it is found silent. */
static bool worth_telling(const struct cmcld *cmcld, u64 now_ns)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	u64 silent_ns = cluster->member_timeout_ns / CORE_DETECTION_DIVISOR +
			2 * cluster->interval_ns;

	return cmcld->outage->since_ns &&
	       now_ns - cmcld->outage->since_ns >= (silent_ns < UNTOLD_NS_MAX ? silent_ns :
										 UNTOLD_NS_MAX);
}

/* With a long MEMBER_TIMEOUT, a node without a session may be silent, but not yet reported. */
static bool heartbeat_is_overdue(struct cmcld *cmcld, u64 now_ns)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;

	for (u16 i = 0; i < cluster->node_count; i++) {
		u64 heard_ns;

		if (!member_session_lost(cmcld_member_library(cmcld), cmcld->self,
					 cluster->node[i].id))
			continue;
		heard_ns = cmcld_kernel_heard_ns(cmcld->kernel, cluster->node[i].id);
		if (heard_ns && now_ns > heard_ns + cluster->interval_ns + UNTOLD_NS_MAX / 2)
			return true;
	}
	return false;
}

static void loss_log(const struct conf_node *peer)
{
	cmcld_log(LOG_WARNING, "No session with node %s (TCP port %d), though its heartbeats "
		  "arrive. Look for a firewall between the nodes.", peer->name, NET_PORT_SESSION);
	cmcld_event("session-lost", "peer=%s", peer->name);
}

static void losses_update(struct cmcld *cmcld, u64 now_ns)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	const struct member *member = cmcld_member_library(cmcld);
	u16 count = worth_telling(cmcld, now_ns) ? cluster->node_count : 0;
	u64 lost[CONF_NODES_MAX] = { 0 };

	for (u16 a = 0; a < count; a++) {
		for (u16 b = 0; b < count; b++) {
			u16 peer = cluster->node[b].id;

			if (!member_session_lost(member, cluster->node[a].id, peer) ||
			    cmcld_nodes_has_left(cmcld, peer) ||
			    cmcld_nodes_is_too_old(cmcld, peer))
				continue;
			lost[a] |= 1ULL << b;
			lost[b] |= 1ULL << a;
			if (cluster->node[a].id == cmcld->self &&
			    !(cmcld->outage->lost[a] >> b & 1))
				loss_log(&cluster->node[b]);
		}
	}
	if (memcmp(lost, cmcld->outage->lost, sizeof(lost)))
		cmcld_publish_mark(cmcld);
	memcpy(cmcld->outage->lost, lost, sizeof(lost));
}

static void packages_tell(struct cmcld *cmcld)
{
	const struct pkg_event event = { .type = PKG_TIMER };
	struct cmcld_outage *outage = cmcld->outage;

	if (outage->halts == outage->withdraws)
		return;
	outage->halts = outage->withdraws;
	if (outage->halts)
		cmcld_admin_withdraw(cmcld);
	pkg_withdraw(cmcld_pkg_library(cmcld), outage->halts);
	cmcld_pkg_event(cmcld, &event);
	cmcld_publish_mark(cmcld);
}

static void solo_tell(struct cmcld *cmcld)
{
	bool blocked = member_power_blocked(cmcld_member_library(cmcld));

	if (cmcld->outage->solo == blocked)
		return;
	cmcld->outage->solo = blocked;
	cmcld_hold_solo_allow(cmcld, blocked);
	pkg_solo_allow(cmcld_pkg_library(cmcld), blocked);
	cmcld_pkg_event(cmcld, &(struct pkg_event){ .type = PKG_TIMER });
	cmcld_publish_mark(cmcld);
}

static bool holds_any(const struct cmcld *cmcld)
{
	for (u16 n = 0; n < HOLD_SLOTS; n++)
		if (hold_in_use(cmcld_hold_library(cmcld), n))
			return true;
	return false;
}

static enum member_load load_of(const struct cmcld *cmcld)
{
	const struct pkg *pkg = cmcld_pkg_library(cmcld);

	if (pkg_withdraw_busy(pkg))
		return MEMBER_LOAD_BUSY;
	if (!pkg_node_active(pkg) && !holds_any(cmcld))
		return MEMBER_LOAD_NONE;
	/* It would be reset, so another node should rather go. */
	return cmcld->outage->withdraws ? MEMBER_LOAD_STUCK : MEMBER_LOAD_BUSY;
}

/*
 * Halts the packages and leaves while a tie is blocked, which lets nothing be committed.
 * If the tie ends first, the request to leave goes on as usual.
 */
static void leave_follow(struct cmcld *cmcld, u64 now_ns)
{
	const struct member *member = cmcld_member_library(cmcld);
	struct cmcld_outage *outage = cmcld->outage;
	bool departs;

	if (!outage->leaves || cmcld_member_phase(cmcld) == MEMBER_PHASE_LEAVING)
		return;
	outage->leaves = cmcld_admin_leave_asked(cmcld);
	departs = outage->leaves &&
		  (outage->departs ? member_power_awaits(member) : member_power_blocked(member));
	if (departs && !outage->departs)
		cmcld_log(LOG_WARNING, "This node halts its packages and leaves without its silent "
			  "partner, which takes over only when it learns that this node is off");
	if (departs != outage->departs)
		outage->withdraws = outage->departs = departs;
	cmcld_loop_timer_set(cmcld->loop, outage->timer, now_ns + LOOK_NS);
	if (departs && outage->halts && load_of(cmcld) == MEMBER_LOAD_NONE &&
	    cmcld_resource_cmd_halted(cmcld))
		cmcld_member_leave(cmcld);
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;

	leave_follow(cmcld, now_ns);
	packages_tell(cmcld);
	solo_tell(cmcld);
	if (member_outage(cmcld_member_library(cmcld))) {
		cmcld_loop_timer_set(cmcld->loop, cmcld->outage->timer, now_ns + LOOK_NS);
		cmcld_member_event(cmcld, &(struct member_event){ .type = MEMBER_EVENT_LOAD,
								  .load = load_of(cmcld) });
		/* The outage may be that of a disk. */
		if (!member_sessions_lack(cmcld_member_library(cmcld)) ||
		    heartbeat_is_overdue(cmcld, now_ns))
			cmcld->outage->since_ns = now_ns;
	} else {
		cmcld->outage->since_ns = 0;
	}
	losses_update(cmcld, base_clock_ns());
}

void cmcld_outage_begin(struct cmcld *cmcld)
{
	cmcld->outage->since_ns = base_clock_ns();
	cmcld_loop_timer_set(cmcld->loop, cmcld->outage->timer, cmcld->outage->since_ns + LOOK_NS);
}

/* The package library may be at work just now: it is told from the loop. */
void cmcld_outage_withdraw(struct cmcld *cmcld, bool withdraw)
{
	cmcld->outage->withdraws = withdraw;
	cmcld_loop_timer_set(cmcld->loop, cmcld->outage->timer, base_clock_ns());
}

void cmcld_outage_tie_follow(struct cmcld *cmcld)
{
	if (cmcld->outage->solo != member_power_blocked(cmcld_member_library(cmcld)))
		cmcld_loop_timer_set(cmcld->loop, cmcld->outage->timer, base_clock_ns());
}

void cmcld_outage_leave(struct cmcld *cmcld)
{
	cmcld->outage->leaves = true;
	cmcld_loop_timer_set(cmcld->loop, cmcld->outage->timer, base_clock_ns());
}

bool cmcld_outage_departs(const struct cmcld *cmcld)
{
	return cmcld->outage->departs;
}

bool cmcld_outage_withdraws(const struct cmcld *cmcld)
{
	return cmcld->outage->withdraws;
}

static u64 lost_by(const struct cmcld *cmcld, u16 id)
{
	const struct conf_node *node = conf_node_by_id(cmcld->conf, id);

	return node ? cmcld->outage->lost[node - cmcld->conf->cluster.node] : 0;
}

bool cmcld_outage_waits(const struct cmcld *cmcld, struct cmcld_wait *wait)
{
	u64 lost = lost_by(cmcld, cmcld->self);

	if (!lost)
		return false;
	base_str_print(wait->what, sizeof(wait->what), "a session with node %s, whose heartbeats "
		       "arrive", cmcld->conf->cluster.node[__builtin_ctzll(lost)].name);
	base_str_print(wait->remedy, sizeof(wait->remedy), "open TCP port %d between the nodes",
		       NET_PORT_SESSION);
	return true;
}

/* Rule 10: nothing is committed while the coordinator lacks a session with a member. */
void cmcld_outage_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	u64 lost = snapshot->view.epoch ? lost_by(cmcld, snapshot->view.coordinator) : 0;

	snapshot->stalled |= cmcld->outage->withdraws;
	snapshot->solo = cmcld->outage->solo;
	for (u16 i = 0; i < cluster->node_count; i++) {
		snapshot->node[i].no_session = cmcld->outage->lost[i];
		if (lost >> i & 1 && core_view_find(&snapshot->view, cluster->node[i].id) >= 0)
			snapshot->stalled = true;
	}
}

int cmcld_outage_create(struct cmcld *cmcld)
{
	cmcld->outage = calloc(1, sizeof(*cmcld->outage));
	if (!cmcld->outage)
		return -ENOMEM;
	cmcld->outage->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return cmcld->outage->timer < 0 ? cmcld->outage->timer : 0;
}

void cmcld_outage_destroy(struct cmcld *cmcld)
{
	free(cmcld->outage);
	cmcld->outage = NULL;
}
