// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the nodes' clocks. The readings are kept, because a longer span has a smaller error. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_rates.h"

#include <poll.h>
#include <stdlib.h>
#include <base/base_json.h>
#include <ipc/ipc.h>

#define KEPT_FILE	"clock-readings"
#define KEPT_NS		(600 * BASE_NS_PER_S)
#define KEPT_ROUNDS	8
#define ANSWER_NS	(30 * BASE_NS_PER_S)
#define STEP_MS		200

static bool is_recent(const json_t *round)
{
	const json_t *own = json_object_get(round, cluster_self());

	return own && base_clock_ns() - (u64)base_json_int(own, "clock_ns") < KEPT_NS;
}

static json_t *rounds_load(void)
{
	json_auto_t *kept = json_load_file(cmd_path(CMD_RUN, KEPT_FILE), 0, NULL);
	json_t *rounds = json_array(), *round;
	size_t i;

	json_array_foreach(kept, i, round)
		if (is_recent(round))
			json_array_append(rounds, round);
	return rounds;
}

/* The oldest round gives the longest span. If nothing can be written, the next run begins again. */
static void rounds_save(json_t *rounds)
{
	char *text;

	while (json_array_size(rounds) > KEPT_ROUNDS)
		json_array_remove(rounds, 1);
	text = json_dumps(rounds, JSON_COMPACT);
	if (text)
		base_file_write(cmd_path(CMD_RUN, KEPT_FILE), text, strlen(text), 0600);
	free(text);
}

/* Takes over @names. The round lacks the nodes that do not answer. */
static void round_add(json_t *rounds, json_t *names)
{
	json_auto_t *args = utf8_pack("{s:o}", "nodes", names), *reply = NULL;
	const struct ipc_call call = { .op = "clocks", .args = args, .timeout_ns = ANSWER_NS };
	int err = ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &reply);

	json_array_append_new(rounds, err ? json_object() : json_incref(reply));
}

static void round_repeat(json_t *rounds)
{
	json_t *names = json_array(), *reading;
	const char *name;

	json_object_foreach(json_array_get(rounds, json_array_size(rounds) - 1), name, reading)
		json_array_append_new(names, utf8_string(name));
	round_add(rounds, names);
}

json_t *rates_begin(const struct conf *conf)
{
	json_t *rounds = rounds_load(), *names = json_array();

	for (u16 i = 0; i < conf->cluster.node_count; i++)
		if (!cluster_silent(conf->cluster.node[i].name))
			json_array_append_new(names, utf8_string(conf->cluster.node[i].name));
	round_add(rounds, names);
	return rounds;
}

void rates_end(const struct examination *exam, json_t *rounds)
{
	static const int steps_max[] = {
		[RATES_AGREE] = 0, [RATES_UNSURE] = 3, [RATES_SUSPECT] = 12, [RATES_DIFFER] = 0,
	};

	round_repeat(rounds);
	for (int steps = 0; steps < steps_max[rates_judge(exam, rounds, cluster_self())]; steps++) {
		poll(NULL, 0, STEP_MS);
		round_repeat(rounds);
	}
	rounds_save(rounds);
	json_decref(rounds);
}
