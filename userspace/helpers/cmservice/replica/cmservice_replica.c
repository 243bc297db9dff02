// SPDX-License-Identifier: GPL-2.0-or-later
/* Start, stop, promote, demote and monitor of a replica, each with its notifications. */
#include "cmservice_current.h"
#include "cmservice_election.h"
#include "cmservice_promote.h"
#include "cmservice_replica.h"

#include <base/base_pause.h>

#include <stdio.h>
#include <stdlib.h>

#include <conf/conf_agent.h>
#include <ipc/attribute.h>
#include <pkg/pkg.h>

#define EXIT_OTHER_NODE		2
/* A demote or a stop goes on without the turn after so long. */
#define TURN_PATIENCE_NS	(60 * BASE_NS_PER_S)
#define FOLLOW_PAUSE_NS		BASE_NS_PER_S

static const struct replica_view *const view = &replica_view;

static u64 others(void)
{
	return view->running & ~view->self;
}

/* ---- start ---- */

/* As if the node had left the cluster and joined it again. */
static void transients_clear(struct service *service)
{
	const json_t *entry;
	size_t at;

	json_array_foreach(json_object_get(view->table, "attributes"), at, entry)
		if (base_json_flag(entry, "transient") &&
		    base_json_is(entry, "node", replica_node(view->self)))
			replica_set(service, view->self, base_json_text(entry, "name"), NULL, NULL);
	replica_refresh(service, 0);
}

static bool promote_is_due(const struct service *service)
{
	if (view->promoted || !*base_json_text(view->table, "primary") ||
	    *replica_get(0, REPLICA_TURN))
		return false;
	for (u64 set = others(); set; set &= set - 1)
		if (replica_score(service, set) >= 0)
			return true;
	return false;
}

void replica_give_way(const struct service *service)
{
	u64 until_ns = base_clock_ns() + REPLICA_ROOM_NS;
	bool fresh = service->notify_ns && replica_refresh(service, 0);

	while (fresh && promote_is_due(service) && base_clock_ns() < until_ns)
		fresh = replica_refresh(service, until_ns);
}

static int start_in_turn(struct service *service, bool again)
{
	struct replica_plan plan = replica_plan_begin();
	int code;

	if (!again)
		transients_clear(service);
	if (*replica_get(view->self, REPLICA_BANNED)) {
		base_str_print(service->why, sizeof(service->why), "its agent has banned it from "
			       "this node; run tocsin stop and tocsin start for this node after "
			       "fixing its data");
		return OCF_ERR_GENERIC;
	}
	if (!replica_current_start(service)) {
		base_str_print(service->why, sizeof(service->why), "it cannot give up its score");
		return OCF_ERR_GENERIC;
	}
	plan.nodes[REPLICA_START] = view->self;
	replica_notify(service, &plan, false, REPLICA_START, others());
	replica_report_remove(service);
	service_log(service, "start");
	code = service_agent_call(service, "start", service->start_ns, 0);
	if (code)
		return code;
	replica_refresh(service, 0);
	replica_role_set(service, CONF_REPLICA_REPLICA, false);
	replica_notify(service, &plan, true, REPLICA_START, others() | view->self);
	return 0;
}

int replica_start(struct service *service, bool again)
{
	u64 until_ns = base_clock_ns() + service->start_ns;
	int code = OCF_ERR_GENERIC;
	bool ready = false;

	if (!replica_lock(service))
		return code;
	replica_view.fresh = false;
	while (!ready && base_clock_ns() < until_ns)
		ready = replica_refresh(service, until_ns) && view->self &&
			replica_turn_take(service, until_ns);
	if (ready)
		code = start_in_turn(service, again);
	else
		base_str_print(service->why, sizeof(service->why), "cmcld has no attributes for "
			       "it, or another replica was busy, for service_start_timeout");
	replica_turn_end(service);
	replica_unlock();
	return code;
}

/* ---- demote and stop ---- */

static int look(const struct service *service)
{
	struct service copy = *service;
	int code = service_agent_call(&copy, "monitor", service->monitor_timeout_ns,
				      service->monitor_interval_ns);

	return code == OCF_DEGRADED ? OCF_SUCCESS :
	       code == OCF_DEGRADED_PROMOTED ? OCF_RUNNING_PROMOTED : code;
}

/* Agents recover a crashed server before its demote or stop only if the plan starts it again. */
static struct replica_plan plan_down(bool stops)
{
	struct replica_plan plan = replica_plan_begin();
	u64 promoted = replica_role.role >= CONF_REPLICA_CHANGING ? view->self : 0;

	plan.master = (plan.master & ~view->self) | promoted;
	plan.slave = (plan.slave | view->self) & ~promoted;
	plan.nodes[REPLICA_DEMOTE] = promoted;
	plan.nodes[REPLICA_STOP] = stops || replica_role.failed ? view->self : 0;
	plan.nodes[REPLICA_START] = replica_role.failed ? view->self : 0;
	plan.nodes[REPLICA_PROMOTE] = replica_role.failed ? promoted : 0;
	return plan;
}

static bool demote(struct service *service, const struct replica_plan *plan)
{
	int code;

	/* The agent cannot end a commit that waits for a replica. */
	if (!replica_role.failed)
		replica_current_settle(service);
	replica_notify(service, plan, false, REPLICA_DEMOTE, others() | view->self);
	service_log(service, "demote");
	code = service_agent_down(service, true);
	if (code)
		service_log(service, "%s", service->why);
	if (!replica_role.failed && !replica_current_settle(service))
		code = OCF_ERR_GENERIC;
	replica_refresh(service, 0);
	replica_role_set(service, code ? CONF_REPLICA_CHANGING : CONF_REPLICA_REPLICA,
			 code || replica_role.failed);
	if (!code)
		replica_notify(service, plan, true, REPLICA_DEMOTE, others() | view->self);
	return !code;
}

static int stop(struct service *service, const struct replica_plan *plan)
{
	int code;

	replica_notify(service, plan, false, REPLICA_STOP, others() | view->self);
	service_log(service, "stop");
	code = service_agent_down(service, false);
	replica_refresh(service, 0);
	replica_role_set(service, code ? replica_role.role : CONF_REPLICA_NONE, code);
	/* Replicas of mariadb apply what they have received only after a demote. */
	if (!code && plan->nodes[REPLICA_DEMOTE] && replica_election_applies(service))
		replica_notify(service, plan, true, REPLICA_DEMOTE, others());
	if (!code)
		replica_notify(service, plan, true, REPLICA_STOP, others());
	return code;
}

/* The role is what the monitor finds if it is not known, or if the notifications depend on it. */
static void down_begin(struct service *service)
{
	bool promoted = replica_role.role >= CONF_REPLICA_CHANGING;
	int code;

	/* From here on cmhealthd sends no writers to this node. */
	if (promoted)
		replica_role_save(service, CONF_REPLICA_CHANGING, replica_role.failed);
	if (replica_refresh(service, 0))
		replica_turn_take(service, base_clock_ns() + TURN_PATIENCE_NS);
	if (replica_role.role && !replica_role.failed && !service->notify_ns)
		return;
	code = look(service);
	if (code == OCF_RUNNING_PROMOTED || code == OCF_FAILED_PROMOTED)
		promoted = true;
	replica_role.failed |= code != OCF_SUCCESS && code != OCF_RUNNING_PROMOTED;
	replica_role_set(service, promoted ? CONF_REPLICA_CHANGING : replica_role.role,
			 replica_role.failed);
}

/* The node is excluded, and the server has been killed: there is nobody to tell or to wait for. */
static int stop_alone(struct service *service)
{
	int code = service_agent_down(service, false);

	if (!code)
		replica_role_save(service, CONF_REPLICA_NONE, false);
	replica_unlock();
	return code;
}

int replica_stop(struct service *service)
{
	struct replica_plan plan;
	int code;

	if (!replica_lock(service))
		return OCF_ERR_GENERIC;
	if (base_purge_state())
		return stop_alone(service);
	down_begin(service);
	plan = plan_down(true);
	if (replica_role.role >= CONF_REPLICA_CHANGING) {
		demote(service, &plan);
		plan = plan_down(true);
	}
	code = stop(service, &plan);
	replica_turn_end(service);
	replica_unlock();
	return code;
}

/* The primary package still has its address, through which the replicas are fed. */
static void catch_up_await(const struct service *service)
{
	unsigned int seconds = conf_agent_find(service->agent).catch_up_s;

	if (!seconds || !others())
		return;
	service_log(service, "the replicas get %u s to fetch its last changes", seconds);
	service_wait(-1, base_clock_ns() + seconds * BASE_NS_PER_S);
}

/* Nobody else is promoted until a stop has followed a failed demote. */
static bool demote_or_stop(struct service *service)
{
	bool was_primary = replica_role.role == CONF_REPLICA_PRIMARY;
	struct replica_plan plan;

	down_begin(service);
	plan = plan_down(false);
	if (demote(service, &plan)) {
		if (was_primary && replica_role.failed)
			catch_up_await(service);
		else if (was_primary && service->notify_ns)
			replica_set(service, 0, REPLICA_FORMER, replica_node(view->self), NULL);
		if (was_primary && !replica_role.failed)
			replica_election_enter(service);
		return true;
	}
	plan = plan_down(true);
	if (!stop(service, &plan))
		return true;
	service_log(service, "%s", service->why);
	/* The watcher ends with the cgroup, which then cannot be entered any more. */
	service_child_enter(NULL);
	return service_cgroup_end(service) && !stop(service, &plan);
}

/* ---- promote ---- */

/* An agent that finds a better replica lowers its own score, and fails on purpose. */
static bool has_withdrawn(struct service *service, s32 former_score)
{
	return replica_refresh(service, 0) && replica_score(service, view->self) < former_score;
}

static int promote(struct service *service)
{
	struct replica_plan plan = replica_plan_begin();
	u64 former = replica_named(replica_get(0, REPLICA_FORMER)) & plan.slave & ~view->self;
	s32 score = replica_score(service, view->self);

	if (!replica_role.role || replica_role.failed || score < 0 ||
	    view->promoted & ~view->self) {
		service_log(service, "it can no longer be promoted");
		return ASSIST_PROMOTE_LATER;
	}
	/* To the agents, a demote and the promote that follows are one switchover. */
	plan.master = former;
	plan.slave = view->running & ~former;
	plan.nodes[REPLICA_DEMOTE] = former;
	plan.nodes[REPLICA_PROMOTE] = view->self;
	if (!replica_notify(service, &plan, false, REPLICA_PROMOTE, others() | view->self) ||
	    !replica_election_win(service) ||
	    !replica_role_set(service, CONF_REPLICA_CHANGING, false))
		return ASSIST_PROMOTE_LATER;
	if (replica_promote_call(service)) {
		service_log(service, "%s", service->why);
		replica_event(service, "replica-failed", service->why);
		return has_withdrawn(service, score) ? ASSIST_PROMOTE_LATER : EXIT_OTHER_NODE;
	}
	if (!replica_current_promote(service))
		return ASSIST_PROMOTE_LATER;
	replica_role_set(service, CONF_REPLICA_PRIMARY, false);
	if (*replica_get(0, REPLICA_FORMER))
		replica_set(service, 0, REPLICA_FORMER, NULL, NULL);
	replica_notify(service, &plan, true, REPLICA_PROMOTE, others() | view->self);
	return 0;
}

int replica_change(struct service *service, const char *path, bool up)
{
	static char note[BASE_PATH_MAX];
	int code, err;

	/* Without a note the replica is stopped. */
	if (!replica_lock_file(path, note) || (!up && replica_role.role < CONF_REPLICA_CHANGING))
		return up ? ASSIST_PROMOTE_LATER : 0;
	err = service_load(service, note);
	if (err) {
		fprintf(stderr, "cmservice: %s: %s\n", note, strerror(-err));
		return up ? EXIT_OTHER_NODE : 1;
	}
	service->note = note;
	service_agent_timeouts(service);
	/* What the agent starts belongs to the replica, and outlives the primary package. */
	err = service_child_enter(service->cgroup);
	if (!up)
		code = !demote_or_stop(service);
	else if (err || !replica_refresh(service, 0) ||
		 !replica_turn_take(service, base_clock_ns() + service->start_ns))
		code = ASSIST_PROMOTE_LATER;
	else
		code = promote(service);
	replica_turn_end(service);
	return code;
}

/* ---- monitor ---- */

/* Changes when the agent has to adapt to other replicas, or is asked for a copy. */
static u64 surroundings(void)
{
	const struct attribute copy = { .node = replica_node(view->self), .name = CONF_ATTR_COPY };
	u64 digest = view->primary * 31 + view->running +
		     pkg_name_digest(attribute_value(view->table, &copy) ?: "");
	const json_t *entry;
	size_t at;

	json_array_foreach(json_object_get(view->table, "attributes"), at, entry)
		if (!*base_json_text(entry, "node") &&
		    strncmp(base_json_text(entry, "name"), REPLICA_OWN, strlen(REPLICA_OWN)))
			digest += (u64)pkg_name_digest(base_json_text(entry, "name")) *
				  pkg_name_digest(base_json_text(entry, "value"));
	return digest;
}

static bool monitor(struct service *service)
{
	if (*replica_get(view->self, REPLICA_BANNED))
		return service_fail(service, ASSIST_CAUSE_MONITOR, "its agent has banned it from "
				    "this node");
	/* The primary package undoes a promote that has failed. */
	if (replica_role.role == CONF_REPLICA_CHANGING)
		return true;
	if (!replica_role.role || replica_role.failed)
		return service_fail(service, ASSIST_CAUSE_MONITOR, "it had failed at its demote");
	return service_agent_monitor(service, replica_role.role == CONF_REPLICA_PRIMARY);
}

/* Under the lock no step of this node is at work, so what an interrupted one left is mended. */
static bool attend(struct service *service)
{
	static u64 adapted, primary;

	replica_refresh(service, 0);
	replica_role_publish(service);
	replica_notice_serve(service);
	if (view->fresh && service->notify_ns &&
	    (view->lost || replica_named(replica_get(0, REPLICA_TURN)) & view->self)) {
		replica_turn_take(service, 0);
		replica_turn_end(service);
	}
	/* The promote would have to wait for the monitor. */
	if (primary && !view->primary && replica_score(service, view->self) >= 0) {
		adapted = surroundings();
		if (service->monitor_due_ns < base_clock_ns() + REPLICA_ROOM_NS)
			service->monitor_due_ns = base_clock_ns() + REPLICA_ROOM_NS;
	}
	/* A new primary first serves its clients, and gets ready for replicas. */
	if (adapted && view->primary & ~primary & ~view->self &&
	    replica_promote_is_preparable(service)) {
		adapted = surroundings();
		service->monitor_due_ns = base_clock_ns() + FOLLOW_PAUSE_NS;
	}
	primary = view->primary;
	if (base_clock_ns() < service->monitor_due_ns && adapted == surroundings() &&
	    replica_role.role && !replica_role.failed)
		return true;
	adapted = surroundings();
	if (!monitor(service)) {
		replica_refresh(service, 0);
		replica_role_set(service, replica_role.role, true);
		return false;
	}
	if (view->primary)
		replica_election_enter(service);
	service->monitor_due_ns = base_clock_ns() + service->monitor_interval_ns;
	return true;
}

bool replica_watch(struct service *service, u64 until_ns)
{
	for (;;) {
		json_int_t seen = base_json_int(view->table, "digest");
		bool well = replica_lock(service);
		u64 next_ns, marks_ns;

		if (!well)
			return false;
		well = attend(service);
		marks_ns = replica_current_attend(service);
		replica_unlock();
		if (!well || base_clock_ns() >= until_ns)
			return well;
		next_ns = replica_report_publish(service);
		if (next_ns > service->monitor_due_ns)
			next_ns = service->monitor_due_ns;
		if (next_ns > marks_ns)
			next_ns = marks_ns;
		/* What attend() has read may need it again. */
		if (seen == base_json_int(view->table, "digest"))
			replica_refresh(service, next_ns < until_ns ? next_ns : until_ns);
	}
}
