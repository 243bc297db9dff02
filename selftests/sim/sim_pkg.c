// SPDX-License-Identifier: GPL-2.0-or-later
#include "sim_pkg.h"

#include <stdio.h>
#include <stdlib.h>
#include <pkg/base/pkg_flags.h>
#include <pkg/base/pkg_private.h>
#include <pkg/pkg_ready.h>
#include <pkg/pkg_solo.h>

#include "../unit/conf_by_hand.h"
#include "sim_world.h"

#define ADMIN_LEAVE	1
#define ADMIN_MOVE	100
#define ADMIN_MEND	1000
#define RESET_LIMIT	2
#define PERCENT		10000U

/* One for each place of a node; given anew to each life of its cmcld. */
static struct pkg *memory[SIM_NODES_MAX];
static struct conf *conf;
/* The view that the library of a node acts on. */
static struct core_view acts_on[SIM_NODES_MAX];
/* The run that cmsrvassistd has prepared; 0: none. */
static u32 prepared[SIM_NODES_MAX][CONF_PACKAGES_MAX];
/* The number of the last start of each package. */
static u64 starts[SIM_NODES_MAX][CONF_PACKAGES_MAX];
static bool silent[SIM_NODES_MAX][CORE_NODE_ID_MAX + 1];

static struct pkg *pkg_of(u32 node)
{
	if (!memory[node])
		memory[node] = aligned_alloc(64, (pkg_size() + 63) / 64 * 64);
	core_assert(memory[node]);
	return memory[node];
}

/* Every package may run on every node, each with another one first; see breaks(). */
static void configure(const struct sim_world *world)
{
	const struct sim_params *params = &world->params;

	if (!conf)
		conf = calloc(1, sizeof(*conf));
	core_assert(conf);
	conf->package_count = (u16)params->packages;
	for (u32 p = 0; p < params->packages; p++) {
		struct conf_package *package = package_by_hand(conf, (u16)p);

		snprintf(package->name, sizeof(package->name), "p%u", p);
		package->auto_run = true;
		package->fail_fast_limit = RESET_LIMIT;
		package->fail_fast_period_ns = CONF_FAIL_FAST_PERIOD_NS;
		package->failure_timeout_ns = params->seed % 2 * params->timeout_ns;
		package->service_count = 1;
		package->service[0].fail_fast = true;
		package->node_count = (u16)params->nodes;
		for (u32 n = 0; n < params->nodes; n++)
			package->node[n].id = (u16)((p + n) % params->nodes + 1);
	}
	if (params->placement)
		sim_mix_configure(params, conf);
	if (params->recovery)
		sim_recovery_configure(world, conf);
	if (params->replicas)
		sim_replica_configure(params, conf);
	if (params->guests)
		sim_guest_configure(params, conf);
}

/* The run or halt script has come to its end. */
static void script_ends(struct sim_world *world, struct sim_event *event)
{
	struct pkg_event done = { .type = (enum pkg_event_type)event->arg[0] };

	/* A start that a halt has ended does not outlast the beginning of the next one. */
	if (done.type == PKG_START_DONE && event->arg[3] != starts[event->node][event->arg[1]])
		return;
	done.done.package = (u16)event->arg[1];
	done.done.run = (u32)event->arg[2];
	done.done.outcome = sim_move_outcome(world, event->node, pkg_of(event->node), &done);
	done.done.clean = true;
	if (world->params.recovery)
		sim_recovery_outcome(world, event->node, &done);
	if (world->params.guests)
		sim_guest_done(world, event->node, &done);
	world->mix.busy[event->node][done.done.package] = false;
	if (done.type == PKG_HALT_DONE && !done.done.package)
		world->node[event->node].user.app.service_ended = false;
	if (done.done.clean && (done.type == PKG_HALT_DONE || done.done.outcome != PKG_OK))
		check_halted(world, event->node, done.done.package);
	sim_pkg_give(world, event->node, &done);
}

/*
 * The nodes whose packages a start or halt concerns, a bit each. In a tie it cannot wait for the
 * partner. Behind the gates of a node that was taken over it has no effect at all.
 */
static u32 nodes_in_reach(const struct sim_world *world, u32 node, u16 package)
{
	struct pkg_status status;

	if (sim_gates_block(world, node) && !check_may_resume(world, node))
		return 0;
	pkg_status_on(pkg_of(node), package, (u16)(node + 1), &status);
	return core_view_by_power(&acts_on[node]) && status.state == PKG_RUNNING ? 1U << node : ~0U;
}

static void script(struct sim_world *world, u32 node, const struct pkg_action *action)
{
	struct sim_node *n = &world->node[node];
	struct sim_event event = {
		.fn = script_ends, .node = node, .boot = n->boot, .life = n->user.life,
		.arg = { action->type == PKG_START ? PKG_START_DONE : PKG_HALT_DONE,
			 action->package, action->run,
			 starts[node][action->package] += action->type == PKG_START },
	};

	world->mix.ordered += world->params.placement && action->type == PKG_START &&
			      !action->package && action->why == PKG_WHY_ADMIN;
	sim_mix_tally(world, node, action);
	if (world->params.placement)
		check_placement_script(world, node, action->package, action->type == PKG_START,
				       nodes_in_reach(world, node, action->package));
	if (world->params.recovery)
		check_recovery_script(world, node, pkg_of(node), action);
	if (world->params.replicas)
		sim_replica_act(world, node, action);
	if (world->params.guests)
		sim_guest_act(world, node, action);
	if (action->type == PKG_START)
		check_started_package(world, node, action->package);
	event.at_ns = world->now_ns + sim_rng_range(&world->rng_user, SIM_NS_PER_MS,
						    world->params.timeout_ns / 4);
	sim_queue_put(&world->queue, &event);
}

static void propose(struct sim_world *world, u32 node, const struct pkg_action *action)
{
	struct member_event event = { .type = MEMBER_EVENT_UPDATE };
	const char *flag = pkg_flags_proposal_fault(action);

	if (flag)
		check_fail(world, "a record's flags fit together", "package %u: %s breaks its row "
			   "of pkg_flags.c", action->package, flag);
	event.update.key = action->key;
	event.epoch = world->node[node].user.epoch;
	event.update.sequence = world->node[node].user.told;
	event.update.length = action->length;
	memcpy(event.update.value, action->data, action->length);
	sim_trace(world, node, "propose", "package %u", action->package);
	sim_user_event(world, node, &event, NULL);
}

static void send(struct sim_world *world, u32 node, const struct pkg_action *action)
{
	struct sim_envelope *envelope = calloc(1, sizeof(*envelope));

	core_assert(envelope);
	core_assert(action->node != node + 1);
	envelope->kind = SIM_ENVELOPE_PACKAGE;
	envelope->package.length = action->length;
	memcpy(envelope->package.data, action->data, action->length);
	sim_net_post(world, node, action->node - 1, envelope, sizeof(*envelope));
}

static void result(struct sim_world *world, u32 node, const struct pkg_action *action)
{
	struct sim_user *user = &world->node[node].user;
	struct member_event leave = { .type = MEMBER_EVENT_LEAVE };

	sim_trace(world, node, "answer", "%s", pkg_result_name(action->result));
	if (action->id != ADMIN_LEAVE || user->left)
		return;
	/* The last member is not reset for a failed halt. Its administrator asks again. */
	if (action->result == PKG_E_HALT_FAILED && acts_on[node].count == 1) {
		user->app.asked_leave = false;
		return;
	}
	if (action->result != PKG_DONE)
		check_fail(world, "who is to leave can leave", "n%u: %s", node + 1,
			   pkg_result_name(action->result));
	if (sim_guest_unrest(world, node))
		check_fail(world, "a node leaves without guests", "n%u", node + 1);
	user->left = true;
	sim_trace(world, node, "leave", " ");
	sim_user_event(world, node, &leave, NULL);
}

/*
 * A package takes its node down.  Others must be there to go on, and it must have had
 * an end.
 */
static void reset_node(struct sim_world *world, u32 node, const struct pkg_action *action)
{
	const struct core_view *view = &acts_on[node];
	struct pkg_status status;
	bool shuts_down = world->params.recovery && world->node[node].user.leaving;
	u32 others = 0, i;

	pkg_status_on(pkg_of(node), action->package, (u16)(node + 1), &status);
	sim_trace(world, node, "reset", "package %u, resets %u", action->package, status.resets);
	for (i = 0; i < view->count; i++)
		if (view->member[i].id != node + 1 &&
		    view->member[i].incarnation != world->mix.reset[view->member[i].id - 1])
			others++;
	if (world->params.recovery)
		check_recovery_reset(world, node, pkg_of(node), action->package);
	if (!others)
		check_fail(world, "fail-fast leaves a node", "n%u: package %u takes down the last "
			   "of %s", node + 1, action->package, sim_view_text(view));
	/* With --placement, cmrunpkg starts a package that has reached its limit. */
	if (status.resets > RESET_LIMIT + world->mix.ordered && !shuts_down)
		check_fail(world, "fail-fast has an end", "n%u: reset %u by package %u", node + 1,
			   status.resets, action->package);
	world->mix.reset[node] = world->node[node].user.incarnation;
	sim_node_panic(world, node);
}

static void act(struct sim_world *world, u32 node, const struct pkg_action *action)
{
	switch (action->type) {
	case PKG_START:
	case PKG_HALT:
		prepared[node][action->package] = 0;
		script(world, node, action);
		break;
	case PKG_PREPARE:
	case PKG_UNPREPARE:
		sim_trace(world, node, "prepare", "package %u run %u", action->package,
			  action->run);
		prepared[node][action->package] = action->run;
		break;
	case PKG_PROPOSE:
		propose(world, node, action);
		break;
	case PKG_SEND:
		send(world, node, action);
		break;
	case PKG_RESULT:
		result(world, node, action);
		break;
	case PKG_CHANGED:
		/* The record of a package that runs on may only note the age of its reset. */
		if (!sim_move_only_ages(world, node, pkg_of(node), action->package) &&
		    (!world->params.recovery || action->state != PKG_RUNNING ||
		     world->mix.seen[node][action->package].state != PKG_RUNNING))
			world->mix.changed_ns = world->now_ns;
		sim_move_changed(world, node, pkg_of(node), action);
		if (world->params.recovery)
			check_recovery_changed(world, node, pkg_of(node), action->package);
		sim_trace(world, node, "record", "package %u %s on n%u run %u", action->package,
			  pkg_state_name(action->state), action->node, action->run);
		break;
	case PKG_PROGRESS:
	case PKG_PROBE:		/* its packages have no units or agents */
	case PKG_GUARD:
	case PKG_UNGUARD:
		break;
	case PKG_SYNC:
		world->node[node].user.app.recovery.synced = true;
		sim_pkg_give(world, node, &(struct pkg_event){ .type = PKG_SYNC_DONE });
		break;
	case PKG_TOC:
		reset_node(world, node, action);
		break;
	case PKG_MIGRATE:
	case PKG_SERVICE_START:
		(world->params.guests ? sim_guest_act : sim_replica_act)(world, node, action);
		break;
	case PKG_STORAGE_CHECK:
		check_fail(world, "no package here asks for that", "n%u: action %u", node + 1,
			   action->type);
	}
}

static void check_prepared(struct sim_world *world, u32 node)
{
	struct pkg_status status;

	for (u16 p = 0; p < world->params.packages; p++) {
		if (!prepared[node][p])
			continue;
		pkg_status_get(pkg_of(node), p, &status);
		if (!status.node ||
		    (status.why != PKG_WHY_NODE_LOST && status.state != PKG_HALTING &&
		     !silent[node][status.node]) ||
		    status.run + 1 != prepared[node][p] || world->check.owner[node][p].incarnation)
			check_fail(world, "a preparation ends with the wait",
				   "n%u: package %u run %u", node + 1, p, prepared[node][p]);
	}
}

/* What an action brings at once may come back here; the library allows it. */
void sim_pkg_give(struct sim_world *world, u32 node, const struct pkg_event *event)
{
	struct sim_user *user = &world->node[node].user;
	struct pkg_action action;
	u32 life = user->life;

	if (!user->alive)
		return;
	sim_move_step(world, node, pkg_of(node), event);
	while (user->alive && user->life == life &&
	       pkg_next(pkg_of(node), sim_node_clock(world, node), &action))
		act(world, node, &action);
	if (user->alive && user->life == life)
		check_prepared(world, node);
}

void sim_pkg_reset(struct sim_world *world, u32 node)
{
	struct sim_user *user = &world->node[node].user;

	configure(world);
	world->mix.conf = conf;
	memset(world->mix.unfit[node], 0, sizeof(world->mix.unfit[node]));
	memset(world->mix.seen[node], 0, sizeof(world->mix.seen[node]));
	memset(&user->app, 0, sizeof(user->app));
	user->app.fresh = true;
}

/* The incarnation is drawn after sim_app_reset(): the library starts with the
 * first event. cmsrvassistd is there, with nothing. */
static void begin(struct sim_world *world, u32 node)
{
	const struct sim_params *params = &world->params;
	struct sim_user *user = &world->node[node].user;
	struct pkg_event ready = { .type = PKG_ASSIST_READY };

	if (!user->app.fresh)
		return;
	user->app.fresh = false;
	pkg_init(pkg_of(node), (u16)(node + 1), user->incarnation,
		 params->timeout_ns * CORE_DRIFT_NUMERATOR / CORE_DRIFT_DENOMINATOR +
		 params->margin_ns);
	pkg_configure(pkg_of(node), conf);
	user->app.recovery.corrected = !conf->package[0].halt_script_timeout_ns;
	/* Verdicts only sort the nodes: what can run must run, and must come to rest. */
	for (u16 p = 0; params->placement && p < params->packages; p++)
		pkg_ready_set(pkg_of(node), p, sim_mix_is_ready(world, node, p));
	if (params->placement)
		pkg_ready_expect(pkg_of(node));
	memset(prepared[node], 0, sizeof(prepared[node]));
	memset(silent[node], 0, sizeof(silent[node]));
	memset(&acts_on[node], 0, sizeof(acts_on[node]));
	sim_pkg_give(world, node, &ready);
}

void sim_pkg_committed(struct sim_world *world, u32 node, const struct member_record *record)
{
	struct pkg_event event = { .type = PKG_COMMITTED };

	begin(world, node);
	event.committed.key = record->key;
	event.committed.data = record->value;
	event.committed.length = record->length;
	sim_pkg_give(world, node, &event);
}

void sim_pkg_loaded(struct sim_world *world, u32 node)
{
	const struct member_record *record;
	unsigned int i;

	for (i = 0; (record = member_record_at(world->node[node].user.member, i)); i++)
		sim_pkg_committed(world, node, record);
}

void sim_pkg_told(struct sim_world *world, u32 node)
{
	const struct pkg_event timer = { .type = PKG_TIMER };

	if (!world->params.real_packages || !world->node[node].user.alive)
		return;
	begin(world, node);
	if (pkg_told(pkg_of(node), world->node[node].user.told))
		sim_pkg_give(world, node, &timer);
}

void sim_pkg_view(struct sim_world *world, u32 node, const struct core_view *view)
{
	struct pkg_event event = { .type = PKG_VIEW, .view = view };
	struct member_wait wait[MEMBER_WAITS_MAX];

	begin(world, node);
	acts_on[node] = *view;
	world->mix.changed_ns = world->now_ns;
	event.missed = member_fence_missed(world->node[node].user.member);
	event.no_waits = !member_waits(world->node[node].user.member,
				       sim_node_clock(world, node), wait, MEMBER_WAITS_MAX);
	sim_pkg_give(world, node, &event);
}

void sim_pkg_await_fencing(struct sim_world *world, u32 node, const struct member_wait *wait)
{
	begin(world, node);
	pkg_await_fencing(pkg_of(node), wait->id, wait->incarnation);
}

void sim_pkg_safe(struct sim_world *world, u32 node, const struct core_member *member)
{
	struct pkg_event event = { .type = PKG_SAFE };

	begin(world, node);
	event.missed = member_fence_missed(world->node[node].user.member);
	event.safe.node = member->id;
	event.safe.incarnation = member->incarnation;
	sim_pkg_give(world, node, &event);
}

void sim_pkg_silence(struct sim_world *world, u32 node, const struct member_event *from)
{
	struct pkg_event event = { .type = PKG_SILENCE };

	event.silence.begins = from->type == MEMBER_EVENT_PEER_SILENT;
	if (!world->params.real_packages || !world->node[node].user.alive ||
	    (!event.silence.begins && from->type != MEMBER_EVENT_PEER_HEARD))
		return;
	begin(world, node);
	event.silence.node = from->peer.id;
	silent[node][from->peer.id] = event.silence.begins;
	sim_pkg_give(world, node, &event);
}

void sim_pkg_message(struct sim_world *world, u32 from, u32 node,
		     const struct sim_pkg_message *message)
{
	struct pkg_event event = { .type = PKG_MESSAGE };

	begin(world, node);
	event.message.from = (u16)(from + 1);
	event.message.data = message->data;
	event.message.length = message->length;
	sim_pkg_give(world, node, &event);
}

void sim_pkg_update_failed(struct sim_world *world, u32 node, u32 key)
{
	struct pkg_event event = { .type = PKG_PROPOSE_FAILED };

	event.failed.key = key;
	sim_pkg_give(world, node, &event);
}

void sim_pkg_attributes(struct sim_world *world, u32 node, const struct attr *attr)
{
	begin(world, node);
	pkg_attributes_take(pkg_of(node), attr);
	sim_pkg_give(world, node, &(struct pkg_event){ .type = PKG_TIMER });
}

static void ask(struct sim_world *world, u32 node, u64 id, enum pkg_op op, u32 package)
{
	struct pkg_event event = { .type = PKG_ADMIN };

	if (!pkg_admin_room(pkg_of(node)))
		return;
	event.admin.id = id;
	event.admin.op = op;
	event.admin.force = true;
	event.admin.shutdown = op == PKG_OP_LEAVE;
	snprintf(event.admin.package, sizeof(event.admin.package), "p%u", package);
	sim_pkg_give(world, node, &event);
}

bool sim_pkg_is_moving(const struct sim_world *world, u32 node)
{
	const struct sim_user *user = &world->node[node].user;

	if (!world->params.real_packages || !user->alive || user->app.fresh)
		return false;
	for (u32 i = 0; i < PKG_ADMIN_MAX; i++)
		if (pkg_of(node)->ask[i].phase != PKG_ASK_FREE &&
		    pkg_of(node)->ask[i].request.op == PKG_OP_MOVE)
			return true;
	return false;
}

/*
 * In some worlds the first package is broken wherever it runs.  Drawn apart, so that
 * the other faults of a seed stay what they are.
 */
static bool breaks(const struct sim_world *world, u32 node)
{
	struct sim_rng rng;

	if (world->nemesis.over || world->params.healthy || world->params.seed % 3 ||
	    world->params.recovery || world->params.guests || world->params.undisturbed)
		return false;
	sim_rng_init(&rng, world->params.seed ^ world->now_ns, node);
	return sim_rng_chance(&rng, 5 * PERCENT);
}

static void service_ends(struct sim_world *world, u32 node)
{
	struct pkg_event event = { .type = PKG_SERVICE_EXIT };
	struct pkg_status status;

	pkg_status_on(pkg_of(node), 0, (u16)(node + 1), &status);
	if (status.node != node + 1 || status.state != PKG_RUNNING)
		return;
	sim_trace(world, node, "service", "package 0 run %u ends", status.run);
	/* The record may still name a node that has halted the package. */
	if (world->check.owner[node][0].incarnation)
		world->node[node].user.app.service_ended = true;
	event.exited.run = status.run;
	sim_pkg_give(world, node, &event);
}

/* Once the faults are over somebody mends the package and lets it run again. */
static void mend(struct sim_world *world, u32 node)
{
	struct sim_app *app = &world->node[node].user.app;
	struct pkg_event event = { .type = PKG_ADMIN };
	struct pkg_status status;

	pkg_status_get(pkg_of(node), 0, &status);
	if (acts_on[node].coordinator != node + 1 || !pkg_admin_room(pkg_of(node)) ||
	    !member_may_update(world->node[node].user.member))
		return;
	event.admin.op = PKG_OP_ENABLE;
	snprintf(event.admin.package, sizeof(event.admin.package), "p0");
	for (u32 n = 0; n < world->params.nodes; n++)
		if (status.disabled[0] >> n & 1)
			event.admin.node = (u16)(n + 1);
	if (status.auto_run && !event.admin.node)
		return;
	event.admin.id = ADMIN_MEND + app->asked++;
	sim_pkg_give(world, node, &event);
}

/* Once the faults are over, the corrected definition reaches one node after the other. */
static void typo_correct(struct sim_world *world, u32 node)
{
	struct sim_recovery *recovery = &world->node[node].user.app.recovery;

	if (recovery->corrected || !world->nemesis.over)
		return;
	recovery->corrected = true;
	configure(world);
	pkg_configure(pkg_of(node), conf);
}

void sim_pkg_tick(struct sim_world *world, u32 node)
{
	struct sim_user *user = &world->node[node].user;
	const struct pkg_event timer = { .type = PKG_TIMER };
	struct pkg_event mixed;

	begin(world, node);
	typo_correct(world, node);
	pkg_solo_allow(pkg_of(node), member_power_blocked(user->member));
	if (pkg_deadline_ns(pkg_of(node)) <= sim_node_clock(world, node))
		sim_pkg_give(world, node, &timer);
	for (u32 p = 0; p < world->params.packages && user->alive; p++) {
		if (!user->app.wish[p])
			continue;
		user->app.wish[p] = false;
		if (member_may_update(user->member) && !world->params.recovery)
			ask(world, node, ADMIN_MOVE + p, PKG_OP_MOVE, p);
	}
	if (user->alive && breaks(world, node))
		service_ends(world, node);
	if (user->alive && world->params.placement && sim_move_compare(world, node, pkg_of(node)))
		sim_pkg_give(world, node, &timer);
	if (user->alive && world->params.placement &&
	    sim_mix_event(world, node, pkg_of(node), &mixed))
		sim_pkg_give(world, node, &mixed);
	if (user->alive && world->params.recovery &&
	    sim_recovery_event(world, node, pkg_of(node), &mixed))
		sim_pkg_give(world, node, &mixed);
	if (user->alive && world->nemesis.over && !world->params.placement &&
	    !world->params.recovery)
		mend(world, node);
	if (user->alive && user->leaving && !user->app.asked_leave &&
	    pkg_admin_room(pkg_of(node))) {
		user->app.asked_leave = true;
		ask(world, node, ADMIN_LEAVE, PKG_OP_LEAVE, 0);
	}
}
