// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_ask.h"

#include <stdlib.h>

/* cmclconfd serves 32 at a time, and others want some of them. */
#define NODES_AT_ONCE	24
/* Longer than cmclconfd waits for another node. */
#define SILENCE_NS	(150 * BASE_NS_PER_S)

/* A place in a round that an answer belongs to. @round: NULL: it has ended meanwhile */
struct omd_wait {
	struct omd_wait *next;
	struct omd_round *round;
	unsigned int index;
};

/**
 * struct ask - one question, as long as somebody wants to know
 * @key: what makes it the same
 * @now: who gets the answer that is under way; @later: who came after it had begun
 */
struct ask {
	struct ask *next;
	struct omd *omd;
	char *key;
	char node[OMD_NAME_MAX];
	const char *daemon;
	const char *op;
	json_t *args;
	bool running;
	struct omd_wait *now;
	struct omd_wait *later;
};

struct omd_asks {
	struct ask *first;
	unsigned int nodes_running;
	u64 serial;
};

struct omd_round {
	struct omd *omd;
	void (*done)(void *arg, struct omd_round *round);
	void *arg;
	bool (*enough)(const json_t *value);
	sd_event_source *timer;
	unsigned int count, pending;
	struct omd_answer *answer;
	bool starting;
};

int omd_asks_create(struct omd *omd)
{
	omd->asks = calloc(1, sizeof(*omd->asks));
	return omd->asks ? 0 : -ENOMEM;
}

/* ---- rounds ---- */

struct omd_round *omd_round_create(struct omd *omd,
				   void (*done)(void *arg, struct omd_round *round), void *arg)
{
	struct omd_round *round = calloc(1, sizeof(*round));

	if (!round)
		return NULL;
	round->omd = omd;
	round->done = done;
	round->arg = arg;
	return round;
}

void omd_round_first(struct omd_round *round, bool (*enough)(const json_t *value))
{
	round->enough = enough;
}

int omd_round_add(struct omd_round *round, const struct omd_question *question)
{
	struct omd_answer *answers = reallocarray(round->answer, round->count + 1,
						  sizeof(*answers));

	if (!answers)
		return -ENOMEM;
	round->answer = answers;
	answers += round->count++;
	memset(answers, 0, sizeof(*answers));
	answers->args = question->args ? json_incref(question->args) : json_object();
	base_str_print(answers->node, sizeof(answers->node), "%s", question->node);
	answers->daemon = question->daemon;
	answers->op = question->op;
	return 0;
}

const struct omd_answer *omd_round_answers(const struct omd_round *round, unsigned int *count)
{
	*count = round->count;
	return round->answer;
}

void omd_round_cancel(struct omd_round *round)
{
	if (!round)
		return;
	sd_event_source_unref(round->timer);
	for (unsigned int i = 0; i < round->count; i++) {
		if (round->answer[i].wait)
			round->answer[i].wait->round = NULL;
		json_decref(round->answer[i].value);
		json_decref(round->answer[i].args);
	}
	free(round->answer);
	free(round);
}

static void round_end(struct omd_round *round)
{
	round->done(round->arg, round);
	omd_round_cancel(round);
}

static int on_deadline(sd_event_source *source, uint64_t usec, void *arg)
{
	struct omd_round *round = arg;

	for (unsigned int i = 0; i < round->count; i++) {
		struct omd_answer *answer = &round->answer[i];

		if (!answer->wait)
			continue;
		answer->error = -ETIMEDOUT;
		base_str_print(answer->why, sizeof(answer->why), "%s has not answered within "
			       "%.3g s", answer->daemon,
			       (double)round->omd->options.deadline_ns / 1e9);
	}
	round_end(round);
	return 0;
}

static void wait_settle(struct omd_wait *wait, json_t *value, int error, const char *why,
			u64 serial)
{
	struct omd_round *round = wait->round;
	struct omd_answer *answer;

	if (round) {
		answer = &round->answer[wait->index];
		answer->value = value ? json_incref(value) : NULL;
		answer->error = error;
		answer->serial = serial;
		base_str_print(answer->why, sizeof(answer->why), "%s", why);
		answer->wait = NULL;
		if (value && round->enough && round->enough(value))
			round->pending = 1;
		if (!--round->pending && !round->starting)
			round_end(round);
	}
	free(wait);
}

/* ---- asking; in a thread ---- */

static void ask_run(struct ipc_job *job)
{
	const struct ask *ask = job->arg;
	const char *daemon = *ask->node ? "cmclconfd" : ask->daemon;
	struct ipc_call call = { .op = ask->op, .args = job->args, .timeout_ns = SILENCE_NS };
	json_t *reply = NULL;
	int err = ipc_call_node(ask->omd->options.run, *ask->node ? ask->node : NULL, ask->daemon,
				&call, &reply);

	if (!err)
		job->result = reply;
	else if (json_is_string(reply))
		ipc_job_fail(job, err, "%s", json_string_value(reply));
	else if (err == -ENOENT || err == -ECONNREFUSED || err == -ECONNRESET)
		ipc_job_fail(job, -ECONNREFUSED, "%s does not run on this node", daemon);
	else
		ipc_job_fail(job, err, "%s: %s", daemon, strerror(-err));
	if (err)
		json_decref(reply);
}

static void ask_done(struct ipc_job *job);

static void settle_all(struct omd_wait *list, json_t *value, int error, const char *why, u64 serial)
{
	while (list) {
		struct omd_wait *next = list->next;

		wait_settle(list, value, error, why, serial);
		list = next;
	}
}

/* Return: who waits for it in vain. */
static struct omd_wait *ask_begin(struct ask *ask)
{
	struct omd_asks *asks = ask->omd->asks;
	struct ipc_job job = { .arg = ask, .args = ask->args, .run = ask_run, .done = ask_done };
	struct omd_wait *waiting = ask->later;

	/* The end of another one begins it. */
	if (*ask->node && asks->nodes_running >= NODES_AT_ONCE)
		return NULL;
	ask->later = NULL;
	if (ipc_job_start(ask->omd->jobs, &job))
		return waiting;
	ask->now = waiting;
	ask->running = true;
	asks->nodes_running += *ask->node != '\0';
	return NULL;
}

static void join(struct omd_wait **list, struct omd_wait *more)
{
	while (*list)
		list = &(*list)->next;
	*list = more;
}

/* Those that nobody waits for any more, and those that wait for a place. */
static void asks_look(struct omd_asks *asks)
{
	struct ask **at = &asks->first;
	struct omd_wait *refused = NULL;

	while (*at) {
		struct ask *ask = *at;
		struct omd_wait **wait = &ask->later;

		while (*wait) {
			struct omd_wait *gone = *wait;

			if (gone->round) {
				wait = &gone->next;
				continue;
			}
			*wait = gone->next;
			free(gone);
		}
		if (!ask->running && ask->later)
			join(&refused, ask_begin(ask));
		if (ask->running || ask->later) {
			at = &ask->next;
			continue;
		}
		*at = ask->next;
		json_decref(ask->args);
		free(ask->key);
		free(ask);
	}
	/* Last: a round that ends here may begin another one. */
	settle_all(refused, NULL, -EBUSY, "cmomd has too many questions under way; try again", 0);
}

static void ask_done(struct ipc_job *job)
{
	struct ask *ask = job->arg;
	struct omd_asks *asks = ask->omd->asks;
	struct omd_wait *now = ask->now;

	ask->running = false;
	ask->now = NULL;
	asks->nodes_running -= *ask->node != '\0';
	asks_look(asks);
	/* The ask may be gone; its clients ask new questions now. */
	settle_all(now, job->result, job->error, job->text, ++asks->serial);
}

/* ---- sharing ---- */

static char *key_of(const struct omd_answer *question)
{
	char *text = json_dumps(question->args, JSON_COMPACT | JSON_SORT_KEYS), *key = NULL;

	if (text && asprintf(&key, "%s %s %s %s", question->node, question->daemon, question->op,
			     text) < 0)
		key = NULL;
	free(text);
	return key;
}

static struct ask *ask_for(struct omd *omd, const struct omd_answer *question)
{
	char *key = key_of(question);
	struct ask *ask;

	for (ask = omd->asks->first; key && ask; ask = ask->next) {
		if (!strcmp(ask->key, key)) {
			free(key);
			return ask;
		}
	}
	ask = key ? calloc(1, sizeof(*ask)) : NULL;
	if (!ask) {
		free(key);
		return NULL;
	}
	ask->omd = omd;
	ask->key = key;
	memcpy(ask->node, question->node, sizeof(ask->node));
	ask->daemon = question->daemon;
	ask->op = question->op;
	ask->args = json_incref(question->args);
	ask->next = omd->asks->first;
	omd->asks->first = ask;
	return ask;
}

static void question_put(struct omd_round *round, unsigned int index)
{
	struct omd_answer *answer = &round->answer[index];
	struct omd_wait *wait = calloc(1, sizeof(*wait));
	struct ask *ask = wait ? ask_for(round->omd, answer) : NULL;

	if (!ask) {
		free(wait);
		answer->error = -ENOMEM;
		base_str_print(answer->why, sizeof(answer->why), "out of memory");
		return;
	}
	*wait = (struct omd_wait){ .next = ask->later, .round = round, .index = index };
	ask->later = wait;
	answer->wait = wait;
	round->pending++;
}

void omd_round_start(struct omd_round *round)
{
	struct omd *omd = round->omd;

	round->starting = true;
	for (unsigned int i = 0; i < round->count; i++)
		question_put(round, i);
	asks_look(omd->asks);
	round->starting = false;
	if (round->pending)
		sd_event_add_time_relative(omd->event, &round->timer, CLOCK_BOOTTIME,
					   omd->options.deadline_ns / 1000, 1000, on_deadline,
					   round);
	else
		round_end(round);
}
