// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_removal.h"

#include <conf/conf_lun.h>

static struct member_ids staying_of(const struct conf *old, const struct conf *next)
{
	struct member_ids ids = { 0 };

	for (u16 i = 0; i < old->cluster.node_count; i++)
		if (conf_node_by_name(next, old->cluster.node[i].name))
			member_ids_add(&ids, old->cluster.node[i].id);
	return ids;
}

/* Asks a node that has not reported its votes whether cmcld runs: its disk may be unreadable. */
static void silent_ping(struct clconfd_handover *handover, struct clconfd_voter *voter)
{
	struct clconfd_call call = voter->call, *asked = &call;

	if (voter->answers)
		return;
	call.op = "ping";
	call.args = NULL;
	call.result = NULL;
	clconfd_call_poll(clconfd_of(handover->job), &asked, 1);
	voter->runs = json_is_true(json_object_get(call.result, "cmcld"));
	clconfd_call_clear(&call);
}

/* What the nodes say must not contradict the request. */
static int nodes_check(struct clconfd_handover *handover, const struct member_ids *staying,
		       const struct member_ids *off)
{
	for (u16 i = 0; i < handover->configured.count; i++) {
		struct clconfd_voter *voter = &handover->voter[i];
		const char *name = voter->call.node;
		const char *detached = json_string_value(json_object_get(voter->call.result,
									 "detached"));
		u16 id = handover->configured.id[i];

		silent_ping(handover, voter);
		if (voter->answers && member_ids_hold(off, id))
			return ipc_job_fail(handover->job, EBUSY, "nothing was changed: node %s "
					    "answers, so it is not powered off; leave out "
					    "--powered-off %s", name, name);
		if (voter->runs)
			return ipc_job_fail(handover->job, EBUSY, "nothing was changed: cmcld runs "
					    "on node %s; run tocsin stop %s first", name, name);
		if (detached && !member_ids_hold(staying, id))
			return ipc_job_fail(handover->job, EBUSY, "nothing was changed: package %s "
					    "is detached on %s, as far as that node knows; keep %s "
					    "in the cluster file", detached, name, name);
		if (!voter->answers && member_ids_hold(staying, id))
			return ipc_job_fail(handover->job, EREMOTEIO, "nothing was changed: node "
					    "%s does not report its last membership (%s); repair "
					    "it, or remove nodes while the cluster runs",
					    name, voter->call.text);
	}
	return 0;
}

static void refuse(const struct clconfd_handover *handover)
{
	const struct member_handover *rule = &handover->rule;
	char names[CLCONFD_TEXT_MAX], options[CLCONFD_TEXT_MAX];
	struct member_ids absent = { 0 };

	for (u16 i = 0; i < handover->configured.count; i++)
		if (!handover->voter[i].answers)
			member_ids_add(&absent, handover->configured.id[i]);
	ipc_job_fail(handover->job, EPERM, "nothing was changed: the nodes that answer are not a "
		     "majority of the last members%s, so a second cluster could run on %s. Repair "
		     "what does not answer. Only if you have made sure that it is powered off and "
		     "stays off, add --powered-off %s",
		     rule->census.arbiter_answered ? "" :
		     handover->conf->cluster.qs.host ? " without the quorum server" :
		     conf_has_lock_lun(handover->conf) ? " without the lock LUN" : "",
		     clconfd_ids_print(handover->conf, &absent, ", ", names),
		     clconfd_ids_print(handover->conf, &absent, " --powered-off ", options));
}

static int check(struct clconfd_handover *handover, const struct conf *next)
{
	struct member_ids staying = staying_of(handover->conf, next);
	struct member_ids off = clconfd_ids_named(
		handover->conf, json_object_get(handover->job->args, "powered_off"));
	struct member_handover *rule = &handover->rule;
	char names[CLCONFD_TEXT_MAX];
	int err;

	if (!staying.count || staying.count == handover->configured.count)
		return -EALREADY;
	ipc_job_progress(handover->job, "asking the nodes for their last membership");
	clconfd_handover_read(handover, &handover->configured);
	if (nodes_check(handover, &staying, &off))
		return -EINVAL;
	clconfd_handover_query(handover, &rule->census);
	err = member_handover_remove(rule, &handover->configured, &staying, &off);
	if (err == -EPERM)
		refuse(handover);
	else if (off.count)
		base_log(BASE_LOG_WARNING, "the administrator states that these nodes are powered "
			 "off: %s", clconfd_ids_print(handover->conf, &off, ", ", names));
	return err;
}

bool clconfd_removal_check(struct ipc_job *job, const struct conf *next,
			   struct clconfd_handover **handover)
{
	int err;

	*handover = clconfd_handover_open(job);
	if (!*handover)
		return !json_array_size(json_object_get(job->args, "retired")) ||
		       !ipc_job_fail(job, EIO, "nothing was changed: the installed configuration "
				     "cannot be read");
	err = check(*handover, next);
	if (err) {
		clconfd_handover_close(*handover);
		*handover = NULL;
	}
	return !err || err == -EALREADY;
}
