// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_halted.h"
#include "cmclconfd_heirs.h"
#include "cmclconfd_role.h"
#include "cmclconfd_running.h"

#include <unistd.h>

#include <conf/conf_lun.h>

/* A cmcld answers that it has left, and then ends. */
#define ENDING_NS	(5 * BASE_NS_PER_S)
#define LOOK_US		50000
#define ATTEMPTS	3

/* Reads the disks of all nodes, and leaves them read. */
static int hand_over(struct clconfd_handover *handover, char why[CLCONFD_TEXT_MAX])
{
	int err = -ESTALE;

	for (int i = 0; i < ATTEMPTS && (err == -ESTALE || err == -EBUSY); i++) {
		clconfd_handover_read(handover, &handover->configured);
		base_str_print(why, CLCONFD_TEXT_MAX, "too few of the other nodes answer");
		err = member_handover_halt(&handover->rule, &handover->configured);
		if (!err)
			err = clconfd_heirs_configure(handover, why);
		if (!err)
			err = clconfd_handover_accept(handover, why);
		if (!err)
			err = clconfd_handover_commit(handover, why);
	}
	if (!err)
		base_log(BASE_LOG_NOTICE, "the cluster is halted: any majority of its nodes may "
			 "start it (epoch %llu)",
			 (unsigned long long)handover->rule.value.view.epoch);
	return err;
}

/* ---- after a halt ---- */

static void await_end(struct clconfd_handover *handover, const struct member_ids *nodes)
{
	u64 until_ns = base_clock_ns() + ENDING_NS;
	struct member_ids running = *nodes;

	for (;;) {
		clconfd_handover_read(handover, &running);
		running.count = 0;
		for (u16 i = 0; i < handover->configured.count; i++)
			if (handover->voter[i].runs)
				member_ids_add(&running, handover->configured.id[i]);
		if (!running.count || base_clock_ns() > until_ns)
			return;
		usleep(LOOK_US);
	}
}

/* Of the one disk that was read. Its last view may be on it as a value only. */
static bool was_last(const struct member_handover *rule)
{
	const struct member_census *census = &rule->census;
	const struct core_view *view = &census->committed;

	for (u16 i = 0; i < census->seen_count; i++)
		if (census->seen[i].view.epoch > view->epoch)
			view = &census->seen[i].view;
	return view->count == 1 && member_ids_hold(&rule->voters, view->member[0].id);
}

static void halted(struct clconfd_handover *handover)
{
	const char *name = json_string_value(json_object_get(handover->job->args, "node"));
	const struct conf_node *node = name ? conf_node_by_name(handover->conf, name) : NULL;
	char why[CLCONFD_TEXT_MAX];
	int err;

	if (node) {
		await_end(handover, &(struct member_ids){ .count = 1, .id = { node->id } });
		if (!was_last(&handover->rule))
			return;
	}
	await_end(handover, &handover->configured);
	err = hand_over(handover, why);
	if (err && err != -EALREADY)
		json_object_set_new(handover->job->result, "note", utf8_sprintf(
			"warning: the cluster may be unable to start without %s: %s",
			node ? node->name : "the node that left last", why));
}

/* ---- before a start ---- */

/* Would a formation of @nodes be allowed, by the disks as they were read? */
static bool allowed(const struct clconfd_handover *handover, const struct member_ids *nodes,
		    struct member_handover *form)
{
	memset(form, 0, sizeof(*form));
	for (u16 i = 0; i < handover->configured.count; i++)
		if (member_ids_hold(nodes, handover->configured.id[i]) && handover->voter[i].held)
			member_handover_add(form, handover->configured.id[i],
					    &handover->voter[i].disk);
	if (nodes->count == handover->configured.count ||
	    member_census_allows(&form->census, &form->voters, &form->verdict))
		return true;
	clconfd_handover_query(handover, &form->census);
	return member_census_allows(&form->census, &form->voters, &form->verdict);
}

static struct member_ids answering(const struct clconfd_handover *handover)
{
	struct member_ids ids = { 0 };

	for (u16 i = 0; i < handover->configured.count; i++)
		if (handover->voter[i].answers)
			member_ids_add(&ids, handover->configured.id[i]);
	return ids;
}

static json_t *refusal(const struct clconfd_handover *handover, const struct member_ids *nodes,
		       struct member_handover *form)
{
	struct member_ids up = answering(handover), none = { 0 }, last = none, down = none;
	const char *arbiter = conf_arbiter_name(handover->conf);
	bool silent = arbiter && !form->census.arbiter_answered;
	char names[CLCONFD_TEXT_MAX], off[CLCONFD_TEXT_MAX], cause[2 * CLCONFD_TEXT_MAX];

	base_str_print(cause, sizeof(cause), "these nodes have no record of an earlier cluster, so "
		       "all configured nodes are needed");
	if (form->verdict.lacking) {
		last = clconfd_ids_absent(form->verdict.lacking, &none);
		base_str_print(cause, sizeof(cause), "a majority of %s is needed, or a second "
			       "cluster might form%s%s%s%s",
			       clconfd_ids_print(handover->conf, &last, ", ", names),
			       form->voters.count < nodes->count ?
			       "; a node without a recorded membership does not count" : "",
			       silent ? "; the " : "", silent ? arbiter : "",
			       !silent ? "" : conf_has_lock_lun(handover->conf) ?
			       " cannot be used, see cmdisklock check" : " does not answer");
	}
	if (up.count > nodes->count && allowed(handover, &up, form)) {
		json_object_set_new(handover->job->result, "advised", json_true());
		return utf8_sprintf("%s; run tocsin start --cluster -f -n %s", cause,
				    clconfd_ids_print(handover->conf, &up, " -n ", names));
	}
	for (u16 i = 0; i < handover->configured.count; i++)
		if (!handover->voter[i].answers)
			member_ids_add(&down, handover->configured.id[i]);
	return utf8_sprintf("%s. Repair what is missing, or see lost-site.rst. Only if the other "
			    "nodes are powered off, run tocsin start --cluster -n %s "
			    "--powered-off %s", cause,
			    clconfd_ids_print(handover->conf, &up, " -n ", names),
			    clconfd_ids_print(handover->conf, &down, " --powered-off ", off));
}

static bool any_member(struct clconfd_handover *handover)
{
	for (u16 i = 0; i < handover->configured.count; i++)
		if (handover->voter[i].runs &&
		    clconfd_running_member(handover->job, &handover->voter[i].call))
			return true;
	return false;
}

static void may_form(struct clconfd_handover *handover)
{
	struct member_ids nodes = clconfd_ids_named(handover->conf,
						    json_object_get(handover->job->args, "nodes"));
	struct member_handover form;
	char why[CLCONFD_TEXT_MAX];

	clconfd_handover_read(handover, &nodes);
	/* If a node does not answer, the formation decides. */
	if (answering(handover).count < nodes.count || allowed(handover, &nodes, &form))
		return;
	clconfd_handover_read(handover, &handover->configured);
	if (any_member(handover))
		return;
	if (2 * nodes.count + form.census.arbiter_answered > handover->configured.count &&
	    !hand_over(handover, why) && allowed(handover, &nodes, &form))
		return;
	json_object_set_new(handover->job->result, "refusal", refusal(handover, &nodes, &form));
}

/* ---- requests ---- */

static void run(struct ipc_job *job, void (*work)(struct clconfd_handover *handover))
{
	struct clconfd_handover *handover = clconfd_handover_open(job);
	char why[CLCONFD_TEXT_MAX] = "no cluster is configured on this node";
	json_t *granted = NULL;

	if (handover)
		granted = clconfd_role_args(job->request, handover->conf,
					    clconfd_of(job)->options.node, "haltcl", NULL, why);
	if (granted) {
		job->result = json_object();
		work(handover);
	} else {
		ipc_job_fail(job, handover ? EACCES : ENOENT, "%s", why);
	}
	json_decref(granted);
	clconfd_handover_close(handover);
}

static void run_halted(struct ipc_job *job)
{
	run(job, halted);
}

static void run_may_form(struct ipc_job *job)
{
	run(job, may_form);
}

static void start(struct ipc_request *request, json_t *args, void *arg,
		  void (*work)(struct ipc_job *job))
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = work };

	if (clconfd_jobs_room(arg, request))
		clconfd_job_start(&job);
	else
		ipc_reply_error(request, EBUSY, "too many requests at once; try again");
}

void clconfd_halted(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, arg, run_halted);
}

void clconfd_may_form(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, arg, run_may_form);
}
