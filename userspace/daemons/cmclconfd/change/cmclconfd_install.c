// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_install.h"
#include "cmclconfd_history.h"
#include "cmclconfd_lun.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_removal.h"
#include "cmclconfd_retype.h"
#include "cmclconfd_running.h"
#include "cmclconfd_store.h"

#include <stdlib.h>

#include <conf/conf_lun.h>
#include <conf/conf_step.h>

/* Scripts that validate may each take a minute. */
#define VERIFY_TIMEOUT_NS (600 * BASE_NS_PER_S)

/**
 * struct install - one run
 * @call: to all nodes of the new configuration; @self: index of this one
 * @kinds: of the step from the installed configuration, see conf_step_kinds()
 * @runs: cmcld runs there
 * @generation: installed there; 0: none
 * @handover: of a removal from a halted cluster, or NULL
 * @origin: for the history
 */
struct install {
	struct ipc_job *job;
	const char *id;
	struct conf *conf;
	u32 kinds;
	unsigned int count;
	unsigned int self;
	struct clconfd_call call[CONF_NODES_MAX], retired[CONF_NODES_MAX];
	bool runs[CONF_NODES_MAX];
	json_int_t generation[CONF_NODES_MAX];
	struct clconfd_handover *handover;
	json_t *origin;
};

/* ---- the same to all nodes ---- */

static void ask(struct install *install, const char *op, json_t *args)
{
	for (unsigned int i = 0; i < install->count; i++) {
		clconfd_call_clear(&install->call[i]);
		install->call[i].op = op;
		install->call[i].args = json_deep_copy(args);
		install->call[i].timeout_ns = strcmp(op, "verify") ? 0 : VERIFY_TIMEOUT_NS;
	}
	clconfd_call_run_all(clconfd_of(install->job), install->call, install->count);
}

static json_t *with_id(const struct install *install)
{
	return json_pack("{s:s}", "id", install->id);
}

static json_t *with_origin(const struct install *install)
{
	return json_pack("{s:s,s:o*}", "id", install->id, "origin",
			 json_deep_copy(install->origin));
}

/* Appends "; NODE: reason" for each call that failed; returns how many did. */
static unsigned int failures(const struct install *install, char *text, size_t size)
{
	unsigned int failed = 0;
	size_t used = 0;

	text[0] = '\0';
	for (unsigned int i = 0; i < install->count; i++) {
		if (!install->call[i].error)
			continue;
		failed++;
		base_str_print(text + used, size - used, "%snode %s: %s", used ? "; " : "",
			       install->call[i].node, install->call[i].text);
		used = strlen(text);
	}
	return failed;
}

/* After a step that all must pass. */
static bool all_passed(struct install *install)
{
	char text[400];

	if (!failures(install, text, sizeof(text)))
		return true;
	ipc_job_fail(install->job, EREMOTEIO, "nothing was changed: %s%s", text,
		     install->conf->cluster.wait_margin_ns && strstr(text, "damaged or unknown") ?
		     "; a node of an earlier release cannot take part in a change of TOC_MARGIN: "
		     "upgrade it" : "");
	return false;
}

/* Sends the bytes to every node that is still good, piece by piece. */
static void send_pieces(struct install *install)
{
	const struct ipc_job *job = install->job;
	char *hex = malloc(2 * CLCONFD_CHUNK + 1);

	for (size_t offset = 0; hex && offset < job->size; offset += CLCONFD_CHUNK) {
		size_t bytes = job->size - offset < CLCONFD_CHUNK ? job->size - offset :
			       CLCONFD_CHUNK;
		json_t *args;

		base_hex_write(hex, job->data + offset, bytes);
		args = json_pack("{s:s,s:I,s:I,s:s}", "id", install->id, "size",
				 (json_int_t)job->size, "offset", (json_int_t)offset,
				 "data", hex);
		ask(install, "stage", args);
		json_decref(args);
	}
	free(hex);
}

static void end(struct install *install)
{
	for (unsigned int i = 0; i < install->count; i++)
		clconfd_call_clear(&install->call[i]);
	clconfd_handover_close(install->handover);
	json_decref(install->origin);
	free(install->conf);
	free(install);
}

/* A node without a configuration cannot tell what changes. */
static u32 kinds_of(const struct clconfd *daemon, const struct conf *conf)
{
	struct conf *old = clconfd_store_conf(daemon);
	u32 kinds = old ? conf_step_kinds(old, conf) : CONF_STEP_NODES;

	free(old);
	return kinds;
}

static struct install *begin(struct ipc_job *job)
{
	struct install *install = calloc(1, sizeof(*install));
	const char *reason = "out of memory";

	if (install)
		install->conf = malloc(sizeof(*install->conf));
	if (!install || !install->conf ||
	    conf_decode(install->conf, job->data, job->size, &reason)) {
		ipc_job_fail(job, EINVAL, "the configuration: %s", reason);
		if (install)
			free(install->conf);
		free(install);
		return NULL;
	}
	install->job = job;
	install->kinds = kinds_of(clconfd_of(job), install->conf);
	install->id = json_string_value(json_object_get(job->args, "id"));
	install->count = install->conf->cluster.node_count;
	install->self = install->count;
	for (unsigned int i = 0; i < install->count; i++) {
		clconfd_call_init(&install->call[i], install->conf,
				  &install->conf->cluster.node[i]);
		if (!strcmp(install->call[i].node, clconfd_of(job)->options.node))
			install->self = i;
	}
	if (clconfd_call_possible(job, install->call, install->count))
		return install;
	end(install);
	return NULL;
}

/* ---- check ---- */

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

static void check_names(struct install *install)
{
	json_t *args = json_object();

	ask(install, "ping", args);
	json_decref(args);
	for (unsigned int i = 0; i < install->count; i++) {
		const json_t *state = install->call[i].result;

		if (!is_itself(&install->call[i]))
			continue;
		install->runs[i] = json_is_true(json_object_get(state, "cmcld"));
		install->generation[i] = json_integer_value(json_object_get(state, "generation"));
	}
}

static bool any_runs(const struct install *install)
{
	for (unsigned int i = 0; i < install->count; i++)
		if (install->runs[i])
			return true;
	return false;
}

/* A check warns of a cmcld that is behind: the cluster may be halted before the change. */
static void warn_behind(struct install *install, unsigned int i)
{
	json_t *faults = json_object_get(install->call[i].result, "faults");
	struct clconfd_call call;

	if (!faults || !install->runs[i])
		return;
	clconfd_call_init(&call, install->conf, &install->conf->cluster.node[i]);
	if (clconfd_running_check(install->job, &call, install->conf, install->kinds, false) ==
	    -EOPNOTSUPP)
		json_array_append_new(faults, json_pack("{s:s,s:s}", "severity", "warning", "text",
							call.text));
	clconfd_call_clear(&call);
}

static json_t *answer_of(const struct install *install, unsigned int i)
{
	const struct clconfd_call *call = &install->call[i];
	json_t *faults = json_object_get(call->result, "faults");

	if (call->error)
		return json_pack("{s:s,s:s}", "name", call->node, "error", call->text);
	return json_pack("{s:s,s:I,s:O}", "name", call->node, "generation",
			 install->generation[i], "faults", faults);
}

void clconfd_install_check(struct ipc_job *job)
{
	struct install *install = begin(job);
	json_t *answers = json_array();
	json_t *args;
	char text[400];

	if (!install) {
		json_decref(answers);
		return;
	}
	ipc_job_progress(job, "asking %u nodes", install->count);
	check_names(install);
	if (!failures(install, text, sizeof(text))) {
		send_pieces(install);
		args = json_pack("{s:s,s:O*,s:O*}", "id", install->id, "changed_and",
				 json_object_get(job->args, "changed_and"), "returning",
				 json_object_get(job->args, "returning"));
		ask(install, "verify", args);
		json_decref(args);
	}
	for (unsigned int i = 0; i < install->count; i++)
		warn_behind(install, i);
	for (unsigned int i = 0; i < install->count; i++)
		if (install->call[i].error || json_object_get(install->call[i].result, "faults"))
			json_array_append_new(answers, answer_of(install, i));
	job->result = json_pack("{s:o,s:b}", "nodes", answers, "running", any_runs(install));
	if (conf_has_lock_lun(install->conf) && !failures(install, text, sizeof(text)))
		json_object_set_new(job->result, "lock_lun", clconfd_lun_compare(
					    clconfd_of(job), install->conf, install->id));
	end(install);
}

/* ---- install ---- */

/* A member whose cmcld has just died may still hold a lease of the old generation. */
static bool members_answer(const struct install *install, const json_t *members)
{
	const json_t *id;
	size_t at;

	json_array_foreach(members, at, id) {
		const struct conf_node *node = conf_node_by_id(install->conf,
							       (u16)json_integer_value(id));

		if (!node || !install->runs[node - install->conf->cluster.node])
			return false;
	}
	return true;
}

/* A running cmcld must be able to take over what changes. */
static bool may_run_now(struct install *install, bool staged)
{
	bool offline = json_is_true(json_object_get(install->job->args, "offline"));

	check_names(install);
	if (!all_passed(install))
		return false;
	for (unsigned int i = 0; i < install->count; i++) {
		struct clconfd_call *call = &install->call[i];

		if (!install->runs[i])
			continue;
		if (offline && !clconfd_running_member(install->job, call) && !call->error)
			ipc_job_fail(install->job, EBUSY, "nothing was changed: this change "
				     "needs the cluster down, and cmcld waits for a cluster on "
				     "node %s; run cmhaltnode %s first", call->node, call->node);
		else if (offline)
			ipc_job_fail(install->job, EBUSY, "nothing was changed: this change "
				     "needs the cluster down, and cmcld runs on node %s; run "
				     "cmhaltcl on %s first", call->node, call->node);
		else if (clconfd_running_check(install->job, call, install->conf, install->kinds,
					       staged))
			ipc_job_fail(install->job, call->error, "nothing was changed: node %s: %s",
				     call->node, call->text);
		else if (install->kinds & CONF_STEP_MEMBERSHIP &&
			 !members_answer(install, json_object_get(call->result, "members")))
			ipc_job_fail(install->job, EAGAIN, "nothing was changed: the cmcld of a "
				     "member does not answer; try again");
		else
			continue;
		return false;
	}
	return true;
}

/* A running cluster must not lose its arbiter to a typing error. */
static bool qs_answers(struct install *install)
{
	char why[CLCONFD_TEXT_MAX];

	if (!(install->kinds & CONF_STEP_QS) || !any_runs(install) ||
	    !clconfd_running_qs(clconfd_of(install->job), install->conf, why))
		return true;
	ipc_job_fail(install->job, EHOSTUNREACH, "nothing was changed: %s", why);
	return false;
}

/* A lock LUN that has failed does not keep a node from being removed. */
static bool lun_is_shared(struct install *install, bool *formatted)
{
	struct conf *old = clconfd_store_conf(clconfd_of(install->job));
	bool same = old && !(install->kinds & CONF_STEP_QS);

	for (unsigned int i = 0; same && i < install->count; i++)
		same = conf_node_by_name(old, install->call[i].node);
	free(old);
	return same || clconfd_lun_prepare(install->job, install->conf, install->id, formatted);
}

static void abort_all(struct install *install)
{
	json_t *args = with_id(install);

	ask(install, "abort", args);
	json_decref(args);
}

/* In a running cluster the members themselves keep a removed node out. */
static bool may_remove(struct install *install)
{
	char why[CLCONFD_TEXT_MAX];

	if (any_runs(install))
		return true;
	if (!clconfd_removal_check(install->job, install->conf, &install->handover))
		return false;
	return !install->handover || !clconfd_handover_accept(install->handover, why) ||
	       !ipc_job_fail(install->job, EAGAIN, "nothing was changed: %s", why);
}

/* The administrator's word counts only in a halted cluster. */
static json_t *powered_off(const struct install *install)
{
	return any_runs(install) ? NULL : json_object_get(install->job->args, "powered_off");
}

static bool prepare(struct install *install)
{
	json_t *args = json_pack("{s:s,s:s,s:O*}", "id", install->id, "coordinator",
				 clconfd_of(install->job)->options.node, "powered_off",
				 powered_off(install));
	bool good;

	ipc_job_progress(install->job, "preparing %u nodes", install->count);
	ask(install, "prepare", args);
	json_decref(args);
	/* No cmcld starts from now on, so these are all that have the old generation. */
	good = all_passed(install) && may_run_now(install, true) &&
	       clconfd_retype_check(install->job, install->conf, install->call, install->count) &&
	       may_remove(install);
	if (!good)
		abort_all(install);
	return good;
}

/* What became of the commit here: "committed", "staged", or "": nobody can say. */
static const char *own_outcome(struct install *install, const char *sha256)
{
	struct clconfd_call *own = &install->call[install->self];
	const char *state;

	clconfd_call_clear(own);
	own->op = "outcome";
	own->args = json_pack("{s:s,s:s}", "id", install->id, "sha256", sha256);
	clconfd_call_run(clconfd_of(install->job), own);
	state = json_string_value(json_object_get(own->result, "state"));
	return !own->error && state ? state : "";
}

/*
 * The decision: once this node has it, all will.  After an error only what the
 * file says counts: the error may have come after the file was in its place.
 */
static bool commit_here(struct install *install)
{
	struct clconfd_call *own = &install->call[install->self];
	char sha256[CLCONFD_SHA256_HEX + 1];
	char text[CLCONFD_TEXT_MAX];
	const char *state;

	clconfd_call_clear(own);
	own->op = "commit";
	own->args = with_origin(install);
	clconfd_call_run(clconfd_of(install->job), own);
	if (!own->error)
		return true;
	base_str_copy(text, sizeof(text), own->text);
	clconfd_sha256(install->job->data, install->job->size, sha256);
	state = own_outcome(install, sha256);
	if (!strcmp(state, "committed"))
		return true;
	if (!*state) {
		ipc_job_fail(install->job, EIO, "node %s: %s; whether the change is made is not "
			     "known yet: all nodes resolve it automatically; check with cmgetconf "
			     "afterwards", own->node, text);
		return false;
	}
	abort_all(install);
	ipc_job_fail(install->job, EIO, "nothing was changed: node %s: %s",
		     clconfd_of(install->job)->options.node, text);
	return false;
}

/* Everywhere else; this node answers that it has no such change any more. */
static json_t *commit_others(struct install *install)
{
	json_t *pending = json_array();
	json_t *args = with_origin(install);

	ipc_job_progress(install->job, "installing on %u nodes", install->count);
	ask(install, "commit", args);
	json_decref(args);
	for (unsigned int i = 0; i < install->count; i++)
		if (i != install->self && install->call[i].error)
			json_array_append_new(pending, json_string(install->call[i].node));
	return pending;
}

/* Tell the running cmclds. */
static void reload(struct install *install, json_t *notes)
{
	for (unsigned int i = 0; i < install->count; i++) {
		struct clconfd_call *call = &install->call[i];
		char text[CLCONFD_TEXT_MAX + 100];

		if (!install->runs[i])
			continue;
		if (!clconfd_running_ask(install->job, call, "reload",
					 json_pack("{s:I}", "generation",
						   (json_int_t)install->conf->cluster.generation)))
			continue;
		base_str_print(text, sizeof(text), "node %s: cmcld did not load the new "
			       "configuration: %s", call->node, call->text);
		json_array_append_new(notes, json_string(text));
	}
}

/* @call: has the outcome of a ping */
static void retire_one(struct install *install, struct clconfd_call *call, json_t *notes)
{
	char id[17], text[CLCONFD_TEXT_MAX + 100];

	base_str_print(id, sizeof(id), "%016llx",
		       (unsigned long long)install->conf->cluster.id);
	ipc_job_progress(install->job, "removing the configuration from %s", call->node);
	if (!call->error) {
		clconfd_call_clear(call);
		call->op = "retire";
		call->args = json_pack("{s:s}", "cluster_id", id);
		clconfd_call_run(clconfd_of(install->job), call);
	}
	if (call->error) {
		base_str_print(text, sizeof(text), "node %s still has the configuration "
			       "(%s); remove /etc/tocsin/cmclconfig and "
			       MEMBER_DISK_FILE " on it", call->node, call->text);
		json_array_append_new(notes, json_string(text));
	}
	clconfd_call_clear(call);
}

/* Nodes that have left the cluster for good. They are often dead, so all are pinged at once. */
static void retire(struct install *install, json_t *notes)
{
	struct clconfd_call *calls[CONF_NODES_MAX] = { NULL };
	unsigned int count = 0;
	json_t *node;
	size_t at;

	json_array_foreach(json_object_get(install->job->args, "retired"), at, node) {
		if (count == CONF_NODES_MAX || clconfd_call_read(&install->retired[count], node))
			continue;
		calls[count] = &install->retired[count];
		calls[count++]->op = "ping";
	}
	clconfd_call_poll(clconfd_of(install->job), calls, count);
	for (unsigned int i = 0; i < count; i++)
		retire_one(install, calls[i], notes);
}

void clconfd_install_run(struct ipc_job *job)
{
	struct install *install = begin(job);
	char why[CLCONFD_TEXT_MAX];
	json_t *pending, *notes;
	bool formatted = false;

	if (!install)
		return;
	if (install->self == install->count) {
		ipc_job_fail(job, EINVAL, "nothing was changed: this host, %s, is not a node "
			     "of the configuration; run the command on one of its nodes",
			     clconfd_of(job)->options.node);
		goto out;
	}
	install->origin = clconfd_history_origin(job);
	if (!may_run_now(install, false) || !qs_answers(install))
		goto out;
	send_pieces(install);
	if (!all_passed(install) || !lun_is_shared(install, &formatted) || !prepare(install)) {
		if (formatted)
			clconfd_lun_undo(clconfd_of(job), install->conf);
		goto out;
	}
	if (!commit_here(install))
		goto out;
	pending = commit_others(install);
	notes = json_array();
	if (install->handover && clconfd_handover_commit(install->handover, why))
		json_array_append_new(notes,
				      json_sprintf("the next start may need all nodes: %s", why));
	reload(install, notes);
	retire(install, notes);
	job->result = json_pack("{s:I,s:o,s:o}", "generation",
				(json_int_t)install->conf->cluster.generation,
				"pending", pending, "notes", notes);
out:
	end(install);
}
