// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_override.h"
#include "cmclconfd_arbiter.h"
#include "cmclconfd_heirs.h"
#include "cmclconfd_running.h"
#include "cmclconfd_store.h"

#include <unistd.h>

#include <base/base_json.h>
#include <conf/conf_lun.h>
#include <conf/conf_step.h>

/* Each address of each dead node costs half a second. */
#define LOOK_NS		(300 * BASE_NS_PER_S)
#define PAUSE_US	500000
#define REFUSED		"nothing was started: "

/**
 * struct override
 * @stopped: the nodes whose cmcld has to be started again
 * @staged: those with an unfinished change of the configuration
 * @arbiter: this node can get the arbiter's vote
 */
struct override {
	struct ipc_job *job;
	struct clconfd_handover *handover;
	struct member_ids nodes, off, stopped, staged;
	json_t *notes;
	bool arbiter;
};

static struct clconfd_voter *voter_of(const struct override *o, u16 id)
{
	const struct conf *conf = o->handover->conf;

	return &o->handover->voter[conf_node_by_id(conf, id) - conf->cluster.node];
}

/* Takes @args over. */
static int node_ask(struct override *o, u16 id, const char *op, json_t *args)
{
	struct clconfd_call *call = &voter_of(o, id)->call;

	clconfd_call_clear(call);
	call->op = op;
	call->args = args;
	call->timeout_ns = LOOK_NS + o->handover->conf->cluster.fencing.timeout_ns;
	clconfd_call_run(clconfd_of(o->job), call);
	return call->error;
}

/* ---- checks ---- */

static int nodes_check(struct override *o)
{
	for (u16 i = 0; i < o->handover->configured.count; i++) {
		struct clconfd_voter *voter = &o->handover->voter[i];
		const char *name = voter->call.node;
		u16 id = o->handover->configured.id[i];

		if (voter->answers && member_ids_hold(&o->off, id))
			return ipc_job_fail(o->job, EBUSY, REFUSED "node %s is not powered off: it "
					    "answers. Name it with -n instead", name);
		if (!voter->answers && member_ids_hold(&o->nodes, id))
			return ipc_job_fail(o->job, EREMOTEIO, REFUSED "node %s does not report "
					    "its last membership: %s", name, voter->call.text);
		if (voter->answers && !member_ids_hold(&o->nodes, id))
			return ipc_job_fail(o->job, EBUSY, REFUSED "node %s is up, and has to take "
					    "part; add -n %s", name, name);
	}
	return 0;
}

static int life_check(struct override *o, u16 id)
{
	const struct clconfd_call *call = &voter_of(o, id)->call;
	json_t *args = utf8_pack("{s:O}", "nodes", json_object_get(o->job->args, "powered_off"));
	const char *note;

	ipc_job_progress(o->job, "%s checks that the other nodes are silent", call->node);
	if (node_ask(o, id, "alive", args))
		return ipc_job_fail(o->job, EREMOTEIO, REFUSED "node %s: %s", call->node,
				    call->text);
	if (json_object_get(call->result, "sign"))
		return ipc_job_fail(o->job, EBUSY, REFUSED "node %s is not powered off, as %s "
				    "finds: %s. Repair its network, or switch it off",
				    base_json_text(call->result, "node"), call->node,
				    base_json_text(call->result, "sign"));
	note = base_json_text(call->result, "note");
	if (*note)
		json_array_append_new(o->notes, utf8_sprintf("%s: %s", call->node, note));
	if (!strcmp(call->node, clconfd_of(o->job)->options.node))
		o->arbiter = base_json_flag(call->result, "arbiter");
	return 0;
}

/* Return: -EALREADY if the node is a member with a lease. An idle member without one can stop. */
static int member_check(struct override *o, u16 id)
{
	struct clconfd_call *call = &voter_of(o, id)->call;
	const json_t *isolation;

	if (!voter_of(o, id)->runs || !clconfd_running_member(o->job, call))
		return 0;
	isolation = json_object_get(call->result, "isolation");
	if (!base_json_flag(isolation, "isolated"))
		return -EALREADY;
	if (!strcmp(base_json_text(isolation, "mode"), "idle"))
		return 0;
	return ipc_job_fail(o->job, EBUSY, REFUSED "node %s is isolated, and its packages are "
			    "frozen; reboot it, then repeat this command", call->node);
}

/* A member with a lease has missed no change. */
static bool has_member(struct override *o)
{
	for (u16 i = 0; i < o->nodes.count; i++) {
		struct clconfd_voter *voter = voter_of(o, o->nodes.id[i]);

		if (voter->runs && clconfd_running_member(o->job, &voter->call) &&
		    !base_json_flag(json_object_get(voter->call.result, "isolation"), "isolated"))
			return true;
	}
	return false;
}

/* The lost nodes may have changed the configuration without these nodes (rule 27). */
static int generation_check(struct override *o)
{
	const struct conf *conf = o->handover->conf;
	u64 noted = clconfd_arbiter_generation(clconfd_of(o->job), conf, 0);

	if (!noted && !(o->arbiter && conf_has_lock_lun(conf)) && !has_member(o))
		json_array_append_new(o->notes, utf8_sprintf(
			"it is not known whether the other nodes have changed the configuration "
			"since generation %llu", (unsigned long long)conf->cluster.generation));
	if (noted <= conf->cluster.generation)
		return 0;
	return ipc_job_fail(o->job, ESTALE, REFUSED "the configuration was changed while this node "
			    "was away: the %s has noted generation %llu, and this node has %llu. "
			    "Start a node that has the change, or copy its /etc/tocsin/cmclconfig "
			    "here. To give the change up, see "
			    "lost-site.rst", conf_arbiter_name(conf), (unsigned long long)noted,
			    (unsigned long long)conf->cluster.generation);
}

static int each_node(struct override *o, int (*step)(struct override *o, u16 id))
{
	int err = 0;

	for (u16 i = 0; i < o->nodes.count && !err; i++)
		err = step(o, o->nodes.id[i]);
	return err;
}

/* ---- the handover ---- */

static int cmcld_stop(struct override *o, u16 id)
{
	const struct clconfd_voter *voter = voter_of(o, id);

	if (voter->runs)
		member_ids_add(&o->stopped, id);
	if (!node_ask(o, id, "ping", NULL) && json_object_get(voter->call.result, "staged"))
		member_ids_add(&o->staged, id);
	if (!node_ask(o, id, "stop-cmcld", NULL))
		return 0;
	return ipc_job_fail(o->job, EREMOTEIO, REFUSED "node %s: %s", voter->call.node,
			    voter->call.text);
}

static void refuse_unnamed(struct override *o)
{
	const struct clconfd_handover *handover = o->handover;

	for (u16 i = 0; i < handover->configured.count && !o->job->error; i++) {
		const char *name = handover->voter[i].call.node;
		u16 id = handover->configured.id[i];

		if (!member_ids_hold(&o->nodes, id) && !member_ids_hold(&o->off, id))
			ipc_job_fail(o->job, EPERM, REFUSED "node %s does not answer, and might "
				     "run the cluster. If it is powered off too, add "
				     "--powered-off %s", name, name);
	}
	if (!o->job->error)
		ipc_job_fail(o->job, EAGAIN, REFUSED "a node was lost or started meanwhile; "
			     "try again");
}

static int staged_drop(struct override *o, u16 id)
{
	const struct clconfd_call *call = &voter_of(o, id)->call;

	if (!member_ids_hold(&o->staged, id))
		return 0;
	if (node_ask(o, id, "drop-staged", NULL))
		return ipc_job_fail(o->job, EREMOTEIO, REFUSED "node %s: %s", call->node,
				    call->text);
	json_array_append_new(o->notes, utf8_sprintf(
		"%s: an unfinished change of the configuration was dropped", call->node));
	return 0;
}

static void hand_over(struct override *o)
{
	struct clconfd_handover *handover = o->handover;
	char text[CLCONFD_TEXT_MAX];
	int err;

	clconfd_handover_read(handover, &o->nodes);
	if (o->arbiter)
		clconfd_handover_query(handover, &handover->rule.census);
	/* The number of a dropped generation must not be used again, so a quorum is not enough. */
	if (o->staged.count)
		handover->rule.voters.count = 0;
	err = member_handover_override(&handover->rule, &handover->configured, &o->off);
	if (err == -EPERM)
		refuse_unnamed(o);
	if (err)
		return;
	base_log(BASE_LOG_WARNING, "the administrator states that these nodes are powered off: %s; "
		 "the others go on with epoch %llu",
		 clconfd_ids_print(handover->conf, &o->off, ", ", text),
		 (unsigned long long)handover->rule.value.view.epoch);
	err = o->staged.count ? 0 : clconfd_heirs_configure(handover, text);
	err = err ?: clconfd_handover_accept(handover, text);
	err = err ?: clconfd_handover_commit(handover, text);
	if (err)
		ipc_job_fail(o->job, -err, REFUSED "%s; try again", text);
	else
		each_node(o, staged_drop);
}

static void override(struct override *o)
{
	/* The new view forgets the old members, so their queued writes are awaited here. */
	u64 safe_ns = base_clock_ns() + conf_takeover_wait_ns(o->handover->conf);

	clconfd_handover_read(o->handover, &o->handover->configured);
	if (nodes_check(o) || each_node(o, life_check) || generation_check(o))
		return;
	while (base_clock_ns() < safe_ns) {
		ipc_job_progress(o->job, "waiting until the leases of the other nodes have ended");
		usleep(PAUSE_US);
	}
	clconfd_handover_read(o->handover, &o->handover->configured);
	if (!nodes_check(o) && !each_node(o, member_check) && !each_node(o, cmcld_stop))
		hand_over(o);
	/* Not left to the command, which may have been interrupted. */
	for (u16 i = 0; i < o->stopped.count; i++)
		node_ask(o, o->stopped.id[i], "start-cmcld", NULL);
}

static void run_override(struct ipc_job *job)
{
	struct override o = { .job = job, .handover = clconfd_handover_open(job) };

	if (o.handover) {
		o.nodes = clconfd_ids_named(o.handover->conf, json_object_get(job->args, "nodes"));
		o.off = clconfd_ids_named(o.handover->conf,
					  json_object_get(job->args, "powered_off"));
	}
	o.notes = json_array();
	job->result = utf8_pack("{s:o}", "notes", o.notes);
	if (o.nodes.count && o.off.count)
		override(&o);
	else
		ipc_job_fail(job, EINVAL, "nodes and powered_off must name configured nodes");
	clconfd_handover_close(o.handover);
}

void clconfd_override(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_override };

	clconfd_job_start(&job);
}

void clconfd_override_drop(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	int err = *daemon->active ? -EBUSY : clconfd_store_abort(daemon);

	if (err)
		ipc_reply_error(request, -err, "its unfinished change of the configuration cannot "
				"be dropped: %s", strerror(-err));
	else
		ipc_reply_result(request, json_object());
}
