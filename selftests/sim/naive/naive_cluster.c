// SPDX-License-Identifier: GPL-2.0-or-later
#include "naive_cluster.h"

#include <stdlib.h>
#include <pkg/pkg_ready.h>

#include <pkg/base/pkg_private.h>

#include "../../unit/conf_by_hand.h"

#define QUEUE		64
#define SCRIPTS_MAX	1000	/* after one event; more would be no end */

/* What really runs. */
struct run {
	enum { NOTHING, COMING, UP, GOING, STUCK } is;
	int node;
	int starts;
	u32 number;
	enum pkg_outcome start_outcome;
	enum pkg_outcome halt_outcome;
	bool repeats;		/* its failed halt; what it needs may have moved away since */
};

static const struct setup *setup;
static struct conf *conf;
static struct pkg *pkg[NODES + 1];
static bool alive[NODES + 1];
static struct core_view view;
static struct run run[PACKAGES];
static struct pkg_action record[PACKAGES], queue[QUEUE];
static int sender[QUEUE], resets;
static unsigned int head, tail;
static u64 now_ns = 1, serial;

static void started(int p, int node, u32 number)
{
	int weight = setup->weight[p];

	if (run[p].is != NOTHING)
		mismatch("a package runs twice");
	each_package(q, setup) {
		enum tie tie = setup->tie[p][q];

		if (!naive_tie_holds(tie, node,
				     tie >= DOWN_SAME || run[q].is == UP ? run[q].node : 0))
			mismatch("a package starts against a dependency");
		weight += run[q].node == node ? setup->weight[q] : 0;
	}
	if (setup->capacity[node] && weight > setup->capacity[node])
		mismatch("a package starts beyond the capacity");
	run[p].is = COMING;
	run[p].node = node;
	run[p].number = number;
	run[p].starts++;
}

static void halted(int p, int node, u32 number)
{
	each_package(q, setup)
		if (setup->tie[q][p] && setup->tie[q][p] < DOWN_SAME && run[q].node &&
		    run[q].is != STUCK && !run[q].repeats && run[p].is == UP)
			mismatch("a package halts before its successor");
	run[p].repeats = run[p].is == STUCK;
	run[p].is = GOING;
	run[p].node = node;
	run[p].number = number;
}

static void feed(int node, const struct pkg_event *event)
{
	struct pkg_action action;

	if (!alive[node])
		return;
	pkg_step(pkg[node], now_ns, event);
	while (pkg_next(pkg[node], now_ns, &action)) {
		if (action.type == PKG_START) {
			started(action.package, node, action.run);
		} else if (action.type == PKG_HALT) {
			halted(action.package, node, action.run);
		} else if (action.type == PKG_TOC) {
			resets = node;
		} else if (action.type == PKG_SEND || action.type == PKG_PROPOSE) {
			core_assert(tail - head < QUEUE);
			sender[tail % QUEUE] = node;
			queue[tail++ % QUEUE] = action;
		}
	}
}

static void commit(int node, const struct pkg_action *a)
{
	feed(node, &(struct pkg_event){ PKG_COMMITTED,
					.committed = { a->key, a->data, a->length } });
}

static void deliver(void)
{
	for (; head != tail; head++) {
		const struct pkg_action *a = &queue[head % QUEUE];

		if (a->type == PKG_SEND) {
			feed(a->node, &(struct pkg_event){ PKG_MESSAGE, .message = {
				(u16)sender[head % QUEUE], a->data, a->length } });
			continue;
		}
		record[a->key - PKG_KEY_FIRST] = *a;
		each_node(n)
			commit(n, a);
	}
}

static bool end_script(bool failing)
{
	int first = dice(PACKAGES);

	for (int i = 0; i < PACKAGES; i++) {
		struct run *r = &run[(first + i) % PACKAGES];
		enum pkg_outcome *outcome = r->is == COMING ? &r->start_outcome : &r->halt_outcome;
		struct pkg_event event = { r->is == COMING ? PKG_START_DONE : PKG_HALT_DONE,
					   .done = { (u16)(r - run), r->number, *outcome, true } };
		int node = r->node;

		if ((r->is != COMING && r->is != GOING) || failing != (*outcome != PKG_OK))
			continue;
		if (r->is == COMING)
			r->is = failing ? NOTHING : UP;
		else
			r->is = failing ? STUCK : NOTHING;
		r->node = r->is == NOTHING ? 0 : node;
		r->repeats = false;
		*outcome = PKG_OK;
		feed(node, &event);
		return true;
	}
	return false;
}

static void pause_for(u64 span_ns)
{
	now_ns += span_ns;
	feed(view.coordinator, &(struct pkg_event){ .type = PKG_TIMER });
	deliver();
}

static void settle(void)
{
	int scripts = 0;

	for (;;) {
		deliver();
		if (resets)
			return cluster_lose(resets);
		if (scripts++ > SCRIPTS_MAX)
			mismatch("packages move for ever");
		if (end_script(false) || end_script(true))
			continue;
		/* The coordinator notes which packages have run. A request would wait for that. */
		pause_for(PKG_STATUS_WAIT_NS);
		if (pkg[view.coordinator]->plan.until_ns == UINT64_MAX)
			return;
		pause_for(PKG_CALM_NS);
		if (!end_script(false) && pkg[view.coordinator]->plan.until_ns == UINT64_MAX &&
		    !end_script(true))
			return;
	}
}

/* Any member coordinates. It hears of the view last, when the others have reported. */
static void install(void)
{
	const struct pkg_event event = { PKG_VIEW, .no_waits = true, .view = &view };

	view.epoch++;
	view.count = 0;
	each_node(n)
		if (alive[n])
			view.member[view.count++] = (struct core_member){
				.id = (u16)n, .incarnation = pkg[n]->incarnation };
	view.arbiter = setup->quorum_server && view.count % 2 == 0 ? CORE_ARBITER_POWER + 1 : 0;
	view.coordinator = view.member[dice(view.count)].id;
	view.hash = core_view_hash(&view);
	each_node(n)
		if (n != view.coordinator)
			feed(n, &event);
	deliver();
	feed(view.coordinator, &event);
}

void cluster_lose(int node)
{
	alive[node] = false;
	resets = 0;
	each_package(p, setup)
		if (run[p].node == node)
			run[p] = (struct run){ .starts = run[p].starts };
	install();
	feed(view.coordinator,
	     &(struct pkg_event){ PKG_SAFE, .safe = { (u16)node, pkg[node]->incarnation, 0 } });
	settle();
}

static void boot(int node)
{
	if (!pkg[node])
		pkg[node] = malloc(pkg_size());
	core_assert(pkg[node]);
	pkg_init(pkg[node], (u16)node, ++serial, CORE_NS_PER_S);
	pkg_configure(pkg[node], conf);
	alive[node] = true;
	feed(node, &(struct pkg_event){ .type = PKG_ASSIST_READY });
}

void cluster_verdicts(int node)
{
	each_package(p, setup)
		pkg_ready_set(pkg[node], (u16)p, !setup->unready[p][node]);
	feed(node, &(struct pkg_event){ .type = PKG_TIMER });
	settle();
}

void cluster_join(int node)
{
	boot(node);
	each_package(p, setup)
		commit(node, &record[p]);
	install();
	settle();
}

static void configure_package(int p, struct conf_package *package)
{
	static const u8 location[TIES] = {
		[UP_ANY] = CONF_ANY_NODE, [UP_DIFFERENT] = CONF_DIFFERENT_NODE,
		[DOWN_ALL] = CONF_ALL_NODES,
	};
	struct conf_package_placement *own = &package->placement;

	package->name[0] = (char)('a' + p);
	package->auto_run = true;
	package->priority = (u16)setup->priority[p];
	package->failover_policy = (enum conf_failover_policy)setup->policy[p];
	package->failback_policy = setup->failback[p];
	package->node_fail_fast = setup->node_fail_fast[p];
	package->service_count = 1;
	package->service[0].fail_fast = setup->service_fail_fast[p];
	package->node_count = 0;
	for (const int *node = setup->list[p]; *node; node++)
		package->node[package->node_count++].id = (u16)*node;
	own->weight[0] = (u32)setup->weight[p];
	own->dependency_count = 0;
	each_package(q, setup)
		if (setup->tie[p][q])
			own->dependency[own->dependency_count++] = (struct conf_dependency){
				.package = (u16)q, .down = setup->tie[p][q] >= DOWN_SAME,
				.location = location[setup->tie[p][q]] };
	own->preference_count = 0;
	each_package(q, setup)
		if (setup->wish[p][q])
			own->preference[own->preference_count++] = (struct conf_preference){
				.package = (u16)q, .away = setup->wish[p][q] == AWAY };
}

/* Deleting all packages is much faster than booting all nodes. */
static void forget(void)
{
	conf->package_count = 0;
	each_node(n) {
		if (!alive[n])
			boot(n);
		pkg_configure(pkg[n], conf);
		for (u32 i = 0; i < PACKAGES; i++)
			commit(n, &(struct pkg_action){ .key = PKG_KEY_FIRST + i });
	}
	head = tail;
	memset(run, 0, sizeof(run));
	install();
}

void cluster_form(const struct setup *c)
{
	setup = c;
	if (!conf)
		conf = calloc(1, sizeof(*conf));
	core_assert(conf);
	forget();
	conf->cluster.node_count = NODES;
	conf->cluster.placement.capacities.count = 1;
	each_node(n) {
		struct conf_node *node = &conf->cluster.node[n - 1];

		node->id = (u16)n;
		node->placement.site_number = (u8)c->site[n];
		node->placement.capacity[0] = c->capacity[n] ? (u32)c->capacity[n] : CONF_NO_AMOUNT;
	}
	each_package(p, c)
		configure_package(p, package_by_hand(conf, conf->package_count++));
	each_node(n)
		pkg_configure(pkg[n], conf);
	feed(view.coordinator, &(struct pkg_event){ .type = PKG_TIMER });
	settle();
}

void cluster_ask(enum pkg_op op, int p, int node)
{
	feed(view.member[dice(view.count)].id, &(struct pkg_event){ PKG_ADMIN, .admin = {
		.id = ++serial, .op = op, .package = { (char)('a' + p) }, .node = (u16)node } });
	settle();
}

static void need(int p, int node, enum pkg_need which, bool met)
{
	feed(node, &(struct pkg_event){ PKG_NEED_CHANGE, .need = { (u16)p, which, met } });
}

void cluster_fault(int p, int node, enum fault fault)
{
	if (fault == SERVICE)
		feed(node, &(struct pkg_event){ PKG_SERVICE_EXIT, .exited = {
			.package = (u16)p, .run = run[p].number } });
	else if (fault == SUBNET || fault == RESOURCE)
		need(p, node, fault == SUBNET ? PKG_NEED_SUBNET : PKG_NEED_RESOURCE, false);
	else if (fault == HALT_1 || fault == HALT_TIMEOUT)
		run[p].halt_outcome = fault == HALT_1 ? PKG_NO_RESTART : PKG_TIMEOUT;
	else
		run[p].start_outcome = fault == RUN_1 ? PKG_NO_RESTART :
				       fault == RUN_2 ? PKG_RESTART : PKG_TIMEOUT;
	settle();
}

void cluster_mend(int p, int node)
{
	need(p, node, PKG_NEED_SUBNET, true);
	need(p, node, PKG_NEED_RESOURCE, true);
	settle();
}

/* The naive rules know only the verdicts that are drawn, and no starts of earlier events. */
static void failed_starts_forget(void)
{
	each_node(n)
		for (u16 slot = 0; alive[n] && slot < pkg[n]->slot_count; slot++)
			pkg[n]->slot[slot].record.failed_on = 0;
}

void cluster_compare(const struct state *s)
{
	struct pkg_status status;

	if (memcmp(alive, s->up, sizeof(alive)))
		mismatch("other nodes are up");
	each_package(p, setup) {
		pkg_status_get(pkg[view.member[0].id], (u16)p, &status);
		if (run[p].node != s->runs.at[p] + s->stuck[p] || status.node != run[p].node)
			mismatch("a package is on another node");
		if (status.state != (s->stuck[p] ? PKG_HALT_FAILED :
				     s->runs.at[p] ? PKG_RUNNING : PKG_HALTED))
			mismatch("a package is in another state");
		if (run[p].starts != s->starts[p])
			mismatch("a package was started more or less often");
		if (status.auto_run != s->auto_run[p])
			mismatch("AUTO_RUN differs");
		each_node(n)
			if ((status.disabled[0] >> (n - 1) & 1) != s->disabled[p][n])
				mismatch("the switching of a node differs");
	}
	failed_starts_forget();
}

struct places cluster_plan(const enum policy *policy, struct places runs)
{
	struct pkg *own = pkg[view.coordinator];
	struct places plan = { { 0 } };

	each_package(p, setup) {
		struct pkg_record *r = &own->slot[own->settings[p].slot].record;

		own->settings[p].failover = (enum conf_failover_policy)policy[p];
		if (r->state == PKG_RUNNING && !runs.at[p]) {
			r->state = PKG_HALTED;
			r->owner = 0;
		}
	}
	own->stirred_ns = own->now_ns;
	pkg_plan_make(own);
	each_package(p, setup)
		if (own->plan.goal[p].at)
			plan.at[p] = view.member[pkg_set_first(own->plan.goal[p].at)].id;
	return plan;
}
