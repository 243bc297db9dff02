// SPDX-License-Identifier: GPL-2.0-or-later
/* What people are told: status words, reasons, results. */
#include "pkg_status.h"
#include "pkg_obstacle.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_drain.h>
#include <pkg/migrate/pkg_migrate.h>
#include <pkg/node/pkg_service.h>
#include <pkg/pkg_cause.h>
#include <pkg/pkg_detach.h>
#include <pkg/pkg_outlook.h>
#include <pkg/pkg_run.h>
#include <pkg/pkg_solo.h>
#include <pkg/place/pkg_answers.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>

bool pkg_reason_failed(enum pkg_reason why)
{
	return why == PKG_WHY_RUN_NO_RESTART || why == PKG_WHY_RUN_RESTART ||
	       why == PKG_WHY_RUN_TIMEOUT || why == PKG_WHY_SERVICE ||
	       why == PKG_WHY_LOST_TRACK || why == PKG_WHY_STORAGE;
}

static enum pkg_status_word word_of(const struct pkg *pkg, const struct pkg_slot *slot)
{
	const struct pkg_record *r = &slot->record;

	if (r->detached)
		return PKG_STATUS_DETACHED;
	if (r->instance && (slot->gone_ns || !pkg_node_member(pkg, r->home)))
		return PKG_STATUS_DOWN;
	if (r->instance && !r->owner && pkg_drain_bars(pkg, &pkg->settings[slot->index], r->home))
		return PKG_STATUS_DOWN;
	if (r->owner && slot->gone_ns && r->auto_run)
		return PKG_STATUS_RELOCATE_WAIT;
	switch (r->state) {
	case PKG_STARTING:
		return PKG_STATUS_STARTING;
	case PKG_RUNNING:
		return r->failing && !r->maintenance ? PKG_STATUS_RESTARTING : PKG_STATUS_UP;
	case PKG_HALTING:
		return r->halt_reason == PKG_HALT_FAILURE ? PKG_STATUS_FAILING :
		       PKG_STATUS_HALTING;
	case PKG_HALTED:
		return pkg_wanted(pkg, &pkg->settings[slot->index], r) &&
		       pkg->cluster.state == PKG_CLUSTER_OPEN ?
		       PKG_STATUS_START_WAIT : PKG_STATUS_DOWN;
	case PKG_HALT_FAILED:
		break;
	}
	return PKG_STATUS_DOWN;
}

static void facts_get(const struct pkg *pkg, const struct pkg_record *r,
		      struct pkg_status *status)
{
	u16 by = r->fact.by ? pkg->slot[r->fact.by - 1].index : PKG_NOBODY;

	status->fact = r->fact;
	status->fact.by = by == PKG_NOBODY ? 0 : (u16)(by + 1);
	status->reset = r->reset_run == r->run ? r->reset : PKG_RESET_NONE;
	status->resets = r->resets;
	status->stall = r->stall;
	status->migration = pkg_migrate_status(r);
	status->failing = r->state == PKG_RUNNING ? r->failing : 0;
}

static void waits_get(const struct pkg *pkg, const struct pkg_slot *slot, struct pkg_status *status)
{
	u16 successor;

	status->active = pkg_answers_check(pkg, slot->index, status->node, &status->active_count);
	if (status->status == PKG_STATUS_START_WAIT)
		status->waits = status->active_count ? status->active :
				pkg_obstacle_find(pkg, slot, status);
	if (status->state == PKG_HALTED && pkg->cluster.state == PKG_CLUSTER_HALTED &&
	    pkg_wanted(pkg, &pkg->settings[slot->index], &slot->record))
		status->waits = (struct pkg_obstacle){ PKG_E_HALTING, 0, PKG_NOBODY };
	if (status->state != PKG_HALTING || slot->gone_ns ||
	    pkg->settings[slot->index].successor_timeout_ns == CONF_NO_WAIT_NS)
		return;
	successor = pkg_depend_successor(pkg, slot->index, status->node);
	if (successor == PKG_NOBODY)
		return;
	status->waits = (struct pkg_obstacle){ PKG_E_SUCCESSOR, status->node, successor };
	status->status = status->status == PKG_STATUS_FAILING ? PKG_STATUS_FAIL_WAIT :
			 PKG_STATUS_HALT_WAIT;
}

/* Only the coordinator gets the answers of the probes, so every node allows for the whole wait. */
static u64 start_due_ns(const struct pkg *pkg, const struct pkg_slot *slot,
			const struct pkg_status *status)
{
	const struct pkg_settings *settings = &pkg->settings[slot->index];
	u64 free_ns = 0;

	if (status->failed || pkg_outlook_next(status) != PKG_NEXT_START)
		return 0;
	if (settings->probed && settings->slot != PKG_NOBODY)
		free_ns = pkg->slot[settings->slot].answers.since_ns + PKG_PROBE_WAIT_NS;
	return (free_ns > slot->committed_ns ? free_ns : slot->committed_ns) + PKG_START_DUE_NS;
}

static u16 unmet_get(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	u16 unmet = 0;

	static_assert(CONF_DEPENDENCIES_MAX <= 16, "a bit each");
	pkg_for_each_edge(edge, settings) {
		bool met = node && pkg_depend_met(pkg, edge, node);
		bool search = !node && !pkg_obstacle_everywhere(pkg, edge);

		for (u16 i = 0; search && !met && i < settings->node_count; i++)
			met = pkg_depend_met(pkg, edge, settings->node[i]);
		unmet |= (u16)(!met << (edge - settings->edge));
	}
	return unmet;
}

int pkg_status_on(const struct pkg *pkg, u16 package, u16 node, struct pkg_status *status)
{
	const struct pkg_settings *settings;
	const struct pkg_slot *slot;
	const struct pkg_record *r;
	u16 n;

	if (package >= pkg->settings_count || node > CORE_NODE_ID_MAX)
		return -ENOENT;
	settings = &pkg->settings[package];
	memset(status, 0, sizeof(*status));
	status->status = PKG_STATUS_UNKNOWN;
	status->auto_run = settings->auto_run;
	status->instance = settings->multi ? node : 0;
	pkg_primary_status(pkg, settings, node, status);
	memcpy(status->data, settings->data.code, sizeof(status->data));
	n = pkg_slot_left(pkg, settings, settings->multi ? node : 0);
	if (n == PKG_NOBODY)
		n = pkg_slot_on(settings, node);
	if (n == PKG_NOBODY || !pkg->slot[n].known)
		return 0;
	slot = &pkg->slot[n];
	r = &slot->record;
	status->status = word_of(pkg, slot);
	status->state = r->state;
	status->why = r->why;
	status->auto_run = r->auto_run;
	status->maintenance = r->maintenance;
	status->was_detached = r->owner && r->was_detached;
	status->omit = r->owner ? r->omit : 0;
	status->failed = r->state == PKG_HALT_FAILED ||
			 (r->state == PKG_HALTED && pkg_reason_failed(r->why));
	status->node = r->owner;
	status->last_halt_failed_node = r->state == PKG_HALT_FAILED ? r->owner : 0;
	status->run = r->run;
	status->left = r->left;
	status->move = r->move;
	status->restart = r->restart;
	status->target = r->target;
	memcpy(status->disabled, r->disabled, sizeof(status->disabled));
	if (settings->failure_timeout_ns)
		memcpy(status->expiring, r->expiring, sizeof(status->expiring));
	pkg_bar_ordered(r, status->barred);
	status->expired = r->expired;
	facts_get(pkg, r, status);
	pkg_recovery_status(pkg, n, status);
	if (r->fact.service)
		status->fact.service = pkg_rules_number(&settings->rules, slot->fact_service);
	/* The record says why it had come to the node that is lost. */
	if (r->owner && slot->gone_ns && !((r->stall || r->recovery) && pkg_reset_granted(r))) {
		status->recovery = PKG_RECOVERY_NONE;
		status->stall = PKG_STALL_NONE;
		status->why = PKG_WHY_NODE_LOST;
		status->fact = (struct pkg_fact){ .node = r->owner };
	}
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++)
		status->restarts[i] = r->restarts[i];
	waits_get(pkg, slot, status);
	status->start_due_ns = start_due_ns(pkg, slot, status);
	status->unmet = unmet_get(pkg, settings, r->instance ? r->home : r->owner);
	return 0;
}

/* How much an instance matters for the status of its package. */
static int importance(const struct pkg *pkg, const struct pkg_status *instance)
{
	static const int by_state[] = {
		[PKG_HALTED] = 0, [PKG_RUNNING] = 1, [PKG_STARTING] = 2, [PKG_HALTING] = 3,
		[PKG_HALT_FAILED] = 4,
	};

	return 8 * by_state[instance->state] + 4 * pkg_node_member(pkg, instance->instance) +
	       2 * (instance->failed || instance->failing) + (instance->node == pkg->self);
}

static void sum_up(const struct pkg *pkg, u16 package, struct pkg_status *status)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	u8 disabled[PKG_NODE_BYTES] = { 0 }, expiring[PKG_NODE_BYTES] = { 0 };
	u8 barred[PKG_NODE_BYTES] = { 0 }, retried[PKG_NODE_BYTES] = { 0 };
	bool up = false, down = false;
	struct pkg_status one;

	for (u16 i = 0; i < settings->node_count; i++) {
		u16 node = settings->node[i], bit = (u16)(node - 1);

		pkg_status_on(pkg, package, node, &one);
		if (!i || importance(pkg, &one) > importance(pkg, status))
			*status = one;
		pkg_bit_set(disabled, bit, !one.auto_run || pkg_bit_get(one.disabled, bit));
		pkg_bit_set(barred, bit, pkg_bit_get(one.barred, bit) ||
			    (!one.auto_run && pkg_record_on(pkg, settings, node)->held));
		pkg_bit_set(expiring, bit, one.auto_run && pkg_bit_get(one.expiring, bit));
		pkg_bit_set(retried, bit, one.auto_run && pkg_bit_get(one.retried, bit));
		if (!pkg_node_member(pkg, node) ||
		    (!one.node && pkg_drain_bars(pkg, settings, node)))
			continue;
		up |= one.state == PKG_RUNNING;
		down |= one.state == PKG_HALTED || one.state == PKG_HALT_FAILED;
	}
	memcpy(status->disabled, disabled, sizeof(disabled));
	memcpy(status->barred, barred, sizeof(barred));
	memcpy(status->expiring, expiring, sizeof(expiring));
	memcpy(status->retried, retried, sizeof(retried));
	status->auto_run = pkg->slot[settings->slot].record.auto_run;
	if (up && down)
		status->status = PKG_STATUS_PARTIALLY_DOWN;
}

int pkg_status_get(const struct pkg *pkg, u16 package, struct pkg_status *status)
{
	int err = pkg_status_on(pkg, package, 0, status);
	struct pkg_status listed = { 0 };
	u16 left;

	if (err || !pkg->settings[package].multi || pkg->settings[package].slot == PKG_NOBODY)
		return err;
	left = pkg_slot_left(pkg, &pkg->settings[package], 0);
	if (left == PKG_NOBODY) {
		sum_up(pkg, package, status);
	} else if (pkg->slot[left].record.instance) {
		/* The state is that of the instance on a removed node; the others may run on. */
		sum_up(pkg, package, &listed);
		status->auto_run = listed.auto_run;
		memcpy(status->disabled, listed.disabled, sizeof(status->disabled));
		if (status->state == PKG_HALT_FAILED &&
		    (listed.state == PKG_RUNNING || listed.status == PKG_STATUS_PARTIALLY_DOWN))
			status->status = PKG_STATUS_PARTIALLY_DOWN;
	}
	return 0;
}

/* Something is amiss that has not failed the package yet. */
static bool is_in_doubt(const struct pkg_local *local)
{
	return local->deferred || local->unmet || local->silent || local->broken ||
	       local->loss.since_ns;
}

bool pkg_run_observe(const struct pkg *pkg, u16 package, struct pkg_status *status)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_local *local = &settings->local;

	if (settings->multi || settings->replicas || *settings->data.scope)
		return false;
	if (pkg_solo_status(pkg, package, status))
		return true;
	if (status->state != PKG_RUNNING || status->node != pkg->self ||
	    status->run != local->run || local->phase != PKG_UP || !pkg->assist_ready ||
	    (!local->failure && is_in_doubt(local)))
		return false;
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++)
		status->restarts[i] = local->restarts[i];
	status->failing = local->failure ? 0 : pkg_service_restarting(local);
	status->status = status->failing ? PKG_STATUS_RESTARTING : PKG_STATUS_UP;
	if (status->failing || local->failure)
		status->fact = local->fact;
	if (local->failure) {
		status->status = PKG_STATUS_FAILING;
		status->state = PKG_HALTING;
		status->why = local->failure;
	}
	return true;
}

static bool is_busy(const struct pkg_local *local)
{
	return local->phase != PKG_IDLE || local->left || pkg_receive_busy(&local->reception);
}

bool pkg_node_idle(const struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->slot_count; i++)
		if (pkg_owned_here(pkg, &pkg->slot[i]))
			return false;
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (is_busy(&pkg->settings[i].local))
			return false;
	return true;
}

bool pkg_node_active(const struct pkg *pkg)
{
	if (pkg_detach_unleashed(pkg))
		return false;
	for (u16 i = 0; i < pkg->slot_count; i++)
		if (pkg_owned_here(pkg, &pkg->slot[i]) &&
		    pkg->slot[i].record.state == PKG_HALT_FAILED)
			return true;
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (is_busy(&pkg->settings[i].local))
			return true;
	return false;
}

u64 pkg_rejected(const struct pkg *pkg)
{
	return pkg->rejected;
}

const char *pkg_state_name(enum pkg_state state)
{
	static const char *const name[] = {
		[PKG_HALTED] = "halted",
		[PKG_STARTING] = "starting",
		[PKG_RUNNING] = "running",
		[PKG_HALTING] = "halting",
		[PKG_HALT_FAILED] = "halt_aborted",
	};

	return state <= PKG_HALT_FAILED ? name[state] : "unknown";
}

const char *pkg_status_name(enum pkg_status_word status)
{
	static const char *const name[] = {
		[PKG_STATUS_DOWN] = "down",
		[PKG_STATUS_UP] = "up",
		[PKG_STATUS_RESTARTING] = "restarting",
		[PKG_STATUS_STARTING] = "starting",
		[PKG_STATUS_HALTING] = "halting",
		[PKG_STATUS_FAILING] = "failing",
		[PKG_STATUS_START_WAIT] = "start_wait",
		[PKG_STATUS_RELOCATE_WAIT] = "relocate_wait",
		[PKG_STATUS_HALT_WAIT] = "halt_wait",
		[PKG_STATUS_FAIL_WAIT] = "fail_wait",
		[PKG_STATUS_PARTIALLY_DOWN] = "partially_down",
		[PKG_STATUS_DETACHED] = "detached",
		[PKG_STATUS_UNKNOWN] = "unknown",
	};

	return status <= PKG_STATUS_UNKNOWN ? name[status] : "unknown";
}

const char *pkg_reason_name(enum pkg_reason reason)
{
	static const char *const name[PKG_WHY_COUNT] = {
		[PKG_WHY_NONE] = "none",
		[PKG_WHY_CLUSTER_START] = "cluster started",
		[PKG_WHY_ADMIN] = "administrator",
		[PKG_WHY_NODE_LEAVE] = "node is being halted",
		[PKG_WHY_CLUSTER_HALT] = "cluster is being halted",
		[PKG_WHY_NODE_LOST] = "node failed",
		[PKG_WHY_SERVICE] = "service failed",
		[PKG_WHY_SUBNET] = "monitored subnet lost",
		[PKG_WHY_RESOURCE] = "monitored resource lost",
		[PKG_WHY_DEPENDENCY] = "dependency not met",
		[PKG_WHY_RUN_NO_RESTART] = "start failed",
		[PKG_WHY_RUN_RESTART] = "start failed",
		[PKG_WHY_RUN_TIMEOUT] = "start timed out",
		[PKG_WHY_RUN_UNDO] = "failed start could not be undone",
		[PKG_WHY_HALT_SCRIPT] = "halt failed",
		[PKG_WHY_HALT_TIMEOUT] = "halt timed out",
		[PKG_WHY_LOST_TRACK] = "not found running any more",
		[PKG_WHY_REFUSED] = "node could not take it",
		[PKG_WHY_FAILBACK] = "failback",
		[PKG_WHY_EXCLUDED] = "gave way to a package that excludes it",
		[PKG_WHY_CAPACITY] = "gave its capacity to a package of higher priority",
		[PKG_WHY_DRAGGED] = "moved with a package that could not stay",
		[PKG_WHY_RECONFIGURED] = "its type or its nodes were changed",
		[PKG_WHY_DISKS] = "disks lost",
		[PKG_WHY_STORAGE] = "storage failed",
		[PKG_WHY_PREFERENCE] = "prefers to run away from another package",
		[PKG_WHY_STANDBY] = "node was put in standby",
		[PKG_WHY_EVACUATION] = "left a node on which another package could not be stopped",
	};

	return reason < PKG_WHY_COUNT ? name[reason] : "unknown";
}

const char *pkg_reason_id(enum pkg_reason reason)
{
	static const char *const id[PKG_WHY_COUNT] = {
		[PKG_WHY_NONE] = "none",
		[PKG_WHY_CLUSTER_START] = "cluster_start",
		[PKG_WHY_ADMIN] = "administrator",
		[PKG_WHY_NODE_LEAVE] = "node_halt",
		[PKG_WHY_CLUSTER_HALT] = "cluster_halt",
		[PKG_WHY_NODE_LOST] = "node_failed",
		[PKG_WHY_SERVICE] = "service_failed",
		[PKG_WHY_SUBNET] = "subnet_lost",
		[PKG_WHY_RESOURCE] = "resource_lost",
		[PKG_WHY_DEPENDENCY] = "dependency",
		[PKG_WHY_RUN_NO_RESTART] = "start_exit_1",
		[PKG_WHY_RUN_RESTART] = "start_exit_2",
		[PKG_WHY_RUN_TIMEOUT] = "start_timeout",
		[PKG_WHY_RUN_UNDO] = "undo_failed",
		[PKG_WHY_HALT_SCRIPT] = "halt_failed",
		[PKG_WHY_HALT_TIMEOUT] = "halt_timeout",
		[PKG_WHY_LOST_TRACK] = "not_found",
		[PKG_WHY_REFUSED] = "refused",
		[PKG_WHY_FAILBACK] = "failback",
		[PKG_WHY_EXCLUDED] = "excluded",
		[PKG_WHY_CAPACITY] = "capacity",
		[PKG_WHY_DRAGGED] = "dragged",
		[PKG_WHY_RECONFIGURED] = "reconfigured",
		[PKG_WHY_DISKS] = "disks_lost",
		[PKG_WHY_STORAGE] = "storage_failed",
		[PKG_WHY_PREFERENCE] = "preference",
		[PKG_WHY_STANDBY] = "node_standby",
		[PKG_WHY_EVACUATION] = "evacuation",
	};

	return reason < PKG_WHY_COUNT && id[reason] ? id[reason] : "unknown";
}

const char *pkg_halt_reason_name(enum pkg_halt_reason reason)
{
	static const char *const name[] = {
		[PKG_HALT_USER] = "user_halt",
		[PKG_HALT_FAILURE] = "failure",
		[PKG_HALT_AUTOMATIC] = "automatic_halt",
	};

	return reason <= PKG_HALT_AUTOMATIC ? name[reason] : "failure";
}

const char *pkg_result_name(enum pkg_result result)
{
	static const char *const name[] = {
		[PKG_DONE] = "done",
		[PKG_E_NO_PACKAGE] = "there is no such package: see tocsin status",
		[PKG_E_NODE] = "the node is not in the package's node list",
		[PKG_E_NODE_DOWN] = "the node is not up in the cluster: run tocsin start <node>",
		[PKG_E_NODE_UNABLE] = "no node can take the package now",
		[PKG_E_SWITCHING] = "switching is disabled for the package on that node: run "
			"tocsin start --enable <package> <node>",
		[PKG_E_RUNNING] = "the package is running already",
		[PKG_E_NOT_RUNNING] = "the package is not running",
		[PKG_E_HALT_FAILED] = "the package could not be halted and may have left parts "
			"behind: read its log, then tocsin stop to try again",
		[PKG_E_RUN_FAILED] = "the package did not start: read its log",
		[PKG_E_HAS_PACKAGES] = "packages are running: halt them first, or use -f",
		[PKG_E_HALTING] = "the cluster is being halted; if that was interrupted, run "
			"tocsin start --cluster on a member to let packages start, or tocsin stop "
			"--cluster -f to finish",
		[PKG_E_CANCELLED] = "a conflicting request superseded it",
		[PKG_E_TYPE] = "its package_type does not allow that: a multi-node package does "
			"not move and has no maintenance mode, and a system package is halted on "
			"all nodes or on none",
		[PKG_E_DEPENDENCY] = "a package that it needs does not run",
		[PKG_E_EXCLUDED] = "a package that excludes it is not down",
		[PKG_E_CAPACITY] = "the node has too little capacity left",
		[PKG_E_SITE] = "no node of its site can take it",
		[PKG_E_SUCCESSOR] = "another package has to halt first",
		[PKG_E_DETACHED] = "the package is detached: attach it with tocsin start <node>, "
			"or if its node is dead for certain run tocsin stop --abandon",
		[PKG_E_NO_MAINTENANCE] = "a partial start needs maintenance mode: run tocsin "
			"maintain first",
		[PKG_E_PARTIAL] = "the package was started partially: run tocsin stop first",
		[PKG_E_ACTIVE] = "one of its services is active outside the cluster",
		[PKG_E_MAINTENANCE] = "it would have to move with other packages, and is in "
			"maintenance mode",
		[PKG_E_STRANDS] = "a package on that node needs it on another one",
		[PKG_E_FAILBACK] = "automatic failback would take it away again at once",
		[PKG_E_NOWHERE] = "no other node of its list is in the cluster",
		[PKG_E_NOT_RESTARTED] = "the package was halted, and did not start again in place",
		[PKG_E_NOT_MOVED] = "the move has failed",
		[PKG_E_ATTRIBUTES] = "the attributes of the cluster are not known yet: cmattr says "
			"why",
		[PKG_E_REPLICA] = "its replica has not been started",
		[PKG_E_SCORE] = "the agent does not allow the promotion of its replica",
		[PKG_E_PROMOTED] = "another replica has not been demoted",
		[PKG_E_DATA] = "the node may not have the newest data of its DRBD resource",
		[PKG_E_REMAINS] = "a part of it is still active after its failed halt",
		[PKG_E_STANDBY] = "a node that could take it is in standby",
		[PKG_E_STAYS_DOWN] = "the package was halted, and no other node has taken it",
		[PKG_E_MIGRATING] = "the guest is being migrated: wait for the end",
		[PKG_E_NOT_MIGRATED] = "the migration has failed",
		[PKG_E_AFTER] = "another package starts first",
	};

	return result < PKG_RESULTS ? name[result] : "unknown";
}
