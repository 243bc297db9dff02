// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill.h"
#include "cmd_cluster.h"

#include <stdarg.h>
#include <status/reports.h>

/* Longer than cmclconfd waits for another node. */
#define SILENCE_NS	(140 * BASE_NS_PER_S)

static void progress_show(void *arg, json_t *progress)
{
	if (json_is_string(progress))
		cmd_progress("%s", json_string_value(progress));
}

json_t *drill_call(struct drill *drill, const char *node, const char *op, json_t *args)
{
	const struct ipc_call call = {
		.op = op, .args = args, .timeout_ns = SILENCE_NS, .progress = progress_show,
	};
	json_auto_t *reply = NULL;
	int err = cluster_request(node, node ? "cmclconfd" : "cmcld", &call, &reply);

	if (!err)
		return json_incref(reply);
	if (json_is_string(reply))
		base_str_print(drill->error, sizeof(drill->error), "%s", json_string_value(reply));
	else
		base_str_print(drill->error, sizeof(drill->error),
			       "this node's %s does not answer: %s",
			       node ? "cmclconfd" : "cmcld", strerror(-err));
	return NULL;
}

bool drill_order(struct drill *drill, const char *op, json_t *args)
{
	json_auto_t *answer = drill_call(drill, NULL, op, args);

	return answer;
}

bool drill_look(struct drill *drill)
{
	json_decref(drill->status);
	drill->status = drill_call(drill, NULL, "status", NULL);
	return reports_is_member(drill->status);
}

const json_t *drill_package(const struct drill *drill, const char *name)
{
	return view_find(drill->status, "packages", name);
}

const char *drill_owner(struct drill *drill, const char *name)
{
	const json_t *package = drill_package(drill, name);
	const struct remote_node *node = drill_node(drill, base_json_text(package, "node"));

	return node && view_is(package, "state", "running") ? node->name : "";
}

bool drill_is_member(const struct drill *drill, const char *node)
{
	return view_is(view_find(drill->status, "nodes", node), "status", "up");
}

struct remote_node *drill_node(struct drill *drill, const char *name)
{
	remote_each_chosen(&drill->remote, node)
		if (!strcmp(node->name, name))
			return node;
	return NULL;
}

bool drill_fail(struct drill *drill, const char *fault, const char *node, const char *format, ...)
{
	char text[2 * DRILL_TEXT_MAX];
	va_list args;

	if (json_object_get(drill->step, "result"))
		return false;
	json_object_update_new(drill->step, utf8_pack("{s:s,s:s,s:s}", "result", "failed",
						      "fault", fault, "failed_on", node));
	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	drill_set(drill->step, "seen", "%s", text);
	return false;
}

void drill_signals_block(sigset_t *signals)
{
	struct sigaction hangup;

	sigemptyset(signals);
	sigaddset(signals, SIGINT);
	sigaddset(signals, SIGTERM);
	/* nohup keeps its meaning. */
	if (!sigaction(SIGHUP, NULL, &hangup) && hangup.sa_handler != SIG_IGN)
		sigaddset(signals, SIGHUP);
	sigprocmask(SIG_BLOCK, signals, NULL);
	signal(SIGPIPE, SIG_IGN);
}

bool drill_is_signalled(void)
{
	sigset_t pending;

	return !sigpending(&pending) &&
	       (sigismember(&pending, SIGINT) || sigismember(&pending, SIGTERM) ||
		sigismember(&pending, SIGHUP));
}

bool drill_interrupted(struct drill *drill)
{
	if (drill->restoring || !drill_is_signalled())
		return false;
	if (!json_object_get(drill->step, "result"))
		drill_set(drill->step, "result", "interrupted");
	return true;
}
