// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Notifications.  One node at a time has the turn, and carries out a plan: for each action it
 * posts a notice as an attribute, and waits until each running replica has called notify and
 * has written the notice's serial number back.
 */
#include "cmservice_election.h"
#include "cmservice_hooks.h"
#include "cmservice_replica.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define NOTIFY		"OCF_RESKEY_CRM_meta_notify_"
#define SERIAL_DIGITS	8
/* Beside the timeouts of the agent's actions on the other node. */
#define ANSWER_NS	(10 * BASE_NS_PER_S)

struct notice {
	char serial[SERIAL_DIGITS + 1];
	unsigned int post, action;
	struct replica_plan plan;
};

static const char *const action_names[REPLICA_ACTIONS] = { "start", "stop", "promote", "demote" };

/* ---- the environment ---- */

/* With @plan NULL the variables are removed.  Pacemaker's empty list is one blank. */
static void list_export(const struct service *service, const struct replica_plan *plan,
			const char *name, u64 set)
{
	for (int resource = 0; resource < 2; resource++) {
		char variable[80];

		base_str_print(variable, sizeof(variable), NOTIFY "%s_%s", name,
			       resource ? "resource" : "uname");
		if (plan)
			replica_list_export(variable, set, resource ? service->name : NULL, " ");
		else
			unsetenv(variable);
	}
}

static void plan_export(const struct service *service, const struct replica_plan *plan)
{
	const struct replica_plan own = plan ? *plan : (struct replica_plan){ 0 };
	u64 all = replica_view.count ? ~0ULL >> (64 - replica_view.count) : 0;

	for (int i = 0; i < REPLICA_ACTIONS; i++)
		list_export(service, plan, action_names[i], own.nodes[i] & all);
	list_export(service, plan, "master", own.master & all);
	list_export(service, plan, "promoted", own.master & all);
	list_export(service, plan, "slave", own.slave & all);
	list_export(service, plan, "unpromoted", own.slave & all);
	list_export(service, plan, "active", (own.master | own.slave) & all);
	list_export(service, plan, "inactive", all & ~(own.master | own.slave));
}

/* notify cannot refuse anything. */
static void notice_call(struct service *service, const struct notice *notice)
{
	u64 follow_ns = notice->post && notice->action == REPLICA_PROMOTE ?
			service_hooks_of(service)->follow_s * BASE_NS_PER_S : 0;
	struct service copy = *service;

	setenv(NOTIFY "type", notice->post ? "post" : "pre", 1);
	setenv(NOTIFY "operation", action_names[notice->action], 1);
	if (service_agent_call(&copy, "notify", follow_ns ?: service->notify_ns, 0))
		service_log(service, "ignored: %s", copy.why);
	unsetenv(NOTIFY "type");
	unsetenv(NOTIFY "operation");
	if (!notice->post && notice->action == REPLICA_PROMOTE)
		replica_election_publish(service);
}

/* ---- the replicas that are notified ---- */

/* The node that has the turn, unless it can no longer use it. */
static u64 turn_holder(void)
{
	return replica_named(replica_get(0, REPLICA_TURN)) & replica_view.acting;
}

static bool notice_read(const struct service *service, struct notice *n)
{
	struct replica_plan *plan = &n->plan;

	return service->notify_ns && turn_holder() & ~replica_view.self &&
	       replica_view.running & replica_view.self &&
	       sscanf(replica_get(0, REPLICA_NOTICE), "%8s %u %u %" SCNx64 " %" SCNx64 " %" SCNx64
		      " %" SCNx64 " %" SCNx64 " %" SCNx64, n->serial, &n->post, &n->action,
		      &plan->master, &plan->slave, &plan->nodes[0], &plan->nodes[1],
		      &plan->nodes[2], &plan->nodes[3]) == 9 && n->action < REPLICA_ACTIONS &&
	       strcmp(n->serial, replica_get(replica_view.self, REPLICA_NOTICED));
}

void replica_notice_serve(struct service *service)
{
	struct notice notice;

	if (!replica_view.fresh || !notice_read(service, &notice))
		return;
	plan_export(service, &notice.plan);
	notice_call(service, &notice);
	plan_export(service, NULL);
	replica_set(service, replica_view.self, REPLICA_NOTICED, notice.serial, NULL);
	replica_refresh(service, 0);
}

/* ---- the node that acts ---- */

static u64 silent_among(u64 set, const char *serial)
{
	u64 silent = 0;

	for (; set; set &= set - 1)
		if (strcmp(replica_get(set, REPLICA_NOTICED), serial))
			silent |= set & -set;
	return silent;
}

static bool answers_await(struct service *service, const char *serial, u64 others)
{
	u64 until_ns = base_clock_ns() + service->monitor_timeout_ns + service->notify_ns +
		       ANSWER_NS;
	u64 silent = others;

	for (u64 wait_ns = 0; silent && replica_refresh(service, wait_ns); wait_ns = until_ns) {
		silent = silent_among(others, serial) & replica_view.running & replica_view.acting;
		if (silent && base_clock_ns() >= until_ns) {
			service_log(service, "node %s has not answered a notification",
				    replica_node(silent));
			break;
		}
	}
	return !silent && !(others & ~replica_view.running);
}

bool replica_notify(struct service *service, const struct replica_plan *plan, bool post,
		    enum replica_action action, u64 targets)
{
	struct notice notice = { .post = post, .action = action };
	u64 others = targets & ~replica_view.self;
	char text[160];
	bool posted;

	if (!service->notify_ns)
		return true;
	base_str_print(notice.serial, sizeof(notice.serial), "%08x", (u32)base_random_u64());
	base_str_print(text, sizeof(text), "%s %d %d %" PRIx64 " %" PRIx64 " %" PRIx64 " %" PRIx64
		       " %" PRIx64 " %" PRIx64, notice.serial, post, action, plan->master,
		       plan->slave, plan->nodes[0], plan->nodes[1], plan->nodes[2], plan->nodes[3]);
	posted = others && replica_view.fresh && turn_holder() & replica_view.self &&
		 !replica_set(service, 0, REPLICA_NOTICE, text, NULL);
	plan_export(service, plan);
	if (targets & replica_view.self)
		notice_call(service, &notice);
	return !others || (posted && answers_await(service, notice.serial, others));
}

struct replica_plan replica_plan_begin(void)
{
	return (struct replica_plan){
		.master = replica_view.promoted,
		.slave = replica_view.running & ~replica_view.promoted,
	};
}

/* A lost replica counts as demoted and stopped; it is in the lists, and is not called. */
static void lost_announce(struct service *service)
{
	struct replica_plan plan = replica_plan_begin();
	const u64 lost = replica_view.lost, targets = replica_view.running;
	char role[CONF_NODES_MAX][32];

	for (u16 i = 0; i < replica_view.count; i++)
		base_str_print(role[i], sizeof(role[i]), "%s",
			       replica_get(1ULL << i, CONF_ATTR_ROLE));
	plan.master |= replica_view.lost_promoted;
	plan.slave |= lost & ~replica_view.lost_promoted;
	plan.nodes[REPLICA_DEMOTE] = replica_view.lost_promoted;
	plan.nodes[REPLICA_STOP] = lost;
	for (int post = 0; post < 2 && plan.nodes[REPLICA_DEMOTE]; post++)
		replica_notify(service, &plan, post, REPLICA_DEMOTE, targets);
	for (int post = 0; post < 2; post++)
		replica_notify(service, &plan, post, REPLICA_STOP, targets);
	for (u64 set = lost; set; set &= set - 1)
		replica_set(service, set, CONF_ATTR_ROLE, NULL, role[__builtin_ctzll(set)]);
	replica_refresh(service, 0);
}

static bool turn_try(struct service *service)
{
	char former[CONF_NAME_MAX + 1];

	if (!replica_view.fresh || !replica_view.self || turn_holder() & ~replica_view.self)
		return false;
	base_str_print(former, sizeof(former), "%s", replica_get(0, REPLICA_TURN));
	/* A holder that was lost may have left its notice. */
	if (*replica_get(0, REPLICA_NOTICE))
		replica_set(service, 0, REPLICA_NOTICE, NULL, replica_get(0, REPLICA_NOTICE));
	return !replica_set(service, 0, REPLICA_TURN, replica_node(replica_view.self), former) &&
	       replica_refresh(service, 0);
}

bool replica_turn_take(struct service *service, u64 until_ns)
{
	if (!service->notify_ns)
		return true;
	/* Whoever has the turn may be waiting for this node. */
	for (replica_notice_serve(service); !turn_try(service); replica_notice_serve(service)) {
		u64 soon_ns = base_clock_ns() + BASE_NS_PER_S;

		/* A node that has left the package's list never gets the turn. */
		if (base_clock_ns() >= until_ns || !replica_refresh(service, soon_ns) ||
		    !replica_view.self)
			return false;
	}
	if (replica_view.lost)
		lost_announce(service);
	return true;
}

void replica_turn_end(const struct service *service)
{
	if (!service->notify_ns)
		return;
	plan_export(service, NULL);
	if (!replica_refresh(service, 0) ||
	    !(replica_named(replica_get(0, REPLICA_TURN)) & replica_view.self))
		return;
	replica_set(service, 0, REPLICA_NOTICE, NULL, NULL);
	replica_set(service, 0, REPLICA_TURN, NULL, replica_node(replica_view.self));
	replica_refresh(service, 0);
}
