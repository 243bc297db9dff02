// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Multi-node packages.  Each node of the list has an instance with a record of its own,
 * which behaves like a failover package with that one node.  The package's own record
 * never has an owner.  It holds AUTO_RUN and the last order to all instances, so a command
 * takes effect with one commit, and a new coordinator completes it.
 */
#include "pkg_multi.h"
#include "pkg_decide.h"
#include "pkg_drain.h"
#include <pkg/admin/pkg_request.h>
#include <pkg/admin/pkg_status.h>
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_depend.h>

bool pkg_request_clears(const struct pkg_request *request)
{
	return !request->manual.maintenance &&
	       (request->op == PKG_OP_HALT || request->op == PKG_OP_ENABLE);
}

u16 pkg_slot_asked(const struct pkg *pkg, u16 package, const struct pkg_request *request)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	u16 node = request->node, left = pkg_slot_left(pkg, settings, node);

	if (left != PKG_NOBODY && pkg_request_clears(request))
		return left;
	return pkg_place_listed(settings, node) ? pkg_slot_on(settings, node) : settings->slot;
}

bool pkg_multi_in_step(const struct pkg *pkg, const struct pkg_settings *settings)
{
	if (settings->slot == PKG_NOBODY || pkg->slot[settings->slot].pending)
		return false;
	for (u16 i = 0; i < settings->node_count; i++) {
		u16 n = settings->instance[settings->node[i]];

		if (n == PKG_NOBODY || !pkg->slot[n].known ||
		    pkg->slot[n].record.serial != pkg->slot[settings->slot].record.serial)
			return false;
	}
	return true;
}

bool pkg_multi_follow(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_slot *common;

	if (!next->instance || !settings || settings->slot == PKG_NOBODY)
		return false;
	common = &pkg->slot[settings->slot];
	if (!common->known || next->serial == common->record.serial)
		return false;
	next->serial = common->record.serial;
	if (common->record.order == PKG_ORDER_HALT) {
		next->target = 0;
		next->owed = false;
		next->held = PKG_HELD_HALTED;
		if (next->owner && next->state != PKG_HALTING)
			pkg_record_halt(next, PKG_WHY_ADMIN, PKG_HALT_USER);
		return true;
	}
	if (next->state == PKG_HALT_FAILED)
		return true;
	next->auto_run = true;
	next->held = PKG_HELD_NO;
	if (common->record.order == PKG_ORDER_ENABLE) {
		next->resets = 0;
	} else if (!next->owner && !pkg_bit_get(next->disabled, (u16)(next->home - 1))) {
		next->target = next->home;
		next->why = PKG_WHY_ADMIN;
		next->commanded = true;
	}
	return true;
}

/* The first instance that is in @state, or NULL. All instances have records. */
static const struct pkg_record *instance_in(const struct pkg *pkg,
					    const struct pkg_settings *settings,
					    enum pkg_state state)
{
	for (u16 i = 0; i < settings->node_count; i++) {
		const struct pkg_slot *slot = &pkg->slot[settings->instance[settings->node[i]]];

		if (slot->record.state == state)
			return &slot->record;
	}
	return NULL;
}

static bool any_owed(const struct pkg *pkg, const struct pkg_settings *settings)
{
	for (u16 i = 0; i < settings->node_count; i++)
		if (pkg_record_on(pkg, settings, settings->node[i])->owed)
			return true;
	return false;
}

static bool any_up(const struct pkg *pkg, const struct pkg_settings *settings)
{
	return instance_in(pkg, settings, PKG_STARTING) || instance_in(pkg, settings, PKG_RUNNING);
}

/* cmrunpkg is accepted if it can start an instance. */
static struct pkg_obstacle run_check(struct pkg *pkg, const struct pkg_settings *settings)
{
	struct pkg_obstacle best = { PKG_E_NODE_UNABLE, 0, PKG_LACK_MEMBER };

	if (any_up(pkg, settings))
		best = (struct pkg_obstacle){ PKG_E_RUNNING, 0, PKG_NOBODY };
	else if (instance_in(pkg, settings, PKG_HALTING))
		best.other = PKG_LACK_HALTING;
	if (pkg->cluster.state != PKG_CLUSTER_OPEN)
		return (struct pkg_obstacle){ PKG_E_HALTING, 0, PKG_NOBODY };
	for (u16 i = 0; i < settings->node_count && best.result != PKG_DONE; i++) {
		u16 node = settings->node[i], n = settings->instance[node];

		if (!pkg->slot[n].record.owner && pkg_node_member(pkg, node))
			best = pkg_start_check(pkg, n, &pkg->slot[n].record, node);
	}
	return best;
}

static struct pkg_obstacle request_check(struct pkg *pkg, const struct pkg_settings *settings,
					 const struct pkg_request *request)
{
	const struct pkg_record *stuck = instance_in(pkg, settings, PKG_HALT_FAILED);
	struct pkg_obstacle found = { PKG_DONE, request->node, PKG_NOBODY };

	if (request->node) {
		found.result = PKG_E_NODE;
	} else if (stuck && (request->op == PKG_OP_RUN || request->op == PKG_OP_ENABLE)) {
		found.result = PKG_E_HALT_FAILED;
		found.node = stuck->owner;
	} else if (request->op == PKG_OP_RUN) {
		found = run_check(pkg, settings);
	} else if (request->op == PKG_OP_HALT && !stuck && !any_up(pkg, settings) &&
		   !instance_in(pkg, settings, PKG_HALTING) && !any_owed(pkg, settings) &&
		   !pkg->slot[settings->slot].record.auto_run) {
		found.result = PKG_E_NOT_RUNNING;
	}
	if (request->again && (found.result == PKG_E_RUNNING || found.result == PKG_E_NOT_RUNNING))
		found.result = PKG_DONE;
	return found;
}

/* Only commands disable the common AUTO_RUN, so without an order it is as configured. */
void pkg_multi_unhold(const struct pkg *pkg, const struct pkg_settings *settings, u16 node,
		      struct pkg_record *common)
{
	bool auto_run = common->auto_run;

	pkg_record_unhold(common);
	common->auto_run |= !common->held && settings->auto_run;
	for (u16 i = 0; node && i < settings->node_count; i++)
		if (settings->node[i] != node &&
		    pkg_record_on(pkg, settings, settings->node[i])->held)
			common->auto_run = auto_run;
}

void pkg_multi_request(struct pkg *pkg, const struct pkg_request *request,
		       struct pkg_reply *reply)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, request->slot);
	struct pkg_record next = pkg->slot[request->slot].record;
	struct pkg_obstacle found;

	if (request->op == PKG_OP_RUN && instance_in(pkg, settings, PKG_HALTING))
		return;
	found = request_check(pkg, settings, request);
	if (found.result != PKG_DONE) {
		pkg_request_refuse(pkg, &found, reply);
		return;
	}
	if (request->op == PKG_OP_RUN) {
		pkg_multi_unhold(pkg, settings, 0, &next);
	} else if (request->op == PKG_OP_HALT) {
		pkg_record_hold(settings, &next);
	} else {
		next.auto_run = request->op == PKG_OP_ENABLE;
		next.held = next.auto_run ? PKG_HELD_NO : next.held | PKG_HELD_DISABLED;
	}
	if (request->op != PKG_OP_DISABLE) {
		next.order = request->op == PKG_OP_RUN ? PKG_ORDER_RUN :
			     request->op == PKG_OP_HALT ? PKG_ORDER_HALT : PKG_ORDER_ENABLE;
		next.serial++;
	}
	pkg_propose(pkg, request->slot, &next);
	reply->answer = PKG_ANSWER_ACCEPTED;
	reply->version = pkg->slot[request->slot].proposed.version;
}

static void ask_failed(struct pkg_ask *ask, enum pkg_result result, const struct pkg_record *r)
{
	ask->node = r->home;
	ask->why = r->why;
	pkg_ask_over(ask, result);
}

/* It succeeds if the package runs on every member that has switching enabled. */
static void watch_run(struct pkg *pkg, const struct pkg_settings *settings, struct pkg_ask *ask)
{
	const struct pkg_record *failed = NULL;
	struct pkg_obstacle found;

	for (u16 i = 0; i < settings->node_count; i++) {
		u16 node = settings->node[i];
		const struct pkg_record *r = &pkg->slot[settings->instance[node]].record;

		if (r->state == PKG_STARTING || r->state == PKG_HALTING || r->target)
			return;
		if (r->state != PKG_RUNNING && pkg_node_member(pkg, node) &&
		    !pkg_drain_bars(pkg, settings, node) &&
		    (!pkg_bit_get(r->disabled, (u16)(node - 1)) || pkg_reason_failed(r->why)))
			failed = r;
	}
	if (!failed) {
		pkg_ask_over(ask, any_up(pkg, settings) ? PKG_DONE : PKG_E_RUN_FAILED);
		return;
	}
	found = pkg_depend_check(pkg, ask->package, failed->home);
	ask->other = found.other;
	ask_failed(ask, found.result != PKG_DONE ? found.result : PKG_E_RUN_FAILED, failed);
}

void pkg_multi_watch(struct pkg *pkg, struct pkg_ask *ask)
{
	const struct pkg_settings *settings = &pkg->settings[ask->package];
	const struct pkg_record *stuck;

	if (!pkg_multi_in_step(pkg, settings))
		return;
	stuck = instance_in(pkg, settings, PKG_HALT_FAILED);
	if (ask->request.op == PKG_OP_RUN)
		watch_run(pkg, settings, ask);
	else if (ask->request.op != PKG_OP_HALT)
		pkg_ask_over(ask, PKG_DONE);
	else if (instance_in(pkg, settings, PKG_HALTING))
		return;
	else if (stuck)
		ask_failed(ask, PKG_E_HALT_FAILED, stuck);
	else
		pkg_ask_over(ask, any_up(pkg, settings) ? PKG_E_CANCELLED : PKG_DONE);
}
