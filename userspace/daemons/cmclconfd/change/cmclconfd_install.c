// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_install.h"
#include "cmclconfd_account.h"
#include "cmclconfd_arbiter.h"
#include "cmclconfd_history.h"
#include "cmclconfd_lun.h"
#include "cmclconfd_party.h"
#include "cmclconfd_removal.h"
#include "cmclconfd_retype.h"
#include "cmclconfd_running.h"
#include "cmclconfd_store.h"

#include <stdlib.h>

#include <base/base_json.h>
#include <base/version.h>
#include <conf/conf_lun.h>
#include <conf/conf_step.h>

static json_t *with_id(const struct clconfd_party *party)
{
	return utf8_pack("{s:s}", "id", party->id);
}

static json_t *with_origin(const struct clconfd_party *party, const json_t *origin)
{
	return utf8_pack("{s:s,s:o*}", "id", party->id, "origin", json_deep_copy(origin));
}

static void pieces_send(struct clconfd_party *party, u64 nodes, const struct installed_bytes *base)
{
	const struct installed_bytes conf = { .data = party->job->data, .size = party->job->size };
	size_t offset = 0;
	json_t *args;

	while (nodes && (args = installed_upload_piece(party->id, &conf, base, &offset)))
		clconfd_party_ask_some(party, nodes, "stage", args);
}

/* Sends each node that is still good what it lacks of the configuration. */
static void upload(struct clconfd_party *party)
{
	u64 lacking = ~(party->uploaded | party->away) & ~0ULL >> (64 - party->count), alike = 0;
	struct installed_bytes base;

	if (!lacking)
		return;
	base = installed_upload_base(clconfd_etc(clconfd_of(party->job), "cmclconfig"));
	for (unsigned int i = 0; i < party->count; i++)
		alike |= (u64)(base.size && party->checksum[i] == base.checksum) << i;
	pieces_send(party, lacking & alike, &base);
	pieces_send(party, lacking & ~alike, &(struct installed_bytes){ });
	free((void *)base.data);
}

/* ---- check ---- */

static json_t *answer_of(const struct clconfd_party *party, unsigned int i)
{
	const struct clconfd_call *call = &party->call[i];
	json_t *faults = json_object_get(call->result, "faults");

	/* A node refuses "verify" with EINVAL if it cannot decode the configuration. */
	if (call->error)
		return utf8_pack("{s:s,s:s,s:s*}", "name", call->node, "error", call->text, "fault",
				 call->error == -EINVAL && !strcmp(call->op, "verify") ?
				 "unreadable" : NULL);
	return utf8_pack("{s:s,s:I,s:O}", "name", call->node, "generation",
			 party->generation[i], "faults", faults);
}

void clconfd_install_check(struct ipc_job *job)
{
	struct clconfd_party *party = clconfd_party_open(job);
	json_t *answers = json_array();
	json_t *args;

	if (!party) {
		json_decref(answers);
		return;
	}
	ipc_job_progress(job, "asking %u nodes", party->count);
	clconfd_party_gather(party);
	if (!clconfd_party_failed(party)) {
		upload(party);
		args = utf8_pack("{s:s}", "version", TOCSIN_VERSION);
		json_object_update_missing(args, job->args);
		clconfd_party_ask(party, "verify", args);
		clconfd_accounts_compare(clconfd_of(job), party->conf, party->call, party->count);
	}
	for (unsigned int i = 0; i < party->count; i++)
		if (party->call[i].error || json_object_get(party->call[i].result, "faults"))
			json_array_append_new(answers, answer_of(party, i));
	job->result = utf8_pack("{s:o,s:b,s:O,s:s}", "nodes", answers, "running",
				clconfd_party_any_runs(party), "away", party->reasons,
				"obstacle", party->obstacle);
	if (conf_has_lock_lun(party->conf) && !clconfd_party_failed(party))
		json_object_set_new(job->result, "lock_lun", clconfd_lun_compare(
			clconfd_of(job), party->conf, party->id, party->away));
	clconfd_party_close(party);
}

/* ---- install ---- */

/* A member whose cmcld has just died may still hold a lease of the old generation. */
static bool members_answer(const struct clconfd_party *party, const json_t *members)
{
	const json_t *id;
	size_t at;

	json_array_foreach(members, at, id) {
		const struct conf_node *node = conf_node_by_id(party->conf,
							       (u16)json_integer_value(id));

		if (!node || !party->runs[node - party->conf->cluster.node])
			return false;
	}
	return true;
}

static int cmcld_check(struct clconfd_party *party, unsigned int i)
{
	json_auto_t *only = party->optional >> i & 1 ? NULL : clconfd_party_only(party);

	return clconfd_running_check(party->job, &party->call[i], only);
}

/* After a ping. A running cmcld must be able to take over what is @staged. */
static bool may_run_now(struct clconfd_party *party, bool staged)
{
	bool offline = json_is_true(json_object_get(party->job->args, "offline"));

	if (!clconfd_party_passed(party))
		return false;
	for (unsigned int i = 0; i < party->count; i++) {
		struct clconfd_call *call = &party->call[i];

		/* Without all nodes, each member has to agree. */
		if (!party->runs[i] && (!party->away || party->optional >> i & 1))
			continue;
		if (offline && !clconfd_running_member(party->job, call) && !call->error)
			ipc_job_fail(party->job, EBUSY, "nothing was changed: this change needs "
				     "the cluster down, and cmcld waits for a cluster on node %s; "
				     "run tocsin stop %s first", call->node, call->node);
		else if (offline)
			ipc_job_fail(party->job, EBUSY, "nothing was changed: this change needs "
				     "the cluster down, and cmcld runs on node %s; run tocsin stop "
				     "--cluster on %s first", call->node, call->node);
		else if (staged && cmcld_check(party, i))
			ipc_job_fail(party->job, call->error, "nothing was changed: node %s: %s",
				     call->node, call->text);
		else if (staged && party->kinds & CONF_STEP_MEMBERSHIP &&
			 !members_answer(party, json_object_get(call->result, "members")))
			ipc_job_fail(party->job, EAGAIN, "nothing was changed: the cmcld of a "
				     "member does not answer; try again");
		else
			continue;
		return false;
	}
	return true;
}

/* A running cluster must not lose its arbiter to a typing error. */
static bool qs_answers(struct clconfd_party *party)
{
	char why[CLCONFD_TEXT_MAX];

	if (!(party->kinds & CONF_STEP_QS) || !clconfd_party_any_runs(party) ||
	    (!clconfd_running_qs(clconfd_of(party->job), party->conf, why) &&
	     !clconfd_arbiter_is_too_old(clconfd_of(party->job), party->conf, why)))
		return true;
	ipc_job_fail(party->job, EHOSTUNREACH, "nothing was changed: %s", why);
	return false;
}

/* A lock LUN that has failed does not keep a node from being removed. */
static bool lun_is_shared(struct clconfd_party *party, bool *formatted)
{
	bool same = party->old && !(party->kinds & CONF_STEP_QS);

	for (unsigned int i = 0; same && i < party->count; i++)
		same = conf_node_by_name(party->old, party->call[i].node);
	return same ||
	       clconfd_lun_prepare(party->job, party->conf, party->id, party->away, formatted);
}

/* After the job has failed. Return: false if other members may still complete the change. */
static bool abort_all(struct clconfd_party *party)
{
	struct ipc_job *job = party->job;
	size_t used = strlen(job->text);

	clconfd_party_ask(party, "abort", with_id(party));
	for (unsigned int i = 0; i < party->count; i++) {
		if (i == party->self || !party->runs[i] || !party->call[i].error)
			continue;
		base_str_print(job->text + used, sizeof(job->text) - used, "; node %s may still "
			       "complete the change if the cluster goes on without %s: check with "
			       "cmgetconf", party->call[i].node, party->call[party->self].node);
		return false;
	}
	return true;
}

/* In a running cluster the members themselves keep a removed node out. */
static bool may_remove(struct clconfd_party *party, struct clconfd_handover **handover)
{
	char why[CLCONFD_TEXT_MAX];

	if (clconfd_party_any_runs(party))
		return true;
	if (!clconfd_removal_check(party->job, party->conf, handover))
		return false;
	return !*handover || !clconfd_handover_accept(*handover, why) ||
	       !ipc_job_fail(party->job, EAGAIN, "nothing was changed: %s", why);
}

/* The administrator's word counts only in a halted cluster. */
static json_t *powered_off(const struct clconfd_party *party)
{
	return clconfd_party_any_runs(party) ? NULL :
	       json_object_get(party->job->args, "powered_off");
}

static unsigned int present(const struct clconfd_party *party)
{
	return party->count - (unsigned int)__builtin_popcountll(party->away);
}

/* @handover: set for a removal from a halted cluster */
static bool prepare(struct clconfd_party *party, struct clconfd_handover **handover)
{
	ipc_job_progress(party->job, "preparing %u nodes", present(party));
	clconfd_party_ask(party, "prepare", utf8_pack(
		"{s:s,s:s,s:I,s:O*}", "id", party->id, "coordinator", party->call[party->self].node,
		"optional", (json_int_t)party->optional, "powered_off", powered_off(party)));
	if (!clconfd_party_passed(party))
		return false;
	/* No cmcld starts from now on, so these are all that have the old generation. */
	clconfd_party_ping(party);
	return may_run_now(party, true) &&
	       (party->away ||
		clconfd_retype_check(party->job, party->conf, party->call, party->count)) &&
	       may_remove(party, handover);
}

/* What became of the commit here: "committed", "staged", or "": nobody can say. */
static const char *own_outcome(struct clconfd_party *party, const char *sha256)
{
	struct clconfd_call *own = &party->call[party->self];
	const char *state;

	clconfd_call_clear(own);
	own->op = "outcome";
	own->args = utf8_pack("{s:s,s:s}", "id", party->id, "sha256", sha256);
	clconfd_call_run(clconfd_of(party->job), own);
	state = json_string_value(json_object_get(own->result, "state"));
	return !own->error && state ? state : "";
}

/*
 * The decision: once this node has it, all will.  After an error only what the
 * file says counts: the error may have come after the file was in its place.
 */
static bool commit_here(struct clconfd_party *party, const json_t *origin)
{
	struct clconfd_call *own = &party->call[party->self];
	char sha256[CLCONFD_SHA256_HEX + 1];
	char text[CLCONFD_TEXT_MAX];
	const char *state;

	clconfd_call_clear(own);
	own->op = "commit";
	own->args = with_origin(party, origin);
	clconfd_call_run(clconfd_of(party->job), own);
	if (!own->error)
		return true;
	base_str_copy(text, sizeof(text), own->text);
	clconfd_sha256(party->job->data, party->job->size, sha256);
	state = own_outcome(party, sha256);
	if (!strcmp(state, "committed"))
		return true;
	if (!*state) {
		ipc_job_fail(party->job, EIO, "node %s: %s; whether the change is made is not "
			     "known yet: all nodes resolve it automatically; check with cmgetconf "
			     "afterwards", own->node, text);
		return false;
	}
	ipc_job_fail(party->job, EIO, "nothing was changed: node %s: %s",
		     clconfd_of(party->job)->options.node, text);
	abort_all(party);
	return false;
}

/* Everywhere else; this node answers that it has no such change any more. */
static json_t *commit_others(struct clconfd_party *party, const json_t *origin)
{
	json_t *pending = json_array();
	json_t *args = with_origin(party, origin);

	ipc_job_progress(party->job, "installing on %u nodes", present(party));
	clconfd_party_ask(party, "commit", args);
	for (unsigned int i = 0; i < party->count; i++)
		if (i != party->self && party->call[i].error)
			json_array_append_new(pending, utf8_string(party->call[i].node));
	return pending;
}

/* Tell the running cmclds. */
static void reload(struct clconfd_party *party, json_t *notes)
{
	for (unsigned int i = 0; i < party->count; i++) {
		struct clconfd_call *call = &party->call[i];
		char text[CLCONFD_TEXT_MAX + 100];

		if (!party->runs[i])
			continue;
		if (!clconfd_running_ask(party->job, call, "reload",
					 utf8_pack("{s:I}", "generation",
						   (json_int_t)party->conf->cluster.generation)))
			continue;
		base_str_print(text, sizeof(text), "node %s: cmcld did not load the new "
			       "configuration: %s", call->node, call->text);
		json_array_append_new(notes, utf8_string(text));
	}
}

/* The nodes that lack this generation will ask the arbiter of the former configuration. */
static void arbiter_tell(const struct clconfd_party *party, json_t *notes)
{
	const char *arbiter = party->old ? conf_arbiter_name(party->old) : NULL;
	u64 generation = party->conf->cluster.generation;

	if (arbiter &&
	    clconfd_arbiter_generation(clconfd_of(party->job), party->old, generation) < generation)
		json_array_append_new(notes, utf8_sprintf(
			"the %s has not noted this change, so a start with --powered-off on an "
			"absent node could use the old configuration", arbiter));
}

/* @call: has the outcome of a ping */
static void retire_one(struct clconfd_party *party, struct clconfd_call *call, json_t *notes)
{
	char id[17], text[CLCONFD_TEXT_MAX + 100];

	base_str_print(id, sizeof(id), "%016llx",
		       (unsigned long long)party->conf->cluster.id);
	ipc_job_progress(party->job, "removing the configuration from %s", call->node);
	if (!call->error) {
		clconfd_call_clear(call);
		call->op = "retire";
		call->args = utf8_pack("{s:s}", "cluster_id", id);
		clconfd_call_run(clconfd_of(party->job), call);
	}
	if (call->error) {
		base_str_print(text, sizeof(text), "node %s still has the configuration "
			       "(%s); remove /etc/tocsin/cmclconfig and "
			       MEMBER_DISK_FILE " on it", call->node, call->text);
		json_array_append_new(notes, utf8_string(text));
	}
	clconfd_call_clear(call);
}

/* Nodes that have left the cluster for good. They are often dead, so all are pinged at once. */
static void retire(struct clconfd_party *party, json_t *notes)
{
	struct clconfd_call retired[CONF_NODES_MAX], *calls[CONF_NODES_MAX] = { NULL };
	unsigned int count = 0;
	json_t *node;
	size_t at;

	json_array_foreach(json_object_get(party->job->args, "retired"), at, node) {
		if (count == CONF_NODES_MAX || clconfd_call_read(&retired[count], node))
			continue;
		calls[count] = &retired[count];
		calls[count++]->op = "ping";
	}
	clconfd_call_poll(clconfd_of(party->job), calls, count);
	for (unsigned int i = 0; i < count; i++)
		retire_one(party, calls[i], notes);
}

/* Return: all nodes that take part have staged the configuration, and have agreed to it. */
static bool agree(struct clconfd_party *party, struct clconfd_handover **handover)
{
	bool formatted = false;

	clconfd_party_gather(party);
	if (!may_run_now(party, false) || !qs_answers(party))
		return false;
	upload(party);
	if (clconfd_party_passed(party) && lun_is_shared(party, &formatted)) {
		if (prepare(party, handover))
			return true;
		if (!abort_all(party))
			return false;
	}
	if (formatted)
		clconfd_lun_undo(clconfd_of(party->job), party->conf);
	return false;
}

void clconfd_install_run(struct ipc_job *job)
{
	struct clconfd_party *party = clconfd_party_open(job);
	struct clconfd_handover *handover = NULL;
	json_auto_t *origin = NULL;
	char why[CLCONFD_TEXT_MAX];
	json_t *pending, *notes;

	if (!party)
		return;
	if (party->self == party->count) {
		ipc_job_fail(job, EINVAL, "nothing was changed: this host, %s, is not a node "
			     "of the configuration; run the command on one of its nodes",
			     clconfd_of(job)->options.node);
		goto out;
	}
	origin = clconfd_history_origin(job);
	if (!agree(party, &handover) || !commit_here(party, origin))
		goto out;
	pending = commit_others(party, origin);
	notes = json_array();
	if (handover && clconfd_handover_commit(handover, why))
		json_array_append_new(notes,
				      utf8_sprintf("the next start may need all nodes: %s", why));
	reload(party, notes);
	if (party->away || json_array_size(pending))
		arbiter_tell(party, notes);
	retire(party, notes);
	job->result = utf8_pack("{s:I,s:o,s:o,s:O}", "generation",
				(json_int_t)party->conf->cluster.generation,
				"pending", pending, "notes", notes, "away", party->reasons);
out:
	clconfd_handover_close(handover);
	clconfd_party_close(party);
}

/* ---- in the place of a lost leader ---- */

/* Only members take part. The leader is none of them, or it refuses "deputy". */
static bool deputy_agree(struct clconfd_party *party)
{
	/* The leader began with all nodes, so none is more than this one step behind. */
	party->retimes = false;
	clconfd_party_gather(party);
	if (!clconfd_party_passed(party) || !party->optional || party->optional >> party->self & 1)
		return false;
	party->away = party->optional;
	for (unsigned int i = 0; i < party->count; i++)
		party->runs[i] &= !(party->away >> i & 1);
	clconfd_party_ask(party, "deputy",
			  utf8_pack("{s:s,s:i}", "id", party->id, "place", (int)party->self));
	return may_run_now(party, true);
}

void clconfd_install_complete(struct ipc_job *job)
{
	struct clconfd_party *party = clconfd_party_open(job);
	json_auto_t *notes = json_array();

	if (!party)
		return;
	if (party->self < party->count && deputy_agree(party) && commit_here(party, NULL)) {
		base_log(BASE_LOG_NOTICE, "node %s was lost during its change: the members have "
			 "completed generation %llu", base_json_text(job->args, "coordinator"),
			 (unsigned long long)party->conf->cluster.generation);
		json_decref(commit_others(party, NULL));
		reload(party, notes);
		arbiter_tell(party, notes);
	}
	clconfd_party_close(party);
}
