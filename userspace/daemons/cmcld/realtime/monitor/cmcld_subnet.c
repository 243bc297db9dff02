// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_subnet.h"

#include <stdlib.h>
#include <sys/epoll.h>

#include <base/base_pause.h>
#include <bytes/bytes_sum.h>
#include <conf/conf_replica.h>
#include <conf/conf_subnet.h>
#include <lan/lan_cluster.h>
#include <pkg/pkg_yield.h>

#include "cmcld_lan.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_runs.h"
#include "cmcld_subnet_log.h"
#include "cmcld_tie.h"

/* Reports of many nodes are judged together. */
#define GATHER_NS	(10 * BASE_NS_PER_MS)
/* So much longer than a trial plan took, the next one waits. */
#define TRIAL_PAUSE	4
/* The most that it waits for the record of the package that was reported before. */
#define RECORD_NS	BASE_NS_PER_S

enum lack { LACKS_NOTHING, LACKS_ROUTE, LACKS_SUBNET };

/**
 * struct homeless - a package that no node with a default route takes
 * @name: a hash, because a new configuration may renumber the packages
 * @accepted: it may run here without that route
 */
struct homeless {
	u64 since_ns;
	u32 name;
	bool accepted;
};

/**
 * struct trials - the running packages take turns to ask the placement
 * @next: those below this index have had their turn in this round
 * @due_ns: the earliest time of the next trial
 * @reported: the package that the last trial has let go, which is awaited until @awaited_ns
 * @left: a package still waits for its turn
 */
struct trials {
	u16 next, reported;
	u64 due_ns, awaited_ns;
	bool left;
};

/**
 * struct cmcld_subnets
 * @sent: the plan that the LAN thread has
 * @request: of cmmodnet, about interface @asked; 0: none
 * @unmet: what the package manager was told of each package, @unmet_count in all
 */
struct cmcld_subnets {
	struct cmcld_lan *thread;
	int timer, tie_timer;
	enum cmcld_reach reach;
	bool due;
	u64 request;
	u8 asked;
	u16 unmet_count;
	enum lack unmet[CONF_PACKAGES_MAX];
	struct homeless homeless[CONF_PACKAGES_MAX];
	struct trials trials;
	bool renumbered;
	struct lan_plan plan, sent;
	struct lan_cluster lan;
};

/* ---- packages ---- */

/* The better node may lack a resource or the capacity. This one can still serve its own subnet. */
static bool is_last_resort(struct cmcld *cmcld, u16 index, const struct pkg_status *status,
			   u64 now_ns)
{
	struct homeless *own = &cmcld->subnets->homeless[index];
	const char *name = cmcld->conf->package[index].name;
	u32 hash = bytes_fnv32(BYTES_FNV32_BASIS, name, strlen(name));

	if (own->name != hash || (status->node && status->node != cmcld->self))
		*own = (struct homeless){ .since_ns = now_ns, .name = hash };
	if (status->status != PKG_STATUS_START_WAIT || status->unmet)
		own->since_ns = now_ns;
	if (!own->accepted &&
	    now_ns - own->since_ns > LAN_SETTLE_ROUTE * cmcld->subnets->lan.interval_ns) {
		cmcld_log(LOG_WARNING, "Package %s may run here without a default route, because "
			  "no other node has taken it", name);
		own->accepted = true;
	}
	return own->accepted;
}

/* Without a primary no replica gets its score back, so only one that may be promoted counts. */
static bool is_candidate(struct cmcld *cmcld, u16 index, const struct pkg_status *status, u16 id)
{
	struct pkg *pkg = cmcld_pkg_library(cmcld);

	if (status->disabled[(id - 1) / 8] >> (id - 1) % 8 & 1 || pkg_in_standby(pkg, id))
		return false;
	return !conf_replicas_of(cmcld->conf, &cmcld->conf->package[index]) ||
	       pkg_yield_may_promote(pkg, index, id);
}

/* @node: it has the @subnets, or the default route for them */
struct better {
	enum lack lack;
	u32 subnets;
	u16 node;
};

/* The worst that this node lacks, and another node of the package has. */
static struct better better_find(struct cmcld *cmcld, u16 index, const struct pkg_status *status,
				 u32 monitored, bool running, u64 now_ns)
{
	const struct conf_package *package = &cmcld->conf->package[index];
	const struct lan_cluster *lan = &cmcld->subnets->lan;
	struct better best = { };

	for (u16 i = 0; i < package->node_count && best.lack != LACKS_SUBNET; i++) {
		u16 id = package->node[i].id;
		u32 gain = lan_cluster_better(lan, now_ns, id, monitored, running);
		enum lack lack = gain & ~lan_cluster_state(lan, cmcld->self)->up ? LACKS_SUBNET :
				 gain ? LACKS_ROUTE : LACKS_NOTHING;

		if (lack > best.lack && is_candidate(cmcld, index, status, id))
			best = (struct better){ lack, gain, id };
	}
	return best;
}

/* Until its record shows the failure, a plan reserves no room for that package on another node. */
static bool awaits_record(struct cmcld *cmcld, const struct trials *trials, u64 now_ns)
{
	struct pkg_status status;

	if (now_ns >= trials->awaited_ns || trials->reported >= cmcld->conf->package_count)
		return false;
	cmcld_pkg_status(cmcld, trials->reported, &status);
	return status.state == PKG_RUNNING && status.node == cmcld->self;
}

/*
 * Would another node take this package? False also until its turn has come: a plan for many
 * packages takes milliseconds, and this thread renews the lease, so a pass makes only one.
 */
static bool leaving_helps(struct cmcld *cmcld, u16 index, enum lack lack, u64 now_ns)
{
	struct trials *trials = &cmcld->subnets->trials;
	u64 begin_ns, end_ns;
	bool helps;

	if (index < trials->next || trials->left)
		return false;
	trials->left = now_ns < trials->due_ns || awaits_record(cmcld, trials, now_ns);
	if (trials->left)
		return false;
	begin_ns = base_clock_ns();
	helps = pkg_yield_helps(cmcld_pkg_library(cmcld), index,
				lack == LACKS_ROUTE ? PKG_YIELD_WORKS : PKG_YIELD_LACKS);
	end_ns = base_clock_ns();
	*trials = (struct trials){
		.next = index + 1, .due_ns = end_ns + TRIAL_PAUSE * (end_ns - begin_ns),
		.reported = index,
		.awaited_ns = helps && lack == LACKS_SUBNET ? end_ns + RECORD_NS : 0,
	};
	return helps;
}

/*
 * A running package may still have other clients, and needs no start when the network returns. So
 * it leaves only if the placement has another node for it.
 */
static enum lack lacks(struct cmcld *cmcld, u16 index, u64 now_ns)
{
	const struct conf_package *package = &cmcld->conf->package[index];
	struct conf_outline run = cmcld_runs_outline(cmcld, index);
	u32 monitored = run.size ? conf_outline_monitored(run, cmcld->conf) :
			conf_monitored_subnets(package);
	bool failover = package->type == CONF_FAILOVER, running;
	struct pkg_status status;
	struct better better;

	if (!(monitored & lan_cluster_lacking(&cmcld->subnets->lan)))
		return LACKS_NOTHING;
	cmcld_pkg_status(cmcld, index, &status);
	running = status.node == cmcld->self && !cmcld->subnets->unmet[index];
	better = better_find(cmcld, index, &status, monitored, running, now_ns);
	if (better.lack == LACKS_ROUTE &&
	    (!failover || is_last_resort(cmcld, index, &status, now_ns)))
		return LACKS_NOTHING;
	if (!better.lack || !running)
		return better.lack;
	if (failover && !leaving_helps(cmcld, index, better.lack, now_ns))
		return LACKS_NOTHING;
	cmcld_subnet_log_package(cmcld, package->name, better.subnets, better.node);
	return better.lack;
}

static void lack_tell(struct cmcld *cmcld, u16 index, enum lack lack)
{
	pkg_need_set(cmcld_pkg_library(cmcld), index, PKG_NEED_ROUTE, lack != LACKS_ROUTE);
	cmcld_pkg_event(cmcld, &(struct pkg_event){ .type = PKG_NEED_CHANGE, .need = {
		.package = index, .need = PKG_NEED_SUBNET, .met = lack != LACKS_SUBNET } });
}

static void soon(struct cmcld *cmcld);

static void packages_judge(struct cmcld *cmcld, u64 now_ns)
{
	struct cmcld_subnets *subnets = cmcld->subnets;
	/* The package manager has kept by name what it was told. */
	bool all = subnets->renumbered && subnets->unmet_count;

	subnets->renumbered = false;
	if (!subnets->unmet_count && !lan_cluster_lacking(&subnets->lan)) {
		subnets->trials.next = 0;
		return;
	}
	if (all)
		memset(subnets->unmet, 0, sizeof(subnets->unmet));
	subnets->unmet_count = 0;
	subnets->trials.left = false;
	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		enum lack unmet = lacks(cmcld, i, now_ns);

		subnets->unmet_count += unmet != LACKS_NOTHING;
		if (!all && unmet == subnets->unmet[i])
			continue;
		subnets->unmet[i] = unmet;
		lack_tell(cmcld, i, unmet);
	}
	if (subnets->trials.left)
		soon(cmcld);
	else
		subnets->trials.next = 0;
}

/* ---- the other nodes, and the LAN thread ---- */

static void reports_send(struct cmcld *cmcld)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	struct lan_cluster *lan = &cmcld->subnets->lan;
	u8 bytes[LAN_REPORT_BYTES];
	struct lan_report report;

	for (u16 i = 0; i < cmcld->conf->cluster.node_count; i++) {
		u16 id = cmcld->conf->cluster.node[i].id;

		if (view && view->epoch)
			lan_cluster_member(lan, id, core_view_find(view, id) >= 0);
		if (!lan_cluster_report(lan, id, &report))
			continue;
		lan_report_encode(&report, bytes);
		cmcld_session_send(cmcld->session, id, NET_SESSION_LAN, bytes, sizeof(bytes));
	}
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_subnets *subnets = cmcld->subnets;

	subnets->due = false;
	reports_send(cmcld);
	lan_cluster_plan(&subnets->lan, cmcld->conf, &subnets->plan);
	if (memcmp(&subnets->plan, &subnets->sent, sizeof(subnets->plan)) &&
	    cmcld_lan_plan(subnets->thread, &subnets->plan))
		memcpy(&subnets->sent, &subnets->plan, sizeof(subnets->plan));
	/* The gate stops polls, and afterwards the ports return one by one. */
	if (!base_pause_recovers())
		packages_judge(cmcld, now_ns);
}

static void soon(struct cmcld *cmcld)
{
	struct cmcld_subnets *subnets = cmcld->subnets;

	if (!subnets->due)
		cmcld_loop_timer_set(cmcld->loop, subnets->timer, base_clock_ns() + GATHER_NS);
	subnets->due = true;
}

void cmcld_subnet_view(struct cmcld *cmcld)
{
	if (!cmcld->subnets)
		return;
	soon(cmcld);
	cmcld_loop_timer_set(cmcld->loop, cmcld->subnets->tie_timer, base_clock_ns() + GATHER_NS);
}

void cmcld_subnet_greet(struct cmcld *cmcld, u16 peer)
{
	if (!cmcld->subnets || !conf_node_by_id(cmcld->conf, peer))
		return;
	lan_cluster_greet(&cmcld->subnets->lan, peer);
	/* Until there is a view every node that is heard counts: first starts depend on it. */
	lan_cluster_member(&cmcld->subnets->lan, peer, true);
	on_timer(cmcld, base_clock_ns());
}

void cmcld_subnet_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size)
{
	const struct lan_state *old;
	struct lan_report report;

	if (!cmcld->subnets || !conf_node_by_id(cmcld->conf, peer) ||
	    lan_report_decode(&report, data, size))
		return;
	old = lan_cluster_state(&cmcld->subnets->lan, peer);
	if (!old || memcmp(old, &report.state, sizeof(*old)))
		cmcld_publish_mark(cmcld);
	lan_cluster_take(&cmcld->subnets->lan, base_clock_ns(), peer, &report);
	soon(cmcld);
}

/* ---- cmmodnet ---- */

static void reply(struct cmcld *cmcld, u64 id, int code, const char *name, const char *text)
{
	struct cmcld_reply answer = { .id = id, .final = true, .code = code };

	base_str_print(answer.text, sizeof(answer.text), "%s: %s", name, text);
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, id, &answer, sizeof(answer));
}

static void request_end(struct cmcld *cmcld, const struct lan_state *state)
{
	struct cmcld_subnets *subnets = cmcld->subnets;
	const struct conf_interface *all = subnets->plan.node.interface;
	u8 i = subnets->asked, at = state->at[i];
	char text[120];

	base_str_print(text, sizeof(text), "%s%s%s", lan_status_name(state->status[i]),
		       at == i ? "" : "; its addresses are on ", at == i ? "" : all[at].name);
	if (subnets->plan.back != LAN_NONE)
		subnets->lan.had_route = state->routed;
	cmcld_publish_now(cmcld);
	reply(cmcld, subnets->request, 0, all[i].name, text);
	subnets->request = 0;
}

void cmcld_subnet_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	const struct conf_node *self = conf_node_by_id(cmcld->conf, cmcld->self);
	struct cmcld_subnets *subnets = cmcld->subnets;
	u8 i = 0;

	while (i < self->interface_count && strcmp(self->interface[i].name, request->interface))
		i++;
	if (i == self->interface_count) {
		reply(cmcld, request->id, ENOENT, request->interface,
		      "this node has no NETWORK_INTERFACE of this name");
		return;
	}
	if (!subnets || subnets->request) {
		reply(cmcld, request->id, EBUSY, request->interface,
		      "the network manager is busy; try again");
		return;
	}
	subnets->request = request->id;
	subnets->asked = i;
	subnets->plan.order++;
	subnets->plan.back = request->disable ? LAN_NONE : i;
	subnets->plan.disabled &= (u16)~(1U << i);
	subnets->plan.disabled |= (u16)(request->disable << i);
	soon(cmcld);
}

/* ---- the way to the clients, before a tie ---- */

static u32 client_subnets(const struct conf *conf)
{
	u32 subnets = 0;

	for (u16 i = 0; i < conf->package_count; i++) {
		subnets |= conf_monitored_subnets(&conf->package[i]);
		for (u8 k = 0; k < conf->package[i].address_count; k++)
			subnets |= 1U << conf->package[i].address[k].subnet_index;
	}
	return subnets;
}

static void reach_take(struct cmcld *cmcld, enum cmcld_reach reach)
{
	if (reach == cmcld->subnets->reach)
		return;
	cmcld->subnets->reach = reach;
	cmcld_member_weigh(cmcld);
	if (reach)
		cmcld_log(LOG_WARNING, "This node %s, so in a tie the other half goes first",
			  cmcld_subnet_stranded(cmcld));
}

static void on_tie_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_subnets *subnets = cmcld->subnets;
	u64 wait_ns, tie_ns = 0;

	if (cmcld_tie_near(cmcld, &wait_ns))
		tie_ns = cmcld->conf->cluster.member_timeout_ns;
	else
		reach_take(cmcld, CMCLD_REACH_ASSUMED);
	if (wait_ns)
		cmcld_loop_timer_set(cmcld->loop, subnets->tie_timer, now_ns + wait_ns);
	if (tie_ns == subnets->plan.tie_ns)
		return;
	subnets->plan.tie_ns = tie_ns;
	on_timer(cmcld, now_ns);
}

const char *cmcld_subnet_stranded(const struct cmcld *cmcld)
{
	static const char *const reasons[] = {
		[CMCLD_REACH_NO_LINK] = "has no link to its clients",
		[CMCLD_REACH_NO_ROUTE] = "lacks a default route",
		[CMCLD_REACH_NO_ANSWER] = "reaches no gateway or polling target",
	};

	return cmcld->subnets ? reasons[cmcld->subnets->reach] : NULL;
}

/* ---- this node's state ---- */

static void on_news(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;
	struct cmcld_subnets *subnets = cmcld->subnets;
	struct cmcld_lan_news news;

	while (cmcld_lan_news(subnets->thread, &news)) {
		const struct lan_state *old = lan_cluster_state(&subnets->lan, cmcld->self);

		if (news.state.layout != subnets->plan.layout)
			continue;
		if (!old || memcmp(old, &news.state, sizeof(*old))) {
			if (old && old->unrouted != news.state.unrouted)
				memset(subnets->homeless, 0, sizeof(subnets->homeless));
			cmcld_subnet_log(cmcld, old, &news.state);
			cmcld_publish_mark(cmcld);
		}
		lan_cluster_own(&subnets->lan, base_clock_ns(), &news.state, news.checked_ns);
		if (subnets->plan.tie_ns)
			reach_take(cmcld, news.reach);
		if (subnets->request && news.order == subnets->plan.order)
			request_end(cmcld, &news.state);
	}
	on_timer(cmcld, base_clock_ns());
}

void cmcld_subnet_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	for (u16 i = 0; cmcld->subnets && i < cmcld->conf->cluster.node_count; i++) {
		const struct lan_state *state = lan_cluster_state(&cmcld->subnets->lan,
								  cmcld->conf->cluster.node[i].id);

		if (state)
			snapshot->node[i].lan = *state;
	}
}

/* What cmmodnet has disabled stays so, under its new number. */
static u16 disabled_renumber(const struct lan_plan *old, const struct conf_node *self)
{
	u16 disabled = 0;

	for (u8 i = 0; i < old->node.interface_count; i++)
		for (u8 k = 0; k < self->interface_count && old->disabled >> i & 1; k++)
			if (!strcmp(old->node.interface[i].name, self->interface[k].name))
				disabled |= (u16)(1U << k);
	return disabled;
}

void cmcld_subnet_configure(struct cmcld *cmcld)
{
	struct cmcld_subnets *subnets = cmcld->subnets;

	if (!subnets)
		return;
	subnets->plan.disabled = disabled_renumber(&subnets->plan,
						   conf_node_by_id(cmcld->conf, cmcld->self));
	lan_cluster_configure(&subnets->lan, cmcld->conf, cmcld->self);
	lan_cluster_plan(&subnets->lan, cmcld->conf, &subnets->plan);
	subnets->plan.clients = client_subnets(cmcld->conf) &
				conf_node_subnets(&subnets->plan.node);
	subnets->renumbered = true;
	cmcld_subnet_view(cmcld);
}

int cmcld_subnet_create(struct cmcld *cmcld)
{
	struct cmcld_subnets *subnets = calloc(1, sizeof(*subnets));
	int err;

	if (!subnets)
		return -ENOMEM;
	cmcld->subnets = subnets;
	subnets->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	if (subnets->timer < 0)
		return subnets->timer;
	subnets->tie_timer = cmcld_loop_timer_add(cmcld->loop, on_tie_timer, cmcld);
	if (subnets->tie_timer < 0)
		return subnets->tie_timer;
	cmcld_subnet_configure(cmcld);
	err = cmcld_lan_start(&subnets->plan, &subnets->thread);
	if (err)
		return err;
	return cmcld_loop_watch(cmcld->loop, cmcld_lan_fd(subnets->thread), EPOLLIN, on_news,
				cmcld);
}

void cmcld_subnet_destroy(struct cmcld *cmcld)
{
	if (cmcld->subnets && cmcld->subnets->thread)
		cmcld_lan_stop(cmcld->subnets->thread);
	free(cmcld->subnets);
	cmcld->subnets = NULL;
}
