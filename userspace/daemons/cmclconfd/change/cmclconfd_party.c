// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_party.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <unistd.h>

#include <base/base_json.h>
#include <conf/conf_step.h>

/* Scripts that validate may each take a minute. */
#define VERIFY_TIMEOUT_NS	(600 * BASE_NS_PER_S)
#define EXCLUSION_NS_MAX	(15 * BASE_NS_PER_S)
#define LOOK_US			200000
#define KINDS_OF_ALL		(CONF_STEP_NODES | CONF_STEP_PATHS | CONF_STEP_INTERFACES)

/* The waits of an unfinished change of the timing do not count: any change ends them. */
static bool timeouts_differ(const struct conf_cluster *a, const struct conf_cluster *b)
{
	return a->member_timeout_ns != b->member_timeout_ns || a->interval_ns != b->interval_ns ||
	       a->toc_margin_ns != b->toc_margin_ns;
}

/* A node without a configuration cannot tell what changes. */
static void step_classify(struct clconfd_party *party)
{
	const struct conf *old = clconfd_conf_installed(clconfd_of(party->job));

	party->kinds = old ? conf_step_kinds(old, party->conf) : CONF_STEP_NODES;
	party->retimes = old && timeouts_differ(&old->cluster, &party->conf->cluster);
	party->old = old;
}

struct clconfd_party *clconfd_party_open(struct ipc_job *job)
{
	struct clconfd_party *party = calloc(1, sizeof(*party));
	const char *reason = "out of memory";

	if (party)
		party->conf = clconfd_conf_decode(job->data, job->size, &reason);
	if (!party || !party->conf) {
		ipc_job_fail(job, EINVAL, "the configuration: %s", reason);
		free(party);
		return NULL;
	}
	party->job = job;
	party->reasons = json_object();
	step_classify(party);
	party->id = json_string_value(json_object_get(job->args, "id"));
	party->count = party->conf->cluster.node_count;
	party->self = party->count;
	for (unsigned int i = 0; i < party->count; i++) {
		clconfd_call_init(&party->call[i], party->conf,
				  &party->conf->cluster.node[i]);
		party->call[i].change = party->id;
		if (!strcmp(party->call[i].node, clconfd_of(job)->options.node))
			party->self = i;
	}
	if (clconfd_call_possible(job, party->call, party->count))
		return party;
	clconfd_party_close(party);
	return NULL;
}

void clconfd_party_close(struct clconfd_party *party)
{
	for (unsigned int i = 0; i < party->count; i++)
		clconfd_call_clear(&party->call[i]);
	json_decref(party->reasons);
	clconfd_conf_put(&party->old);
	clconfd_conf_put(&party->conf);
	free(party);
}

/* ---- the same to all nodes ---- */

/* The node works, and objects to the change. Other errors are those of a broken node or network. */
static bool is_objection(int error)
{
	return error == -EINVAL || error == -EEXIST || error == -ESTALE || error == -EBUSY;
}

static void failed_leave_out(struct clconfd_party *party)
{
	for (unsigned int i = 0; i < party->count; i++) {
		struct clconfd_call *call = &party->call[i];

		if (!(party->optional >> i & 1) || i == party->self || !call->error ||
		    (is_objection(call->error) && strcmp(call->op, "ping")))
			continue;
		party->away |= 1ULL << i;
		party->runs[i] = false;
		utf8_object_set_new(party->reasons, call->node, utf8_string(call->text));
		clconfd_call_clear(call);
	}
}

void clconfd_party_ask_some(struct clconfd_party *party, u64 nodes, const char *op, json_t *args)
{
	struct clconfd_call *asked[CONF_NODES_MAX] = { NULL };
	unsigned int count = 0;

	for (unsigned int i = 0; i < party->count; i++) {
		struct clconfd_call *call = &party->call[i];

		if ((party->away | ~nodes) >> i & 1)
			continue;
		clconfd_call_clear(call);
		call->op = op;
		call->args = json_deep_copy(args);
		call->timeout_ns = strcmp(op, "verify") ? 0 : VERIFY_TIMEOUT_NS;
		asked[count++] = call;
	}
	json_decref(args);
	clconfd_call_run_each(clconfd_of(party->job), asked, count);
	failed_leave_out(party);
}

void clconfd_party_ask(struct clconfd_party *party, const char *op, json_t *args)
{
	clconfd_party_ask_some(party, ~0ULL, op, args);
}

u64 clconfd_party_failed(const struct clconfd_party *party)
{
	u64 failed = 0;

	for (unsigned int i = 0; i < party->count; i++)
		if (party->call[i].error)
			failed |= 1ULL << i;
	return failed;
}

bool clconfd_party_passed(struct clconfd_party *party)
{
	char text[400] = "";

	for (unsigned int i = 0; i < party->count; i++) {
		size_t used = strlen(text);

		if (party->call[i].error)
			base_str_print(text + used, sizeof(text) - used, "%snode %s: %s",
				       used ? "; " : "", party->call[i].node, party->call[i].text);
	}
	if (!*text)
		return true;
	ipc_job_fail(party->job, EREMOTEIO, "nothing was changed: %s%s%s", text,
		     *party->obstacle ? "; " : "", party->obstacle);
	return false;
}

/* Do host and configuration agree on which node answers at this address? */
static bool is_itself(struct clconfd_call *call)
{
	const char *name = json_string_value(json_object_get(call->result, "node"));

	if (call->error || (name && !strcmp(name, call->node)))
		return !call->error;
	call->error = -EINVAL;
	base_str_print(call->text, sizeof(call->text), "the host at its address is called %s; "
		       "correct the cluster file, or the host's name", name ? name : "?");
	return false;
}

void clconfd_party_ping(struct clconfd_party *party)
{
	clconfd_party_ask(party, "ping", utf8_pack("{s:s}", "upload", party->id));
	party->uploaded = 0;
	for (unsigned int i = 0; i < party->count; i++) {
		if (party->away >> i & 1 || !is_itself(&party->call[i]))
			continue;
		party->runs[i] = base_json_flag(party->call[i].result, "cmcld");
		party->generation[i] = base_json_int(party->call[i].result, "generation");
		party->checksum[i] = (u64)base_json_int(party->call[i].result, "checksum");
		if (base_json_int(party->call[i].result, "upload") ==
		    (json_int_t)party->conf->checksum)
			party->uploaded |= 1ULL << i;
	}
}

bool clconfd_party_any_runs(const struct clconfd_party *party)
{
	for (unsigned int i = 0; i < party->count; i++)
		if (party->runs[i])
			return true;
	return false;
}

/* ---- which nodes are needed ---- */

/* @members: of the newest view */
struct membership {
	json_int_t epoch;
	u64 members;
};

static void view_take(struct membership *found, const struct conf *conf, const json_t *view)
{
	const json_t *id;
	size_t at;

	if (base_json_int(view, "epoch") <= found->epoch)
		return;
	found->epoch = base_json_int(view, "epoch");
	found->members = 0;
	json_array_foreach(json_object_get(view, "members"), at, id) {
		const struct conf_node *node = conf_node_by_id(conf, (u16)json_integer_value(id));

		if (node)
			found->members |= 1ULL << (node - conf->cluster.node);
	}
}

/* The result may be out of date. Each member checks it before the commit. */
static struct membership membership_ask(struct clconfd_party *party)
{
	struct clconfd_call *asked[CONF_NODES_MAX] = { NULL };
	struct membership found = { 0 };
	unsigned int count = 0;

	for (unsigned int i = 0; i < party->count; i++) {
		if (!party->runs[i])
			continue;
		clconfd_call_clear(&party->call[i]);
		party->call[i].op = "cmcld";
		party->call[i].args = utf8_pack("{s:s,s:{}}", "op", "ping", "args");
		asked[count++] = &party->call[i];
	}
	clconfd_call_run_each(clconfd_of(party->job), asked, count);
	for (unsigned int i = 0; i < count; i++) {
		view_take(&found, party->conf, json_object_get(asked[i]->result, "view"));
		clconfd_call_clear(asked[i]);
	}
	return found;
}

/* A node that has just died is a member for a moment more. */
static struct membership membership_await(struct clconfd_party *party)
{
	u64 most_ns = party->conf->cluster.member_timeout_ns;
	u64 until_ns = base_clock_ns() + (most_ns < EXCLUSION_NS_MAX ? most_ns : EXCLUSION_NS_MAX);

	for (;;) {
		struct membership found = membership_ask(party);

		if (!(found.members & clconfd_party_failed(party)) || base_clock_ns() > until_ns)
			return found;
		usleep(LOOK_US);
	}
}

static void obstacle_print(struct clconfd_party *party, const struct membership *found)
{
	u64 silent = found->members & clconfd_party_failed(party);
	char *text = party->obstacle;

	/* A node that is too old may be a member, and its refusal has the advice. */
	for (unsigned int i = 0; i < party->count; i++)
		if (party->call[i].error == -EPROTONOSUPPORT)
			return;
	if (party->kinds & KINDS_OF_ALL)
		base_str_print(text, CLCONFD_TEXT_MAX, "%s needs all nodes that stay, because an "
			       "absent node looks for the cluster at the addresses that it knows; "
			       "repair the absent nodes, or leave them all out of the cluster file",
			       conf_step_name(party->kinds & KINDS_OF_ALL));
	else if (party->retimes)
		base_str_print(text, CLCONFD_TEXT_MAX, "a change of MEMBER_TIMEOUT, "
			       "HEARTBEAT_INTERVAL or TOC_MARGIN needs all nodes, because after "
			       "a start with --powered-off an absent node would wait by the old "
			       "values; leave this change out, or remove the absent nodes first");
	else if (silent)
		base_str_print(text, CLCONFD_TEXT_MAX, "node %s still counts as a member, and "
			       "could go on with the old configuration; if the cluster has a "
			       "quorum, repair cmclconfd and TCP port %d of that node, or halt it",
			       party->call[__builtin_ctzll(silent)].node, CONF_CLCONFD_PORT);
	else
		base_str_print(text, CLCONFD_TEXT_MAX, "a halted cluster needs all nodes for a "
			       "change, because an absent node could start with the old "
			       "configuration; start the cluster on the other nodes first");
}

void clconfd_party_gather(struct clconfd_party *party)
{
	struct membership found = { 0 };

	clconfd_party_ping(party);
	if (!base_json_flag(party->job->args, "members_suffice") ||
	    party->conf->cluster.generation == 1)
		return;
	if (!(party->kinds & KINDS_OF_ALL) && !party->retimes)
		found = membership_await(party);
	if (found.members)
		party->optional = ~found.members & ~0ULL >> (64 - party->count);
	failed_leave_out(party);
	if (clconfd_party_failed(party))
		obstacle_print(party, &found);
}

json_t *clconfd_party_only(const struct clconfd_party *party)
{
	json_t *ids = party->away ? json_array() : NULL;

	for (unsigned int i = 0; ids && i < party->count; i++)
		if (!(party->optional >> i & 1))
			json_array_append_new(ids, json_integer(party->conf->cluster.node[i].id));
	return ids;
}
