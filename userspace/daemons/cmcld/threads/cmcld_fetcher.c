// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_fetcher.h"

#include <stdatomic.h>
#include <stdlib.h>

#include <ipc/ipc.h>

#include "cmcld_aside.h"

#define TIMEOUT_NS	(9 * BASE_NS_PER_S)
#define IDLE_NS		(3600 * BASE_NS_PER_S)

struct cmcld_fetcher {
	struct cmcld_aside aside;
	char socket[BASE_PATH_MAX];
	atomic_bool asked;
	struct cmcld_fetched answer;
};

static u64 work(struct cmcld_aside *aside)
{
	struct cmcld_fetcher *fetcher = (struct cmcld_fetcher *)aside;
	struct cmcld_fetched *answer = &fetcher->answer;
	struct ipc_call call = { .op = "catch-up", .timeout_ns = TIMEOUT_NS };
	json_t *reply = NULL;

	if (!fetcher->asked)
		return IDLE_NS;
	call.args = utf8_pack("{s:b,s:b,s:b}", "retire", 1, "spread", 1, "epoch", 1);
	answer->failure[0] = '\0';
	if (ipc_call_path(fetcher->socket, &call, &reply) == -ESTALE && json_is_string(reply))
		base_str_print(answer->failure, sizeof(answer->failure), "%s",
			       json_string_value(reply));
	answer->generation = (u64)json_integer_value(json_object_get(reply, "generation"));
	answer->epoch = (u64)json_integer_value(json_object_get(reply, "epoch"));
	answer->removed = json_is_true(json_object_get(reply, "removed"));
	json_decref(call.args);
	json_decref(reply);
	fetcher->asked = false;
	return IDLE_NS;
}

static void release(struct cmcld_aside *aside)
{
	free(aside);
}

int cmcld_fetcher_start(const char *socket, struct cmcld_fetcher **out)
{
	struct cmcld_fetcher *fetcher = calloc(1, sizeof(*fetcher));
	int err;

	if (!fetcher)
		return -ENOMEM;
	fetcher->aside.work = work;
	fetcher->aside.release = release;
	base_str_print(fetcher->socket, sizeof(fetcher->socket), "%s", socket);
	err = cmcld_aside_start(&fetcher->aside, "cmcld-fetcher");
	if (err)
		free(fetcher);
	else
		*out = fetcher;
	return err;
}

void cmcld_fetcher_stop(struct cmcld_fetcher *fetcher)
{
	cmcld_aside_end(fetcher ? &fetcher->aside : NULL);
}

void cmcld_fetcher_ask(struct cmcld_fetcher *fetcher)
{
	fetcher->asked = true;
	cmcld_aside_wake(&fetcher->aside);
}

const struct cmcld_fetched *cmcld_fetcher_answer(const struct cmcld_fetcher *fetcher)
{
	return fetcher->asked ? NULL : &fetcher->answer;
}
