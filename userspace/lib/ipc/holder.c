// SPDX-License-Identifier: GPL-2.0-or-later
#include "holder.h"

#include <base/base_json.h>

#include <time.h>

/* A holder that may not be dead yet is waited for; cmcld says so meanwhile. */
#define SILENCE_NS	(60 * BASE_NS_PER_S)
#define LOOK_NS		(5 * BASE_NS_PER_S)

static void on_progress(void *arg, json_t *progress)
{
	if (json_is_string(progress))
		ipc_job_progress(arg, "%s", json_string_value(progress));
}

static int ask(const struct holder *holder, const char *op, json_t *args, json_t **reply)
{
	struct ipc_call call = {
		.op = op,
		.args = args,
		.timeout_ns = SILENCE_NS,
		.progress = on_progress,
		.arg = holder->job,
	};
	char path[BASE_PATH_MAX];
	int err;

	base_str_print(path, sizeof(path), "%s/cmcld.sock", holder->run);
	err = args ? ipc_call_path(path, &call, reply) : -ENOMEM;
	json_decref(args);
	return err;
}

/* Another node's daemon has it for a moment, after that node's start, say. */
static bool soon_free(const struct holder *holder)
{
	json_t *holds = holder_list(holder->run);
	const json_t *entry;
	bool soon;

	holder_find(holds, holder, &entry);
	soon = holds && (!entry || !strcmp(base_json_text(entry, "for"), holder->tidying));
	json_decref(holds);
	return soon;
}

static void wait_a_moment(const struct holder *holder)
{
	struct timespec pause = { .tv_sec = (time_t)(holder->pause_ns / BASE_NS_PER_S),
				  .tv_nsec = (long)(holder->pause_ns % BASE_NS_PER_S) };

	nanosleep(&pause, NULL);
}

static int fail(const struct holder *holder, int err, const json_t *reply)
{
	const char *text = json_is_string(reply) ? json_string_value(reply) :
			   err == -ETIMEDOUT ? "cmcld does not answer" : strerror(-err);

	if (err == -ENOENT || err == -ECONNREFUSED)
		return ipc_job_fail(holder->job, -ENOTCONN, "cmcld does not run on this node: only "
				    "a member of the cluster can have %s; start the node with "
				    "tocsin start", holder->name);
	if (strstr(text, holder->name))
		return ipc_job_fail(holder->job, err, "%s", text);
	return ipc_job_fail(holder->job, err, "%s: %s", holder->name, text);
}

int holder_take(const struct holder *holder, const char *what_for,
		char former[HOLDER_NODE_MAX])
{
	u64 start_ns = base_clock_ns();
	json_t *reply = NULL;
	int err;

	for (;;) {
		/* cmcld takes names of up to 39 characters. */
		err = ask(holder, "hold", utf8_pack("{s:s,s:s,s:o,s:s}", "kind", holder->kind,
						    "id", holder->id, "name",
						    utf8_sprintf("%.39s", holder->name),
						    "for", what_for),
			  &reply);
		if (err != -EBUSY || base_clock_ns() - start_ns > SILENCE_NS ||
		    !soon_free(holder))
			break;
		json_decref(reply);
		wait_a_moment(holder);
	}
	base_str_print(former, HOLDER_NODE_MAX, "%s", err ? "" : base_json_text(reply, "former"));
	if (err)
		fail(holder, err, reply);
	json_decref(reply);
	return err;
}

int holder_release(const struct holder *holder)
{
	json_t *reply = NULL;
	int err = ask(holder, "release", utf8_pack("{s:s,s:s}", "kind", holder->kind, "id",
						   holder->id), &reply);

	/* Holds end with the incarnation that had them. */
	if (err == -ENOENT || err == -ECONNREFUSED || err == -ENOTCONN || err == -EALREADY ||
	    err == -EPERM)
		err = 0;
	if (err)
		ipc_job_fail(holder->job, err, "%s is free on this node, but cmcld did not "
			     "release it: %s", holder->name, json_is_string(reply) ?
			     json_string_value(reply) : strerror(-err));
	json_decref(reply);
	return err;
}

json_t *holder_list(const char *run)
{
	struct ipc_call call = { .op = "holds", .timeout_ns = LOOK_NS };
	json_auto_t *reply = NULL;
	char path[BASE_PATH_MAX];
	json_t *list;

	base_str_print(path, sizeof(path), "%s/cmcld.sock", run);
	list = ipc_call_path(path, &call, &reply) ? NULL : json_object_get(reply, "holds");
	return json_is_array(list) ? json_incref(list) : NULL;
}

enum holder_who holder_find(const json_t *holds, const struct holder *holder,
			    const json_t **found)
{
	const json_t *entry;
	size_t i;

	if (found)
		*found = NULL;
	if (!holds)
		return HOLDER_UNKNOWN;
	json_array_foreach(holds, i, entry) {
		if (strcmp(base_json_text(entry, "kind"), holder->kind) ||
		    strcmp(base_json_text(entry, "id"), holder->id))
			continue;
		if (found)
			*found = entry;
		/* Also one of before this node's last start. */
		if (!strcmp(base_json_text(entry, "state"), "dead"))
			return HOLDER_NONE;
		return strcmp(base_json_text(entry, "node"), holder->node) ?
		       HOLDER_OTHER : HOLDER_SELF;
	}
	return HOLDER_NONE;
}
