// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One thread asks the other members whether they see this node's reservations.  A node that gives
 * no answer keeps its last one.
 */
#include "cmlvmd_proof_private.h"
#include "cmlvmd_witness.h"

#include <base/base_json.h>
#include <base/base_pause.h>
#include <base/base_pool.h>
#include <conf/conf.h>
#include <storage/scsi_sight.h>

#include <stdlib.h>
#include <time.h>

#define ANSWER_NS	(30 * BASE_NS_PER_S)
#define NODES_AT_ONCE	4
/* In periodic looks: until a node is asked again that has seen the reservation, or has not. */
#define SEEN_LOOKS	30
#define UNSEEN_LOOKS	6
/* So often it is asked at the next look instead. */
#define QUICK_TRIES	3

/* @disks: the positions in the batch that @node is asked about; @reply: its result or error */
struct question {
	char node[LVMD_NODE_MAX];
	u8 disks[LVMD_WITNESS_DISKS_MAX];
	size_t count;
	int err;
	json_t *reply;
};

/**
 * struct batch - copies of some proofs, and the questions about them
 * @cluster: cmcld's answer to "holds"; @others: see lvmd_node_others()
 * @own: what this node's paths show after the others have answered
 */
struct batch {
	const struct lvmd *daemon;
	json_t *cluster, *others;
	u64 key;
	size_t count, question_count;
	struct scsi_disk disk[LVMD_WITNESS_DISKS_MAX];
	u64 era[LVMD_WITNESS_DISKS_MAX];
	struct scsi_sight own[LVMD_WITNESS_DISKS_MAX];
	struct question question[CONF_NODES_MAX];
};

static int call(const struct lvmd *daemon, const char *node, const char *whom, const char *op,
		json_t *args, json_t **reply)
{
	const struct ipc_call request = { .op = op, .args = args, .timeout_ns = ANSWER_NS };

	return ipc_call_node(daemon->options.run, node, whom, &request, reply);
}

/* ---- whom to ask ---- */

/* Return: false: this node does not have the hold at the moment, so nothing is decided. */
static bool witnesses_find(const struct batch *batch, const struct lvmd_proof *proof,
			   struct lvmd_witnesses *witnesses)
{
	const json_t *hold, *nodes;
	const char *package;

	if (lvmd_holder(json_object_get(batch->cluster, "holds"), proof->hold,
			batch->daemon->options.node, &hold) != HOLDER_SELF)
		return false;
	/* "package NAME", or HOLDER_FOR_MOUNT */
	package = strstr(base_json_text(hold, "for"), HOLD_FOR_PACKAGE);
	nodes = package ? json_object_get(batch->others, package + strlen(HOLD_FOR_PACKAGE)) : NULL;
	witnesses->successors = json_array_size(nodes);
	witnesses->nodes = witnesses->successors ? nodes : json_object_get(batch->others, "");
	witnesses->members = json_object_get(batch->cluster, "members");
	return true;
}

static json_t *view_make(const struct lvmd_proof *proof, const char *node)
{
	json_t *views = json_object_get(proof->record, "nodes");

	if (!json_is_object(json_object_get(views, node)))
		utf8_object_set_new(views, node, json_object());
	return json_object_get(views, node);
}

static struct question *question_for(struct batch *batch, const char *node)
{
	struct question *question = batch->question;

	while (question < batch->question + batch->question_count && strcmp(question->node, node))
		question++;
	if (question == batch->question + batch->question_count) {
		batch->question_count++;
		base_str_print(question->node, sizeof(question->node), "%s", node);
	}
	return question;
}

/* Return: the disk is in the batch. */
static bool proof_plan(struct batch *batch, const struct lvmd_proof *proof,
		       const struct lvmd_witnesses *witnesses, u64 begin_ns)
{
	bool fits = proof->stood_ns && proof->disk.id[0] && batch->count < LVMD_WITNESS_DISKS_MAX;
	bool wanted = false;
	const json_t *node;
	size_t at;

	json_array_foreach(witnesses->nodes, at, node) {
		const char *name = json_string_value(node);
		json_t *view = view_make(proof, name);

		/* It may come back with other paths, so it is asked as soon as it has joined. */
		if (witnesses->members && !base_json_has(witnesses->members, name)) {
			json_object_del(view, "due_ns");
			json_object_del(view, "tries");
		} else if (fits && (u64)base_json_int(view, "due_ns") <= begin_ns) {
			struct question *question = question_for(batch, name);

			question->disks[question->count++] = (u8)batch->count;
			wanted = true;
		}
	}
	if (!wanted)
		return false;
	batch->key = proof->key;
	batch->disk[batch->count] = proof->disk;
	batch->era[batch->count++] = proof->era;
	return true;
}

/*
 * The members or the package's nodes may have changed, so each disk is judged again.  One in the
 * batch is judged with the answers, so that a node that joins interrupts no confirmation.
 */
static void batch_plan(struct batch *batch, u64 begin_ns)
{
	struct lvmd_proofs *proofs = batch->daemon->proofs;
	struct lvmd_witnesses witnesses;

	pthread_mutex_lock(&proofs->lock);
	for (struct lvmd_proof *proof = proofs->first; proof; proof = proof->next)
		if (witnesses_find(batch, proof, &witnesses) &&
		    !proof_plan(batch, proof, &witnesses, begin_ns))
			lvmd_proof_judge(batch->daemon, proof, &witnesses);
	lvmd_proof_save(batch->daemon);
	pthread_mutex_unlock(&proofs->lock);
}

/* ---- asking ---- */

static void node_ask(void *arg, size_t index)
{
	struct batch *batch = arg;
	struct question *question = &batch->question[index];
	json_auto_t *args = NULL;
	json_t *ids = json_array();

	for (size_t i = 0; i < question->count; i++)
		json_array_append_new(ids, utf8_string(batch->disk[question->disks[i]].id));
	args = utf8_pack("{s:o,s:o}", "disks", ids, "key",
			 utf8_sprintf("0x%016llx", (unsigned long long)batch->key));
	question->err = call(batch->daemon, question->node, "cmlvmd", "witness", args,
			     &question->reply);
}

static const char *answer_at(const struct question *question, size_t index)
{
	return json_string_value(json_array_get(json_object_get(question->reply, "disks"),
						index)) ?: LVMD_SILENT;
}

static bool was_read(const char *answer)
{
	return !strcmp(answer, LVMD_SEEN) || !strcmp(answer, LVMD_UNSHARED);
}

/* An array that has just lost the reservation shows it to nobody, this node included. */
static void own_paths_read(struct batch *batch)
{
	static const struct scsi_disk unread;
	const struct lvmd_options *options = &batch->daemon->options;
	const struct scsi_guard guard = {
		.transport = options->transport, .dev = options->dev, .key = batch->key };

	for (size_t i = 0; i < batch->count; i++)
		batch->own[i].disk = &unread;
	for (size_t i = 0; i < batch->question_count; i++) {
		const struct question *question = &batch->question[i];

		for (size_t k = 0; k < question->count; k++)
			if (was_read(answer_at(question, k)))
				batch->own[question->disks[k]].disk =
					&batch->disk[question->disks[k]];
	}
	scsi_sights_read(&guard, batch->own, batch->count);
}

/* ---- the answers ---- */

static const char *why_of(const struct question *question, const char *answer)
{
	if (question->err)
		return json_string_value(question->reply) ?: "cmclconfd does not answer";
	if (!strcmp(answer, LVMD_ABSENT))
		return "it has no disk with the same WWID";
	return was_read(answer) ? "" : "it cannot read the disk's reservation";
}

static void sight_set(const struct batch *batch, json_t *view, const char *sight)
{
	if (base_json_is(view, "sight", sight))
		return;
	json_object_set_new(view, "sight", utf8_string(sight));
	batch->daemon->proofs->changed = true;
}

static void answer_take(const struct batch *batch, const struct lvmd_proof *proof,
			const struct question *question, size_t index)
{
	unsigned int own = batch->own[question->disks[index]].said;
	const char *answer = answer_at(question, index);
	json_t *view = view_make(proof, question->node);
	bool good = !strcmp(answer, LVMD_SEEN) && own == SCSI_SIGHT_SHOWN;
	json_int_t tries = good ? 0 : base_json_int(view, "tries") + 1;
	u64 looks = good ? SEEN_LOOKS : tries > QUICK_TRIES ? UNSEEN_LOOKS : 1;

	if (was_read(answer) && own & SCSI_SIGHT_SHOWN) {
		sight_set(batch, view, answer);
		sight_set(batch, view_make(proof, batch->daemon->options.node),
			  own & SCSI_SIGHT_MISSING ? LVMD_UNSHARED : LVMD_SEEN);
	} else if (!strcmp(answer, LVMD_ABSENT) && !base_json_is(view, "sight", LVMD_SEEN)) {
		sight_set(batch, view, answer);
	}
	json_object_update_new(view, utf8_pack(
		"{s:s,s:I,s:I}", "why", why_of(question, answer), "tries", tries, "due_ns",
		(json_int_t)(base_clock_ns() + looks * batch->daemon->options.look_ns)));
}

/* An answer counts only if this node's reservation has stood since the question. */
static void batch_take(const struct batch *batch)
{
	struct lvmd_proofs *proofs = batch->daemon->proofs;
	struct lvmd_witnesses witnesses;

	pthread_mutex_lock(&proofs->lock);
	for (struct lvmd_proof *proof = proofs->first; proof; proof = proof->next) {
		size_t at = 0;

		while (at < batch->count && batch->era[at] != proof->era)
			at++;
		if (at == batch->count || !witnesses_find(batch, proof, &witnesses))
			continue;
		for (size_t i = 0; i < batch->question_count; i++)
			for (size_t k = 0; k < batch->question[i].count; k++)
				if (batch->question[i].disks[k] == at)
					answer_take(batch, proof, &batch->question[i], k);
		lvmd_proof_judge(batch->daemon, proof, &witnesses);
	}
	lvmd_proof_save(batch->daemon);
	pthread_mutex_unlock(&proofs->lock);
}

/* ---- the thread ---- */

/* Return: more may have been due at @begin_ns. */
static bool batch_run(const struct lvmd *daemon, u64 begin_ns)
{
	struct batch *batch = calloc(1, sizeof(*batch));
	bool full;

	if (!batch)
		return false;
	batch->daemon = daemon;
	batch->others = lvmd_node_others(daemon);
	if (batch->others && !call(daemon, NULL, "cmcld", "holds", NULL, &batch->cluster))
		batch_plan(batch, begin_ns);
	if (batch->count) {
		base_pool_each(batch->question_count, NODES_AT_ONCE, node_ask, batch);
		own_paths_read(batch);
		batch_take(batch);
	}
	full = batch->count == LVMD_WITNESS_DISKS_MAX;
	for (size_t i = 0; i < batch->question_count; i++)
		json_decref(batch->question[i].reply);
	json_decref(batch->cluster);
	json_decref(batch->others);
	free(batch);
	return full;
}

static bool has_work(struct lvmd_proofs *proofs)
{
	bool any;

	pthread_mutex_lock(&proofs->lock);
	any = proofs->first;
	pthread_mutex_unlock(&proofs->lock);
	return any && !base_pause_holds();
}

static void look_wait(const struct lvmd *daemon)
{
	struct timespec end;
	u64 ns;

	clock_gettime(CLOCK_MONOTONIC, &end);
	ns = (u64)end.tv_nsec + daemon->options.look_ns;
	end.tv_sec += (time_t)(ns / BASE_NS_PER_S);
	end.tv_nsec = (long)(ns % BASE_NS_PER_S);
	sem_clockwait(&daemon->proofs->wake, CLOCK_MONOTONIC, &end);
	while (!sem_trywait(&daemon->proofs->wake))
		continue;
}

void lvmd_proof_ask(void *arg)
{
	const struct lvmd *daemon = arg;

	for (;;) {
		u64 begin_ns;

		look_wait(daemon);
		begin_ns = base_clock_ns();
		while (has_work(daemon->proofs) && batch_run(daemon, begin_ns))
			continue;
	}
}
