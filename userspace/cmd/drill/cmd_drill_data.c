// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_data.h"
#include "cmd_drill_watch.h"
#include "cmd_remote_run.h"
#include "cmd_wait.h"

#define COMMAND_S	30
#define VALUE_SIZE	(sizeof("drill") + REMOTE_ID_SIZE)

/**
 * struct attempt - one run of a command
 * @offline: it runs without a network
 * @tail: the last bytes of the standard output, in which @value may begin
 * @printed: the standard output has had @value
 * @said: the last line of the standard error; @why: a text on the command's end
 */
struct attempt {
	const char *value;
	bool offline;
	char tail[VALUE_SIZE];
	bool printed, line_ended;
	char said[200], why[400];
};

static int output_take(void *arg, int fd, const char *data, size_t size)
{
	struct attempt *attempt = arg;
	size_t length = strlen(attempt->value);

	for (; fd == 1 && size && !attempt->printed; size--) {
		memmove(attempt->tail, attempt->tail + 1, length - 1);
		attempt->tail[length - 1] = *data++;
		attempt->printed = !memcmp(attempt->tail, attempt->value, length);
	}
	for (; fd == 2 && size; size--, data++) {
		size_t used = attempt->line_ended ? 0 : strlen(attempt->said);

		attempt->line_ended = *data == '\n';
		if (!attempt->line_ended)
			base_str_print(attempt->said + used, sizeof(attempt->said) - used, "%c",
				       *data);
	}
	return 0;
}

/* Runs @command on this node, with the attempt's value as $1. Return: it has exited with 0. */
static bool command_run(struct drill *drill, const char *command, struct attempt *attempt)
{
	const char *const words[] = {
		"unshare", "--net", "/bin/sh", "-c", command, "sh", attempt->value, NULL,
	};
	char *const *argv = (char *const *)words + (attempt->offline ? 0 : 2);
	struct remote_node *node = drill->remote.self;
	int code;

	code = remote_run(node, &(struct remote_run){ argv, COMMAND_S, output_take, attempt });
	if (code < 0)
		base_str_print(attempt->why, sizeof(attempt->why), "%s", node->error);
	else
		base_str_print(attempt->why, sizeof(attempt->why), "exit %d%s%s%s", code,
			       code ? "" : " without the value", *attempt->said ? ": " : "",
			       attempt->said);
	return !code;
}

static void value_make(char value[VALUE_SIZE])
{
	char id[REMOTE_ID_SIZE];

	remote_id(id);
	base_str_print(value, VALUE_SIZE, "drill%s", id);
}

/* Fails a read command that would find each value whatever happens to the service. */
static bool reader_check(struct drill *drill, const char *node)
{
	char value[VALUE_SIZE];
	struct attempt unwritten = { .value = value }, offline = {
		.value = json_object_iter_key(json_object_iter(drill->values)), .offline = true,
	};

	value_make(value);
	if (command_run(drill, drill->read, &unwritten) && unwritten.printed)
		return drill_fail(drill, "data_commands", node,
				  "the read command prints %s, which was never written", value);
	return !command_run(drill, drill->read, &offline) || !offline.printed ||
	       drill_fail(drill, "data_commands", node, "the read command finds the value even "
			  "without a network, so it does not ask the package's address");
}

/* Each attempt has a new value, because one that has failed may have been stored. */
static bool value_write(struct drill *drill, const char *node, const char *fault)
{
	const struct cmd_wait wait = cmd_wait_begin(drill_patience_ns(drill));
	struct attempt attempt;
	char value[VALUE_SIZE];

	do {
		value_make(value);
		attempt = (struct attempt){ .value = value };
		if (command_run(drill, drill->write, &attempt)) {
			drill_set(drill->values, value, "%s", node);
			return true;
		}
	} while (drill_watch(drill) && cmd_wait_more(&wait, "the write fails: %s", attempt.why));
	return drill_fail(drill, fault, node, "%s is up on %s, but the write command fails: %s",
			  drill->name, node, attempt.why);
}

static bool value_read(struct drill *drill, const char *node, const char *fault, const char *value)
{
	const struct cmd_wait wait = cmd_wait_begin(drill_patience_ns(drill));
	struct attempt attempt;

	do {
		attempt = (struct attempt){ .value = value };
		if (command_run(drill, drill->read, &attempt) && attempt.printed)
			return true;
	} while (drill_watch(drill) && cmd_wait_more(&wait, "reading %s: %s", value, attempt.why));
	return drill_fail(drill, fault, node, "%s was written while %s ran on %s, and is not read "
			  "back on %s: %s", value, drill->name, view_text(drill->values, value),
			  node, attempt.why);
}

bool drill_data_check(struct drill *drill, const char *node)
{
	bool first = !json_object_size(drill->values);
	const char *value, *fault = first ? "data_commands" : "data";
	const json_t *place;

	if (!drill->write)
		return true;
	cmd_progress("writing and reading on %s", node);
	/* A command that overwrites its last value must fail before anything is interrupted. */
	if (!value_write(drill, node, fault) || (first && !value_write(drill, node, fault)))
		return false;
	json_object_foreach(drill->values, value, place)
		if (!value_read(drill, node, fault, value))
			return false;
	json_object_set_new(drill->step, "values_read",
			    json_integer((json_int_t)json_object_size(drill->values)));
	return !first || reader_check(drill, node);
}
