// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_isolation.h"

#include <inttypes.h>
#include <stdlib.h>

#include <base/base_pause.h>
#include <nl/nl.h>
#include <pkg/pkg_isolation.h>

#include "cmcld_hold.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_mode.h"
#include "cmcld_pet.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_purge.h"

/* The state is read and not taken from events, which may be lost. */
#define LOOK_NS		(500 * BASE_NS_PER_MS)

/* @stopping: a signal has asked cmcld to leave. */
struct cmcld_isolation {
	int timer;
	bool stopping;
	struct cmcld_isolated shown;
	struct nl_status status;
};

static void member_tell(struct cmcld *cmcld, u64 lease_ns)
{
	cmcld_member_event(cmcld, &(struct member_event){ .type = MEMBER_EVENT_ISOLATION,
							  .lease_ns = lease_ns });
}

/* The winner of an ordinary tie may close its gates for a moment, which is not worth telling. */
static void lease_ended(struct cmcld *cmcld)
{
	struct cmcld_isolated *shown = &cmcld->isolation->shown;
	const struct core_view *view = cmcld_member_view(cmcld);

	shown->now = true;
	shown->epoch = view ? view->epoch : 0;
	cmcld_log(LOG_ERR, "This node has no quorum, and waits up to %" PRIu64 " s for it. %s",
		  (u64)(shown->kernel.timeout_ns / BASE_NS_PER_S), cmcld_mode_idle(cmcld) ?
		  "It runs nothing." : "Its packages are frozen behind shut gates.");
	cmcld_event("isolated", "mode=%s timeout_ns=%" PRIu64, cmcld_isolated_mode(shown),
		    shown->kernel.timeout_ns);
	cmcld_publish_mark(cmcld);
}

/* The outage has begun one MEMBER_TIMEOUT before the end of the lease. */
static void outage_count(struct cmcld *cmcld, u64 now_ns)
{
	struct cmcld_isolated *shown = &cmcld->isolation->shown;

	shown->now = false;
	shown->ended_ns = now_ns;
	shown->last_ns = now_ns - shown->kernel.lease_ns + cmcld->conf->cluster.member_timeout_ns;
	shown->total_ns += shown->last_ns;
	shown->count++;
	cmcld_log(LOG_NOTICE, "The quorum is back after %.1f s, and this node goes on",
		  (double)shown->last_ns / BASE_NS_PER_S);
	cmcld_event("isolation-over", "outage_ns=%" PRIu64, shown->last_ns);
	/* Before the packages go on, because their agents read the status. */
	cmcld_publish_now(cmcld);
}

static void state_take(struct cmcld *cmcld, const struct core_isolation *kernel, u64 now_ns)
{
	struct cmcld_isolated *shown = &cmcld->isolation->shown;
	bool is_new = kernel->state && kernel->began_ns != shown->kernel.began_ns;

	if (shown->kernel.state && (!kernel->state || is_new)) {
		if (shown->now)
			outage_count(cmcld, now_ns);
		base_pause_set(false);
		member_tell(cmcld, 0);
	}
	if (kernel->mode != shown->kernel.mode || kernel->state != shown->kernel.state)
		cmcld_publish_mark(cmcld);
	shown->kernel = *kernel;
	if (kernel->state == CORE_ISOLATION_SHUT)
		base_pause_set(true);
	if (kernel->state && !shown->now && now_ns >= kernel->lease_ns)
		lease_ended(cmcld);
	if (is_new)
		member_tell(cmcld, kernel->lease_ns);
	if (kernel->state == CORE_ISOLATION_PURGING)
		cmcld_member_event(cmcld, &(struct member_event){ .type = MEMBER_EVENT_EXCLUDED });
}

/* Rule 26. No package can be halted behind shut gates, so a shutdown would hang. */
static void stop(struct cmcld *cmcld)
{
	cmcld->isolation->stopping = false;
	if (cmcld_mode_idle(cmcld)) {
		cmcld_mode_leave(cmcld);
		cmcld_member_leave(cmcld);
		return;
	}
	cmcld_log(LOG_EMERG, "Resetting this node now: cmcld was stopped while it is isolated");
	cmcld_event("toc-request", "why=stopped-while-isolated");
	cmcld_pet_toc(cmcld, "cmcld was stopped while the node was isolated");
}

/* The kernel takes no other mode behind shut gates. */
static void obstacle_reset(struct cmcld *cmcld)
{
	char text[GATES_WHY_MAX + 40];

	base_str_print(text, sizeof(text), "isolated, and cannot wait: %s",
		       cmcld_mode_obstacle(cmcld));
	cmcld_log(LOG_EMERG, "Resetting this node now: it is %s", text);
	cmcld_event("toc-request", "why=obstacle-while-isolated");
	cmcld_pet_toc(cmcld, text);
}

/* The packages' clock runs on an idle node, and while a majority waits for the others. */
static void no_quorum_tell(struct cmcld *cmcld)
{
	cmcld_session_no_quorum(cmcld->session);
	cmcld_hold_no_quorum(cmcld);
	pkg_no_quorum(cmcld_pkg_library(cmcld), base_pause_clock_ns());
}

/* The module does not examine the adapters behind closed gates. */
static void doubt_take(struct cmcld *cmcld, const struct nl_status *status)
{
	char *shown = cmcld->isolation->shown.doubtful_adapter;

	if (status->isolation.state || !strcmp(shown, status->doubtful_adapter))
		return;
	memcpy(shown, status->doubtful_adapter, CORE_GATE_NAME_SIZE);
	cmcld_publish_mark(cmcld);
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_isolation *own = cmcld->isolation;
	const struct core_isolation *kernel = &own->shown.kernel;
	u64 next_ns = now_ns + LOOK_NS;

	if (cmcld_member_left(cmcld) || cmcld_purge_begun(cmcld) ||
	    (!cmcld->conf->cluster.isolation_timeout_ns && !cmcld_mode_timeout_ns(cmcld) &&
	     !kernel->timeout_ns && !*cmcld_mode_obstacle(cmcld)))
		return;
	cmcld_loop_timer_set(cmcld->loop, own->timer, next_ns);
	if (cmcld_kernel_status(cmcld->kernel, &own->status))
		return;
	state_take(cmcld, &own->status.isolation, now_ns);
	if (cmcld_purge_begun(cmcld))
		return;
	doubt_take(cmcld, &own->status);
	if (kernel->state && !own->shown.now && kernel->lease_ns < next_ns)
		cmcld_loop_timer_set(cmcld->loop, own->timer, kernel->lease_ns);
	cmcld_mode_update(cmcld, &own->status);
	if (member_quorum_lost(cmcld_member_library(cmcld)))
		no_quorum_tell(cmcld);
	if (own->shown.now && cmcld_mode_unsafe(cmcld))
		obstacle_reset(cmcld);
	if (own->stopping && own->shown.now)
		stop(cmcld);
}

void cmcld_isolation_wake(struct cmcld *cmcld)
{
	if (cmcld->isolation)
		cmcld_loop_timer_set(cmcld->loop, cmcld->isolation->timer, base_clock_ns());
}

/* The main thread refuses what needs a commit (cmcld_stall.c). */
bool cmcld_isolation_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct cmcld_reply reply = { .id = request->id, .final = true, .code = EAGAIN };
	bool refused = request->op == CMCLD_OP_EXPECT && cmcld->isolation->shown.kernel.state;

	if (request->op == CMCLD_OP_LEAVE && request->patient)
		cmcld->isolation->stopping = true;
	if (request->op == CMCLD_OP_HOLD)
		refused = !cmcld_mode_engage(cmcld);
	if (!refused)
		return false;
	base_str_print(reply.text, sizeof(reply.text), "node %s has no quorum, or is leaving; see "
		       "tocsin status", cmcld_node_name(cmcld, cmcld->self));
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
	return true;
}

void cmcld_isolation_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	if (!cmcld->isolation)
		return;
	snapshot->isolated = cmcld->isolation->shown;
	cmcld_mode_snapshot(cmcld, &snapshot->isolated);
	snapshot->isolated.purging = cmcld_purge_begun(cmcld);
	snapshot->isolated.now |= snapshot->isolated.purging;
	snapshot->isolated.regroups = !snapshot->isolated.now &&
				      member_quorum_lost(cmcld_member_library(cmcld));
	snapshot->stalled |= snapshot->isolated.now;
}

int cmcld_isolation_create(struct cmcld *cmcld)
{
	cmcld->isolation = calloc(1, sizeof(*cmcld->isolation));
	if (!cmcld->isolation)
		return -ENOMEM;
	cmcld->isolation->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	if (cmcld->isolation->timer < 0)
		return cmcld->isolation->timer;
	/* The attach has succeeded, so the gates are open. */
	base_pause_set(false);
	cmcld_isolation_wake(cmcld);
	return 0;
}

void cmcld_isolation_destroy(struct cmcld *cmcld)
{
	free(cmcld->isolation);
	cmcld->isolation = NULL;
}
