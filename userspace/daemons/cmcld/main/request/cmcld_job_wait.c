// SPDX-License-Identifier: GPL-2.0-or-later
/* What jobs wait for, told once a second to who asked. */
#include "cmcld_job_state.h"
#include "cmcld_stall.h"
#include "cmcld_waits.h"

/* Shorter waits need no words. */
#define PATIENCE_NS	BASE_NS_PER_S
/* For so long a command that is under way waits for a lost session. */
#define STALL_NS	(5 * BASE_NS_PER_S)

/* Return: the remedy; NULL if nothing holds the job up. */
static const char *stalled(struct cmcld_job *job, char why[CMCLD_STALL_TEXT])
{
	const struct cmcld_request *request = job->waits == FOR_THREAD ? &job->asked : NULL;
	const char *remedy = cmcld_stall_blocks(cmcld_job_snapshot(job), request, job->waits_peer,
						why);

	cmcld_job_snapshot_put(job);
	return job->request || job->origin_peer ? remedy : NULL;
}

static bool asks_for(const struct cmcld_job *job, enum cmcld_op op)
{
	return job->waits == FOR_THREAD && job->asked.op == op;
}

/* The start of a package would fail for good, so its holds wait. */
static bool outwaits_stall(const struct cmcld_job *job)
{
	static const char package[] = HOLD_FOR_PACKAGE;

	return asks_for(job, CMCLD_OP_HOLD) &&
	       !strncmp(job->asked.thing.purpose, package, sizeof(package) - 1);
}

static void end_stalled(struct cmcld_job *job, const char *why, const char *outcome,
			const char *remedy)
{
	char text[CMCLD_REPLY_TEXT_MAX];

	base_str_print(text, sizeof(text), "%s; %s. %s; then try again", why, outcome, remedy);
	/* A release goes on, and ENOTCONN tells who asked that it need not wait for it. */
	cmcld_job_end(job, asks_for(job, CMCLD_OP_RELEASE) ? ENOTCONN : EAGAIN, text);
}

bool cmcld_job_refuse_stalled(struct cmcld_job *job)
{
	char why[CMCLD_STALL_TEXT];
	const char *remedy = stalled(job, why);

	if (outwaits_stall(job) || asks_for(job, CMCLD_OP_RELEASE) || !remedy)
		return false;
	end_stalled(job, why, "the request cannot be carried out", remedy);
	return true;
}

/* Return: true when a stall holds it up; it may have ended. */
static bool tick_stalled(struct cmcld_job *job, u64 now_ns)
{
	char why[CMCLD_STALL_TEXT], text[CMCLD_STALL_TEXT + 40];
	const char *remedy = stalled(job, why);

	if (!remedy) {
		job->stalled_ns = 0;
		return false;
	}
	if (!job->stalled_ns)
		job->stalled_ns = now_ns;
	if (now_ns - job->stalled_ns < STALL_NS || outwaits_stall(job)) {
		base_str_print(text, sizeof(text), "waiting, %s, %llu s", why,
			       (unsigned long long)((now_ns - job->asked_ns) / BASE_NS_PER_S));
		cmcld_job_progress(job, text);
		return true;
	}
	if (job->waits == FOR_THREAD && !asks_for(job, CMCLD_OP_RELEASE))
		cmcld_job_cancel(job);
	end_stalled(job, why, "the request may still take effect later", remedy);
	return true;
}

/* Why a hold or an attribute takes time is known to the thread only: its last words hold on. */
static bool tell_hold(struct cmcld_job *job, u64 now_ns)
{
	char text[CMCLD_REPLY_TEXT_MAX + 30];

	if ((!asks_for(job, CMCLD_OP_HOLD) && !asks_for(job, CMCLD_OP_ATTRIBUTE)) ||
	    !*job->replied.text)
		return false;
	base_str_print(text, sizeof(text), "%s, %llu s", job->replied.text,
		       (unsigned long long)((now_ns - job->asked_ns) / BASE_NS_PER_S));
	cmcld_job_progress(job, text);
	return true;
}

/* @step: "": not known. */
static void tell_wait(struct cmcld_job *job, const char *step, u64 now_ns)
{
	const struct cmcld_snapshot *snapshot = cmcld_job_snapshot(job);
	char text[CMCLD_WAITS_TEXT];

	if (snapshot)
		cmcld_waits_print(text, snapshot, &job->asked,
				  cmcld_waits_package(snapshot, &job->asked), step,
				  now_ns - job->asked_ns);
	cmcld_job_snapshot_put(job);
	if (snapshot)
		cmcld_job_progress(job, text);
}

/* A node that does not know the question says so, which is as good as no step. */
void cmcld_jobs_step(struct cmcld_jobs *jobs, u64 question, u16 peer, const char *step)
{
	int i;

	for (i = 0; i < JOBS_MAX; i++) {
		struct cmcld_job *job = &jobs->job[i];

		if (!job->id || !question || job->question != question ||
		    job->question_peer != peer)
			continue;
		job->question = 0;
		if (job->waits == FOR_THREAD)
			tell_wait(job, step ? step : "", base_clock_ns());
	}
}

/* Its answer tells; if the one before is still out, this node says what it knows. */
static void ask_step(struct cmcld_job *job, u16 node, const char *package, u64 now_ns)
{
	if (job->question)
		tell_wait(job, "", now_ns);
	job->question = ++job->jobs->last_id;
	job->question_peer = node;
	cmcld_jobs_post_peer(job->jobs, node, utf8_pack("{s:I, s:s, s:{s:s}}", "ask",
					     (json_int_t)job->question, "op", "step", "args",
					     "package", package));
}

static void tick_thread(struct cmcld_job *job, u64 now_ns)
{
	const struct cmcld_snapshot *snapshot = cmcld_job_snapshot(job);
	char package[CONF_NAME_MAX + 1] = "", step[CMCLD_WAITS_TEXT] = "";
	u16 index = PKG_NOBODY, node = 0;

	if (snapshot)
		index = cmcld_waits_package(snapshot, &job->asked);
	if (index != PKG_NOBODY) {
		node = snapshot->package[index].node;
		memcpy(package, snapshot->conf->package[index].name, sizeof(package));
		cmcld_waits_step(step, snapshot, index, now_ns);
	}
	cmcld_job_snapshot_put(job);
	if (node && node != cmcld_job_self(job))
		ask_step(job, node, package, now_ns);
	else
		tell_wait(job, step, now_ns);
}

/* The peer tells what it waits for itself, unless it hangs. */
static void tick_peer(struct cmcld_job *job, u64 now_ns)
{
	char text[CMCLD_WAITS_TEXT];

	if (job->told_ns + 2 * PATIENCE_NS > now_ns)
		return;
	base_str_print(text, sizeof(text), "waiting for node %s, %llu s",
		       cmcld_jobs_node(job->jobs, job->waits_peer),
		       (unsigned long long)((now_ns - job->asked_ns) / BASE_NS_PER_S));
	cmcld_job_progress(job, text);
}

void cmcld_jobs_tick(struct cmcld_jobs *jobs, u64 now_ns)
{
	int i;

	for (i = 0; i < JOBS_MAX; i++) {
		struct cmcld_job *job = &jobs->job[i];

		if (!job->id || now_ns < job->asked_ns + PATIENCE_NS ||
		    (!job->request && !job->origin_peer) || tick_stalled(job, now_ns))
			continue;
		if (job->waits == FOR_THREAD && !tell_hold(job, now_ns))
			tick_thread(job, now_ns);
		else if (job->waits == FOR_PEER)
			tick_peer(job, now_ns);
	}
}
