// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps of one node in a rolling run. */
#include "cmd_rolling.h"
#include "cmd_cluster.h"
#include "cmd_rolling_watch.h"
#include "cmd_standby.h"

#include <stdlib.h>

#define JOIN_S		300

static int drain(struct rolling *rolling, struct remote_node *node, json_t *turn)
{
	return cmd_standby_begin(node->name, &(struct cmd_standby){
		.force = base_json_flag(rolling->record, "force") });
}

/* After a failed start elsewhere, this may be the only node on which a package works. */
static int none_stranded(const json_t *turn, const char *node)
{
	json_auto_t *status = rolling_status();
	const json_t *before;
	const char *name;

	json_object_foreach(json_object_get(turn, "packages"), name, before) {
		const json_t *now = base_json_named(json_object_get(status, "packages"), name);

		if (base_json_is(before, "node", node) &&
		    (base_json_is(now, "state", "failed") ||
		     base_json_is(now, "status", "start_wait")))
			return cmd_error("%s must run on another node first, unless -f is given",
					 name);
	}
	return status ? CMD_OK : CMD_FAILED;
}

static int drain_first(struct rolling *rolling, struct remote_node *node, json_t *turn)
{
	int code = drain(rolling, node, turn) ?: rolling_watch(rolling, turn);

	if (!code && !base_json_flag(rolling->record, "force"))
		code = none_stranded(turn, node->name);
	if (code)
		rolling_send_back(rolling, turn, json_object_get(turn, "packages"));
	return code;
}

/*
 * The command, a refused reboot, or an administrator between two attempts may have ended the
 * standby. The packages that have come to the node since then get the same care as the first ones.
 */
static int drain_again(struct rolling *rolling, struct remote_node *node)
{
	json_auto_t *status = rolling_status();
	const json_t *entry = base_json_named(json_object_get(status, "nodes"), node->name);
	json_auto_t *present = NULL;

	if (!status)
		return CMD_FAILED;
	if (base_json_flag(entry, "standby"))
		return CMD_OK;
	present = rolling_turn_new(status, node->name);
	return drain_first(rolling, node, present);
}

static int words_run(struct remote_node *node, const json_t *words, unsigned int timeout_s)
{
	size_t count = json_array_size(words), filled = 0;
	char **argv = calloc(count + 1, sizeof(*argv));
	int code;

	while (argv && filled < count &&
	       (argv[filled] = ipc_bytes_read(json_array_get(words, filled), NULL)))
		filled++;
	if (count && filled == count) {
		remote_signals_catch();
		code = remote_run_judge(node, remote_run_lines(node, &(struct remote_run){
			.argv = argv, .timeout_s = timeout_s }));
		remote_signals_obey();
	} else {
		code = cmd_error("the saved command cannot be read");
	}
	while (filled)
		free(argv[--filled]);
	free(argv);
	return code;
}

static int command(struct rolling *rolling, struct remote_node *node, json_t *turn)
{
	json_auto_t *answer = rolling_ask(node);

	if (!answer)
		return remote_complain(node);
	json_object_set(turn, "boot", json_object_get(answer, "boot"));
	return drain_again(rolling, node) ?:
	       words_run(node, json_object_get(rolling->record, "argv"),
			 (unsigned int)base_json_int(rolling->record, "timeout_s"));
}

/* A node that was in standby before its turn stays so. */
static int join(struct rolling *rolling, struct remote_node *node, json_t *turn)
{
	node->chosen = true;
	if (!cluster_is_member(node->name) &&
	    (cluster_start_node(node->name) || cluster_wait_member(node->name, JOIN_S)))
		return CMD_FAILED;
	if (base_json_flag(turn, "standby") ? drain_again(rolling, node) :
	    cmd_standby_end(node->name, &(struct cmd_standby){ .moves_follow = true }))
		return CMD_FAILED;
	return rolling_ready_await(rolling, turn);
}

static int boot(struct rolling *rolling, struct remote_node *node, json_t *turn)
{
	/* The command itself, or an earlier leader, may have begun a reboot. */
	int code = rolling_boot_await(node, turn);

	if (code != ROLLING_NOT_REBOOTED)
		return code;
	if (!base_json_flag(rolling->record, "reboot"))
		return CMD_OK;
	if (rolling_kernel_check(rolling->record, node->name)) {
		/* The repair may take days. Meanwhile the node must be able to take over. */
		join(rolling, node, turn);
		return CMD_FAILED;
	}
	return rolling_reboot_check(rolling, node) ?: drain_again(rolling, node) ?:
	       rolling_reboot(rolling, node, turn);
}

/* Has the package left its node of @before, and not because an administrator wanted that? */
static bool has_strayed(const json_t *before, const json_t *now)
{
	return *base_json_text(before, "node") && base_json_is(now, "state", "running") &&
	       !base_json_is(now, "node", base_json_text(before, "node")) &&
	       (!base_json_is(now, "cause", "administrator") ||
		base_json_flag(before, "sent_back"));
}

/*
 * Return: as cmd_standby.homes. Packages of other nodes may have made way, or may have left @node
 * in an earlier standby.
 */
static json_t *homes_of(const json_t *turn, const json_t *status, const char *node)
{
	json_t *homes = json_object(), *before;
	const char *name;

	json_object_foreach(json_object_get(turn, "packages"), name, before) {
		if (has_strayed(before, base_json_named(json_object_get(status, "packages"), name)))
			utf8_object_set(homes, name, json_object_get(before, "node"));
		else if (!base_json_is(before, "node", node))
			utf8_object_set_new(homes, name, json_null());
	}
	return homes;
}

/* A package that cannot stay on @node stops the run, because the command may have broken it. */
static int all_stay(const json_t *turn, const char *node)
{
	json_auto_t *status = rolling_status();
	const json_t *before;
	const char *name;

	json_object_foreach(json_object_get(turn, "packages"), name, before)
		if (base_json_is(before, "node", node) &&
		    has_strayed(before, base_json_named(json_object_get(status, "packages"), name)))
			return cmd_error("%s has not stayed on %s; see tocsin why %s", name, node,
					 name);
	return status ? CMD_OK : CMD_FAILED;
}

static int bring_back(struct rolling *rolling, struct remote_node *node, json_t *turn)
{
	json_auto_t *status = rolling_status(), *places = rolling_places(status);
	json_auto_t *homes = homes_of(turn, status, node->name);
	const struct cmd_standby how = { .bring_back = true, .homes = homes };
	int code;

	if (base_json_flag(turn, "standby"))
		return CMD_OK;
	code = cmd_standby_end(node->name, &how) ?: rolling_ready_await(rolling, turn) ?:
	       all_stay(turn, node->name) ?: rolling_watch(rolling, turn) ?:
	       rolling_ready_await(rolling, turn);
	if (code)
		rolling_send_back(rolling, turn, places);
	return code;
}

/* @name is in the record, which a later release may read. */
static const struct step {
	const char *name;
	const char *text;
	int (*take)(struct rolling *rolling, struct remote_node *node, json_t *turn);
} steps[] = {
	{ "drain", "moving its packages away", drain_first },
	{ "command", "running the command", command },
	{ "boot", "rebooting", boot },
	{ "join", "waiting until it is ready", join },
	{ "return", "bringing its packages back", bring_back },
	{ }
};

static const struct step *step_of(const struct rolling *rolling)
{
	for (const struct step *step = steps; step->name; step++)
		if (base_json_is(json_object_get(rolling->record, "turn"), "step", step->name))
			return step;
	return steps;
}

void rolling_command_repeat(struct rolling *rolling)
{
	if (step_of(rolling)->take != drain_first)
		json_object_set_new(json_object_get(rolling->record, "turn"), "step",
				    utf8_string("command"));
}

const char *rolling_step_text(const struct rolling *rolling)
{
	if (!json_object_get(rolling->record, "turn"))
		return "checking the cluster";
	if (step_of(rolling)->take == boot && !base_json_flag(rolling->record, "reboot"))
		return "checking that it stays up";
	return step_of(rolling)->text;
}

static int turn_begin(struct rolling *rolling, const char *name)
{
	json_auto_t *status = rolling_status();

	if (!status || rolling_check(rolling->record, status, name))
		return CMD_FAILED;
	json_object_set_new(rolling->record, "turn", rolling_turn_new(status, name));
	return CMD_OK;
}

int rolling_turn(struct rolling *rolling)
{
	json_t *record = rolling->record;
	size_t done = json_array_size(json_object_get(record, "done"));
	size_t all = done + json_array_size(json_object_get(record, "todo"));
	struct remote_node *node = NULL;
	int code = remote_find(&rolling->remote, rolling_current(rolling), &node);

	if (!code && !json_object_get(record, "turn"))
		code = turn_begin(rolling, node->name);
	for (const struct step *step = step_of(rolling); step->name && !code; step++) {
		json_t *turn = json_object_get(record, "turn");

		json_object_set_new(turn, "step", utf8_string(step->name));
		printf("[%zu/%zu] %s: %s\n", done + 1, all, node->name, rolling_step_text(rolling));
		code = rolling_save(rolling) ?: step->take(rolling, node, turn);
		cmd_progress_end();
	}
	return code;
}
