// SPDX-License-Identifier: GPL-2.0-or-later
/* A rolling run as a whole: its beginning, the order of the nodes, and its end. */
#include "cmd_rolling.h"
#include "cmd_cluster.h"
#include "cmd_standby.h"

/* The command of a leader that was killed runs on for a minute. The next attempt waits for it. */
static json_t *command_words(char *const *argv)
{
	char *const lock[] = {
		(char *)"flock", (char *)"-o", (char *)cmd_path(CMD_RUN, "rolling.command"), NULL,
	};
	json_auto_t *own = remote_words(argv);
	json_t *words = remote_words(lock);

	json_array_extend(words, own);
	return words;
}

static void options_take(json_t *record, const struct rolling_options *options)
{
	if (*options->run.argv)
		json_object_set_new(record, "argv", command_words(options->run.argv));
	if (options->run.timeout_s)
		json_object_set_new(record, "timeout_s", json_integer(options->run.timeout_s));
	if (options->settle_s)
		json_object_set_new(record, "settle_s",
				    json_integer((json_int_t)options->settle_s));
	if (options->reboot)
		json_object_set_new(record, "reboot", json_true());
	if (options->force)
		json_object_set_new(record, "force", json_true());
	json_object_del(record, "failed_on");
	json_object_del(record, "why");
	json_object_del(record, "wait");
}

/* So the administrator sees as much as possible before his node reboots. */
static void self_last(json_t *record)
{
	json_t *todo = json_object_get(record, "todo");

	for (size_t i = !!json_object_get(record, "turn"); i + 1 < json_array_size(todo); i++) {
		if (strcmp(json_string_value(json_array_get(todo, i)) ?: "", cluster_self()))
			continue;
		json_array_append(todo, json_array_get(todo, i));
		json_array_remove(todo, i);
	}
}

static void names_print(const char *label, const json_t *names, size_t first)
{
	for (size_t i = first; i < json_array_size(names); i++)
		printf("%s %s%s", i == first ? label : "",
		       json_string_value(json_array_get(names, i)) ?: "?",
		       i + 1 == json_array_size(names) ? "\n" : "");
}

/* The command is not kept, because its arguments may hold passwords. */
static int finish(struct rolling *rolling)
{
	json_object_del(rolling->record, "argv");
	json_object_del(rolling->record, "turn");
	json_object_del(rolling->record, "todo");
	return rolling_save(rolling);
}

static int stop(struct rolling *rolling)
{
	json_object_set_new(rolling->record, "failed_on", utf8_string(cluster_self()));
	if (!json_object_get(rolling->record, "why"))
		json_object_set_new(rolling->record, "why", utf8_sprintf(
			"the step \"%s\" has failed", rolling_step_text(rolling)));
	if (rolling->lock_fd >= 0)
		rolling_save(rolling);
	return cmd_error("the run has stopped at %s, while %s. Fix the cause, and run tocsin patch "
			 "--continue; or give it up with tocsin patch --abort",
			 rolling_current(rolling), rolling_step_text(rolling));
}

static int lead(struct rolling *rolling)
{
	json_t *todo = json_object_get(rolling->record, "todo");
	json_t *done = json_object_get(rolling->record, "done");

	while (rolling_current(rolling)) {
		int code = rolling_turn(rolling);

		if (code)
			return code == ROLLING_HANDED_OVER ? CMD_OK : stop(rolling);
		json_array_append(done, json_array_get(todo, 0));
		json_array_remove(todo, 0);
		json_object_del(rolling->record, "turn");
	}
	names_print("The rolling run is complete on", done, 0);
	return finish(rolling);
}

static int nodes_choose(struct rolling *rolling, const struct remote_names *names, json_t *todo)
{
	struct remote_node *node = NULL;

	for (u16 i = 0; !names->count && i < rolling->remote.conf->cluster.node_count; i++)
		json_array_append_new(todo, utf8_string(rolling->remote.node[i].name));
	for (unsigned int i = 0; i < names->count; i++) {
		if (remote_find(&rolling->remote, names->name[i], &node))
			return CMD_FAILED;
		if (!base_json_has(todo, node->name))
			json_array_append_new(todo, utf8_string(node->name));
	}
	return CMD_OK;
}

/* Each turn ends as it began, so the present state shows what would stop a later one. */
static int check_all(json_t *record, const struct rolling_options *options)
{
	const struct cmd_standby how = { .force = options->force, .preview = true };
	const json_t *item, *todo = json_object_get(record, "todo");
	json_auto_t *status = rolling_status();
	int code = CMD_OK;
	size_t at;

	if (!status)
		return CMD_FAILED;
	json_array_foreach(todo, at, item) {
		const char *name = json_string_value(item);

		if (options->preview)
			printf("[%zu/%zu] %s would run the command%s\n", at + 1,
			       json_array_size(todo), name, options->reboot ? " and reboot" : "");
		if (rolling_check(record, status, name) ||
		    (options->preview && cmd_standby_begin(name, &how)))
			code = CMD_FAILED;
	}
	return code ? cmd_error("the command was run on no node") : CMD_OK;
}

static int begin(struct rolling *rolling, const struct rolling_options *options)
{
	json_int_t serial = base_json_int(rolling->record, "serial");

	if (rolling_current(rolling))
		return cmd_error("a rolling run is unfinished at %s; run tocsin patch --continue, "
				 "or give it up with tocsin patch --abort",
				 rolling_current(rolling));
	json_decref(rolling->record);
	rolling->record = utf8_pack("{s:I,s:[],s:[]}", "serial", serial, "done", "todo");
	options_take(rolling->record, options);
	if (nodes_choose(rolling, &options->names, json_object_get(rolling->record, "todo")))
		return CMD_FAILED;
	self_last(rolling->record);
	if (check_all(rolling->record, options))
		return CMD_FAILED;
	return options->preview ? CMD_OK : lead(rolling);
}

static int status_print(const struct rolling *rolling)
{
	const char *failed_on = base_json_text(rolling->record, "failed_on");
	const char *node = rolling_current(rolling);

	if (rolling->leader)
		printf("A rolling run is in progress, led by %s.\n", rolling->leader);
	else if (!rolling->record)
		printf("No rolling run is recorded.\n");
	else if (!node)
		printf("The last rolling run %s.\n",
		       base_json_flag(rolling->record, "aborted") ? "was given up" : "is complete");
	else if (*failed_on)
		printf("The rolling run has stopped at a failure; run tocsin patch --continue.\n"
		       "The cause is in the output of cmdo on %s, or there in journalctl -u "
		       "tocsin-rolling.\n", failed_on);
	else
		printf("The rolling run is unfinished, and no node that answers leads it; run "
		       "tocsin patch --continue.\n");
	if (node || !rolling->leader)
		names_print("Done:", json_object_get(rolling->record, "done"), 0);
	if (node)
		printf("At:   %s, %s\n", node, rolling_step_text(rolling));
	if (node && rolling->leader && json_object_get(rolling->record, "wait"))
		printf("Wait: %s\n", base_json_text(rolling->record, "wait"));
	names_print("Next:", json_object_get(rolling->record, "todo"), 1);
	return rolling->leader ? CMD_DIFFERENT : node ? CMD_FAILED : CMD_OK;
}

static int give_up(struct rolling *rolling)
{
	const json_t *turn = json_object_get(rolling->record, "turn");
	const char *node = rolling_current(rolling);

	if (turn && !base_json_flag(turn, "standby"))
		printf("%s stays as it is. To give it its packages again, run tocsin start "
		       "--bring-back %s\n", node, node);
	json_object_set_new(rolling->record, "aborted", json_true());
	return finish(rolling);
}

/* The former command may have broken the current node, so a new one is run there, too. */
static int go_on(struct rolling *rolling, const struct rolling_options *options)
{
	json_auto_t *former = json_incref(json_object_get(rolling->record, "argv"));

	options_take(rolling->record, options);
	if (!json_equal(former, json_object_get(rolling->record, "argv")))
		rolling_command_repeat(rolling);
	self_last(rolling->record);
	return lead(rolling);
}

static int act(struct rolling *rolling, const struct rolling_options *options)
{
	if (options->verb == ROLLING_BEGIN)
		return begin(rolling, options);
	if (options->verb == ROLLING_STATUS || !rolling_current(rolling))
		return status_print(rolling);
	if (options->verb == ROLLING_ABORT)
		return give_up(rolling);
	return go_on(rolling, options);
}

int rolling_main(const struct rolling_options *options)
{
	static struct rolling rolling;
	int code;

	setvbuf(stdout, NULL, _IOLBF, 0);
	cmd_verbose();
	code = rolling_open(&rolling, options->verb != ROLLING_STATUS) ?: act(&rolling, options);
	rolling_close(&rolling);
	return code;
}
