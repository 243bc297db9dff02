// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_now.h"
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_history.h"
#include "cmd_conf_online.h"
#include "cmd_revive.h"
#include "cmd_wait.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include <base/base_json.h>

/* A package that moves is on no node for a moment. */
#define NOWHERE_NS	(3 * BASE_NS_PER_S)
/* How long a node or the cluster may give no answer. */
#define SILENCE_NS	(120 * BASE_NS_PER_S)
/* A package that has started with the added parts must stay up so long. */
#define TRIAL_NS	(4 * BASE_NS_PER_S)
/* A cluster that re-forms refuses a change. */
#define UNDO_TRIES	4
#define UNDO_PAUSE_S	5

enum result {
	DONE,
	FAILED,
	MOVING,		/* the run is starting or halting */
	SILENT,
};

static volatile sig_atomic_t interrupted;

static void on_signal(int number)
{
	interrupted = 1;
}

void cmd_now_catch_signals(void)
{
	static const int numbers[] = { SIGINT, SIGTERM, SIGHUP };
	const struct sigaction action = { .sa_handler = on_signal, .sa_flags = SA_RESTART };
	struct sigaction before;

	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (!sigaction(numbers[i], NULL, &before) && before.sa_handler != SIG_IGN)
			sigaction(numbers[i], &action, NULL);
	/* Ctrl-C also ends the reader of a pipe. */
	signal(SIGPIPE, SIG_IGN);
}

/* Gives the run on @node the definition @to, if it has @from. */
static enum result amend(const char *name, const char *node, json_int_t from, json_int_t to)
{
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);

	for (bool begun = false;;) {
		json_auto_t *answer = cluster_ask(node, "amendpkg", utf8_pack(
			"{s:s,s:I,s:I,s:b}", "package", name, "from", from,
			"to", begun || interrupted ? 0 : to, "cancel", (int)interrupted));
		const char *text = base_json_text(answer, "message");

		if (base_json_is(answer, "state", "busy") ||
		    base_json_is(answer, "state", "later")) {
			begun |= base_json_is(answer, "state", "busy");
			cmd_wait_more(&wait, "%s on %s: %s", name, node, text);
			continue;
		}
		cmd_progress_end();
		if (!answer)
			return SILENT;
		if (base_json_is(answer, "state", "down"))
			return MOVING;
		if (base_json_int(answer, "definition") == to &&
		    !base_json_is(answer, "state", "stuck"))
			return DONE;
		if (begun || !interrupted)
			cmd_error("package %s on %s: %s", name, node, *text ? text :
				  "the change has failed; see the package's log");
		return FAILED;
	}
}

/* ---- forwards ---- */

/* One instance after the other, so that a faulty part is tried only once. */
static enum result places_amend(const struct conf *conf, const json_t *entry, json_t *places)
{
	const char *name = base_json_text(entry, "name"), *node;
	json_t *state;

	json_object_foreach(places, node, state) {
		enum result result = amend(name, node,
					   base_json_int(json_object_get(entry, "from"), node),
					   cmd_online_digest(conf, name, node));

		if (result != DONE)
			return result;
	}
	return DONE;
}

static int success_print(const char *name, json_t *places)
{
	const char *node;
	json_t *state;

	json_object_foreach(places, node, state)
		printf("package %s runs with its new definition on %s\n", name, node);
	return CMD_OK;
}

static bool may_run(json_t *places)
{
	const char *node;
	json_t *state;

	json_object_foreach(places, node, state)
		if (base_json_is(places, node, "halt_aborted"))
			return false;
	return json_object_size(places);
}

/* A package that moves meanwhile starts with the added parts. Then that start is the test. */
static int package_follow(const struct conf *conf, const json_t *entry)
{
	const char *name = base_json_text(entry, "name");
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);
	u64 placed_ns = 0, heard_ns = 0, proved_ns = 0;

	do {
		json_auto_t *status = cmd_online_status(cluster_only(name));
		json_auto_t *places = cmd_online_places(status, name);
		bool placed = may_run(places);
		enum result result = !status ? SILENT : placed ? places_amend(conf, entry, places) :
				     MOVING;
		u64 now_ns = cmd_wait_elapsed_ns(&wait);

		if (result == FAILED)
			return CMD_FAILED;
		if (result == DONE && now_ns >= proved_ns)
			return success_print(name, places);
		proved_ns = result == DONE ? proved_ns : now_ns + TRIAL_NS;
		heard_ns = result == SILENT ? heard_ns : now_ns;
		placed_ns = placed || !status ? now_ns : placed_ns;
		if (now_ns > placed_ns + NOWHERE_NS)
			return cmd_error("package %s no longer runs; see tocsin why %s", name,
					 name);
		if (now_ns > heard_ns + SILENCE_NS)
			return cmd_error("the node of package %s does not answer", name);
	} while (!interrupted && cmd_wait_more(&wait, "waiting for package %s to run", name));
	return CMD_FAILED;
}

/* ---- back ---- */

/* Return: true if the run on @node is as it was before this command. */
static bool place_take_back(const struct conf *failed, const struct conf *former,
			    const json_t *entry, const char *node)
{
	const char *name = base_json_text(entry, "name");
	json_auto_t *answer = cluster_ask(node, "amendpkg", utf8_pack("{s:s}", "package", name));
	json_int_t from = base_json_int(json_object_get(entry, "from"), node);
	json_int_t now = base_json_int(answer, "definition");
	json_int_t to = cmd_online_digest(former, name, node);

	if (!base_json_is(answer, "state", "up"))
		return base_json_is(answer, "state", "refused") && now == from;
	/* With equal definitions that only ends the mark changed_since_start. */
	if (now == to || (from && now == cmd_online_digest(failed, name, node)))
		return amend(name, node, now, to) == DONE || now == to;
	return now == from;
}

static void package_take_back(const struct conf *failed, const struct conf *former,
			      const json_t *entry)
{
	const char *name = base_json_text(entry, "name"), *node;
	json_auto_t *status = cmd_online_status(cluster_only(name));
	json_auto_t *places = cmd_online_places(status, name);
	json_t *state;

	/* An added part could not be stopped, so the whole package was halted. */
	if (base_json_flag(base_json_named(json_object_get(status, "packages"), name), "untried")) {
		cmd_revive(name, false);
		return;
	}
	json_object_foreach(places, node, state)
		if (!place_take_back(failed, former, entry, node))
			cmd_error("package %s may have the added parts on %s until it halts there; "
				  "see tocsin status -v %s", name, node, name);
	/* It has moved, and the added parts have failed its start. */
	if (status && !json_object_size(places))
		cmd_revive(name, false);
}

static bool is_installed(u64 generation)
{
	struct conf *conf = NULL;
	bool is = !cmd_conf_installed(&conf) && conf && conf->cluster.generation == generation;

	free(conf);
	return is;
}

static int take_back(const struct cmd_conf *run, const json_t *plan, u64 former)
{
	u64 generation = run->conf->cluster.generation;
	static struct cmd_conf back;
	int code = CMD_FAILED;

	for (int try = 0; code && try < UNDO_TRIES && is_installed(generation); try++) {
		sleep(try ? UNDO_PAUSE_S : 0);
		cmd_conf_free(&back);
		back = (struct cmd_conf){ .taking_back = true, .expected = generation };
		code = cmd_history_undo(&back, former, true);
	}
	interrupted = 0;
	for (size_t i = json_array_size(plan); !code && i--; )
		package_take_back(run->stored, back.conf, json_array_get(plan, i));
	cmd_conf_free(&back);
	fflush(stdout);
	if (!code)
		return cmd_error("the change was taken back");
	return cmd_error("the change is still installed; to go back%s, run tocsin undo "
			 "--no-restart %llu",
			 is_installed(generation) ? "" : ", also on the changes made since",
			 (unsigned long long)former);
}

int cmd_now_carry_out(const struct cmd_conf *run, json_t *plan, u64 former)
{
	int code = CMD_OK;

	for (size_t i = 0; !code && i < json_array_size(plan); i++) {
		fflush(stdout);
		code = package_follow(run->stored, json_array_get(plan, i));
	}
	if (!code)
		return CMD_OK;
	if (interrupted)
		cmd_error("interrupted");
	if (run->installed)
		return take_back(run, plan, former);
	return cmd_error("an earlier command has added these parts, so they stay configured for "
			 "the next start; to take the last change back, run tocsin undo "
			 "--no-restart");
}
