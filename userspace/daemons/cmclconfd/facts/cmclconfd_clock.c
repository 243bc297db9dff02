// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_clock.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_reach.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <systemd/sd-id128.h>
#include <base/base_json.h>
#include <base/base_pool.h>

#define TRIES		8
#define TRIES_NS	(50 * BASE_NS_PER_MS)
#define ANSWER_NS	(4 * BASE_NS_PER_S)

struct round {
	const struct clconfd *daemon;
	struct clconfd_call call[CONF_NODES_MAX];
};

static json_t *own_clock(void)
{
	char text[SD_ID128_STRING_MAX];
	sd_id128_t boot = SD_ID128_NULL;

	sd_id128_get_boot(&boot);
	return utf8_pack("{s:s,s:I}", "boot", sd_id128_to_string(boot, text),
			 "clock_ns", (json_int_t)base_clock_ns());
}

void clconfd_clock(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, own_clock());
}

static json_t *bracketed(json_t *answer, u64 before_ns, u64 after_ns)
{
	json_object_set_new(answer, "before_ns", json_integer((json_int_t)before_ns));
	json_object_set_new(answer, "after_ns", json_integer((json_int_t)after_ns));
	return answer;
}

/* The round trip is the error of a reading, so the fastest one counts, and no handshake. */
static json_t *best_reading(struct net_call *connection)
{
	const struct ipc_call request = { .op = "clock", .timeout_ns = ANSWER_NS };
	u64 end_ns = base_clock_ns() + TRIES_NS, best_ns = CORE_NEVER;
	json_t *best = NULL;

	for (int i = 0; i < TRIES && (i < 2 || base_clock_ns() < end_ns); i++) {
		json_auto_t *answer = NULL;
		u64 before_ns = base_clock_ns();
		int err = net_call(connection, &request, &answer);
		u64 after_ns = base_clock_ns();

		if (err)
			break;
		if (after_ns - before_ns >= best_ns)
			continue;
		best_ns = after_ns - before_ns;
		json_decref(best);
		best = bracketed(json_incref(answer), before_ns, after_ns);
	}
	return best;
}

static void read_one(void *arg, size_t index)
{
	struct round *round = arg;
	struct clconfd_call *call = &round->call[index];
	struct net_call *connection = NULL;

	call->connect_ns = CLCONFD_ABSENT_NS;
	call->open_timeout_ns = ANSWER_NS;
	if (!strcmp(call->node, round->daemon->options.node)) {
		json_t *own = own_clock();
		u64 now_ns = (u64)base_json_int(own, "clock_ns");

		call->result = bracketed(own, now_ns, now_ns);
	} else if (!clconfd_call_open(round->daemon, call, &connection)) {
		call->result = best_reading(connection);
		net_call_close(connection);
	}
}

static void run_clocks(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	struct round *round = calloc(1, sizeof(*round));
	size_t count = 0;

	job->result = json_object();
	for (u16 i = 0; round && conf && i < conf->cluster.node_count; i++)
		if (base_json_has(json_object_get(job->args, "nodes"), conf->cluster.node[i].name))
			clconfd_call_init(&round->call[count++], conf, &conf->cluster.node[i]);
	if (count) {
		round->daemon = clconfd_of(job);
		base_pool_each(count, CONF_NODES_MAX, read_one, round);
	}
	for (size_t i = 0; i < count; i++)
		utf8_object_set_new(job->result, round->call[i].node, round->call[i].result);
	free(round);
}

void clconfd_clocks(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_clocks };

	clconfd_job_start(&job);
}
