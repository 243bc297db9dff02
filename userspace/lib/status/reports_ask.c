// SPDX-License-Identifier: GPL-2.0-or-later
/* Asking the nodes for their reports, for programs that may block. */
#include "reports.h"

#include <base/base_pool.h>
#include <ipc/ipc.h>

#include <stdlib.h>

/* At a time: cmclconfd has eight places for one user. */
#define THREADS		6

/* @answer: one for each question */
struct round {
	json_t *(*ask)(const void *arg, const json_t *question);
	const void *arg;
	const json_t *questions;
	json_t **answer;
};

static void round_ask(void *arg, size_t index)
{
	struct round *round = arg;

	round->answer[index] = round->ask(round->arg, json_array_get(round->questions, index));
}

json_t *reports_collect(const json_t *status, size_t at_once,
			json_t *(*ask)(const void *arg, const json_t *question), const void *arg)
{
	json_auto_t *questions = reports_questions(status);
	size_t at, count = json_array_size(questions);
	struct round round = {
		.ask = ask, .arg = arg, .questions = questions,
		.answer = calloc(count + 1, sizeof(*round.answer)),
	};
	json_t *reports = json_object(), *question;

	if (!round.answer)
		return reports;
	base_pool_each(count, at_once, round_ask, &round);
	json_array_foreach(questions, at, question) {
		if (json_is_false(round.answer[at]))
			continue;
		reports_put(reports, base_json_text(question, "node"),
			    base_json_text(question, "daemon"), round.answer[at]);
		json_decref(round.answer[at]);
	}
	free(round.answer);
	return reports;
}

struct client {
	const char *run, *self;
	u64 until_ns;
	bool brief;
};

static json_t *client_ask(const void *arg, const json_t *question)
{
	const struct client *client = arg;
	const char *node = base_json_text(question, "node");
	json_auto_t *args = client->brief && base_json_is(question, "daemon", "cmcld") ?
			    utf8_pack("{s:[]}", "packages") : NULL;
	struct ipc_call call = { .op = base_json_text(question, "op"), .args = args };
	u64 now = base_clock_ns();
	json_t *answer = NULL;
	int err;

	if (now >= client->until_ns)
		return json_false();
	call.timeout_ns = client->until_ns - now;
	err = ipc_call_node(client->run, strcmp(node, client->self) ? node : NULL,
			    base_json_text(question, "daemon"), &call, &answer);
	if (!err)
		return answer;
	json_decref(answer);
	if (err == -ETIMEDOUT)
		return json_null();
	/* This user may not ask, or there is nothing to ask: no sign of a daemon's fault. */
	return err == -EACCES || err == -EPERM || err == -ENOENT || err == -EOPNOTSUPP ?
	       json_false() : NULL;
}

static json_t *ask(const char *run, const json_t *status, u64 patience_ns, bool brief)
{
	const struct client client = {
		.run = run, .self = base_json_text(status, "self"),
		.until_ns = base_clock_ns() + patience_ns, .brief = brief,
	};

	return reports_collect(status, THREADS, client_ask, &client);
}

json_t *reports_ask(const char *run, const json_t *status, u64 patience_ns)
{
	return ask(run, status, patience_ns, false);
}

json_t *reports_ask_briefly(const char *run, const json_t *status, u64 patience_ns)
{
	return ask(run, status, patience_ns, true);
}
