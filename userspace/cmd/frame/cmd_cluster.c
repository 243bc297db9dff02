// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"
#include "cmd_interrupt.h"
#include "cmd_wait.h"

#include <base/base_json.h>
#include <base/base_option.h>
#include <ipc/ipc.h>

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* Longest silence of a daemon; a script that runs longer reports progress. */
#define SILENCE_NS	(60 * CORE_NS_PER_S)
/* A node that is off gives no answer at all. */
#define PING_NS		(5 * CORE_NS_PER_S)
/* A node that starts waits for some seconds in any case. */
#define LASTS_MS	4000

static void show_progress(void *arg, json_t *progress)
{
	if (json_is_string(progress))
		cmd_progress("%s", json_string_value(progress));
}

/* Nobody is there, or closes without a word because it is just ending. */
static bool is_down(int error, const json_t *reply)
{
	return !reply && (error == -ENOENT || error == -ECONNREFUSED || error == -ECONNRESET);
}

static int explain(const char *who, int error, json_t *reply)
{
	if (json_is_string(reply))
		return cmd_error("%s", json_string_value(reply));
	if (is_down(error, reply) && !strcmp(who, "cmcld"))
		return cmd_error("cmcld does not run on this node. If it is restarting, which "
				 "takes seconds (systemctl status tocsin-cmcld), try again; "
				 "otherwise start it with tocsin start %s, or the cluster with "
				 "tocsin start --cluster", cluster_self());
	if (error == -ENOENT || error == -ECONNREFUSED)
		return cmd_error("%s does not answer on this node; run systemctl start "
				 "tocsin-%s%s", who, who,
				 strcmp(who, "cmclconfd") ? "" : ".socket");
	if (error == -EACCES)
		return cmd_error("%s refuses: only root may ask this", who);
	if (error == -ETIMEDOUT)
		return cmd_error("%s did not answer in time; see its journal", who);
	return cmd_error("%s: %s", who, strerror(-error));
}

/* The request was carried out, and that alone does not do what was meant. */
static void show_note(const json_t *result)
{
	const char *note = json_string_value(json_object_get(result, "note"));

	if (note)
		cmd_error("%s", note);
}

int cluster_request(const char *node, const char *daemon, const struct ipc_call *call,
		    json_t **reply)
{
	int error = ipc_call_node(cmd_path(CMD_RUN, "."), node, daemon, call, reply);

	json_decref(call->args);
	return error;
}

json_t *cluster_answer(const char *node, const char *daemon, const char *op, json_t *args,
		       u64 timeout_ns)
{
	const struct ipc_call call = { .op = op, .args = args, .timeout_ns = timeout_ns };
	json_auto_t *reply = NULL;

	return cluster_request(node, daemon, &call, &reply) ? NULL : json_incref(reply);
}

static int transact(const char *node, const char *daemon, const char *op, json_t *args,
		    json_t **reply)
{
	const struct ipc_call call = {
		.op = op, .args = args, .timeout_ns = SILENCE_NS, .progress = show_progress,
	};
	int error;

	cmd_interrupt_begin(&call);
	error = cluster_request(node, daemon, &call, reply);
	cmd_interrupt_end();
	cmd_progress_end();
	return error;
}

/* Takes @reply over. */
static int conclude(const char *who, int error, json_t *reply, json_t **result)
{
	if (error) {
		error = explain(who, error, reply);
		json_decref(reply);
		return error;
	}
	show_note(reply);
	if (result)
		*result = reply;
	else
		json_decref(reply);
	return CMD_OK;
}

static int call_daemon(const char *node, const char *daemon, const char *op, json_t *args,
		       json_t **result)
{
	json_t *reply = NULL;
	int error = transact(node, daemon, op, args, &reply);

	return conclude(node ? "cmclconfd" : daemon, error, reply, result);
}

int cluster_call_unless(bool (*needless)(const void *arg), const void *arg, const char *op,
			json_t *args, json_t **result)
{
	json_t *reply = NULL;
	int error = transact(NULL, "cmcld", op, args, &reply);

	if (error != -EALREADY || !needless(arg))
		return conclude("cmcld", error, reply, result);
	json_decref(reply);
	return CMD_OK;
}

int cluster_call(const char *op, json_t *args, json_t **result)
{
	return call_daemon(NULL, "cmcld", op, args, result);
}

int cluster_conf_call(const char *op, json_t *args, json_t **result)
{
	return call_daemon(NULL, "cmclconfd", op, args, result);
}

int cluster_lvm_call(const char *op, json_t *args, json_t **result)
{
	return call_daemon(NULL, "cmlvmd", op, args, result);
}

int cluster_tape_call(const char *op, json_t *args, json_t **result)
{
	return call_daemon(NULL, "cmtaped", op, args, result);
}

int cluster_node_call(const char *node, const char *op, json_t *args,
		      json_t **result)
{
	return call_daemon(node, "cmclconfd", op, args, result);
}

const char *cluster_silent(const char *node)
{
	static const struct ipc_call call = { .op = "silent-nodes", .timeout_ns = PING_NS };
	static json_t *reply;

	if (!reply)
		ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &reply);
	reply = reply ?: json_null();
	return json_string_value(json_object_get(json_object_get(reply, "nodes"), node));
}

int cluster_silent_check(const char *node)
{
	const char *why = cluster_silent(node);

	return why ? cmd_error("%s: %s", node, why) : CMD_OK;
}

int cluster_node_answers(const char *node, bool *answers)
{
	const struct ipc_call call = { .op = "ping", .timeout_ns = PING_NS };
	json_auto_t *reply = NULL;
	int error = cluster_request(node, "cmclconfd", &call, &reply);

	*answers = !error;
	if (error && error != -ETIMEDOUT && !reply)
		return explain("cmclconfd", error, reply);
	return CMD_OK;
}

int cluster_remote_call(const char *node, const char *op, json_t *args,
			json_t **result)
{
	return call_daemon(cluster_other(node), "cmcld", op, args, result);
}

void cluster_preview_print(const json_t *result)
{
	const json_t *effect, *effects = json_object_get(result, "effects");
	size_t at;

	json_array_foreach(effects, at, effect)
		printf("%s\n", json_string_value(json_object_get(effect, "text")));
	if (!json_array_size(effects))
		printf("%s\n", json_string_value(json_object_get(result, "message")));
}

int cluster_preview(const char *node, const char *op, json_t *args)
{
	json_auto_t *result = NULL;
	int code;

	code = cluster_remote_call(node, "preview", utf8_pack("{s:s, s:o}", "op", op, "args", args),
				   &result);
	if (!code)
		cluster_preview_print(result);
	return code;
}

int cluster_status(json_t **status)
{
	int error = transact(NULL, "cmcld", "status", NULL, status);
	int code = CMD_OK;

	if (!error)
		return CMD_OK;
	if (!is_down(error, *status))
		code = explain("cmcld", error, *status);
	json_decref(*status);
	*status = NULL;
	return code;
}

json_t *cluster_only_these(char *const *packages, int count)
{
	json_t *names;

	/* More might not fit into a request. */
	if (count > 64)
		return NULL;
	names = json_array();
	for (int i = 0; i < count; i++)
		json_array_append_new(names, utf8_string(packages[i]));
	return utf8_pack("{s:o}", "packages", names);
}

json_t *cluster_only(const char *package)
{
	return utf8_pack("{s:[s]}", "packages", package);
}

const char *cluster_self(void)
{
	return base_host_name();
}

const char *cluster_other(const char *node)
{
	return strcmp(node, cluster_self()) ? node : NULL;
}

static bool member_runs(const json_t *status, const char *node)
{
	return base_json_is(base_json_named(json_object_get(status, "nodes"), node), "state",
			    "running");
}

json_t *cluster_ask(const char *node, const char *op, json_t *args)
{
	return cluster_answer(cluster_other(node), "cmcld", op, args, 5 * CORE_NS_PER_S);
}

static bool ask(const char *node, const char *op, json_t **result)
{
	*result = cluster_ask(node, op, NULL);
	return *result;
}

/* What keeps it from being a member, as it says: once, when it lasts. */
static void tell_wait(const char *node, const json_t *status, char *told, size_t size)
{
	const json_t *wait = json_object_get(json_object_get(status, "cluster"), "waiting");
	const char *what = json_string_value(json_object_get(wait, "for"));
	const char *remedy = json_string_value(json_object_get(wait, "remedy"));

	if (!what || !strncmp(told, what, size - 1))
		return;
	snprintf(told, size, "%s", what);
	cmd_progress_end();
	fprintf(stderr, "%s waits for %s%s%s\n", node, what, remedy && *remedy ? "; " : "",
		remedy ? remedy : "");
}

int cluster_wait_member(const char *node, unsigned int seconds)
{
	const struct cmd_wait wait = cmd_wait_begin(seconds * BASE_NS_PER_S);
	char told[200] = "";
	json_t *status;

	do {
		bool runs = ask(node, "status", &status) && member_runs(status, node);
		const json_t *why = json_object_get(json_object_get(status, "cluster"), "waiting");

		if (base_json_flag(why, "needs_upgrade")) {
			cmd_error("%s cannot join: %s", node, base_json_text(why, "remedy"));
			json_decref(status);
			return CMD_FAILED;
		}
		if (!runs && cmd_wait_elapsed_ns(&wait) >= LASTS_MS * BASE_NS_PER_MS)
			tell_wait(node, status, told, sizeof(told));
		json_decref(status);
		if (runs) {
			cmd_progress_end();
			return CMD_OK;
		}
	} while (cmd_wait_more(&wait, "waiting for %s to become a member (%u s)", node,
			       (unsigned int)(cmd_wait_elapsed_ns(&wait) / BASE_NS_PER_S)));
	return cmd_error("%s is not a member after %u s; on %s see "
			 "journalctl -t cmcld", node, seconds, node);
}

int cluster_start_node(const char *node)
{
	struct cmd_wait wait;
	json_t *status;
	int code;

	cmd_progress("waiting for cmcld on %s to answer", node);
	code = cluster_node_call(node, "start-cmcld", NULL, NULL);
	if (code)
		return code;
	wait = cmd_wait_begin(60 * BASE_NS_PER_S);
	do {
		bool answers = ask(node, "status", &status);

		json_decref(status);
		if (answers) {
			/* It may run already, and wait. */
			ask(node, "join", &status);
			json_decref(status);
			cmd_progress_end();
			return CMD_OK;
		}
	} while (cmd_wait_more(&wait, "waiting for cmcld on %s to answer", node));
	return cmd_error("cmcld on %s does not answer; there see "
			 "journalctl -t cmcld", node);
}

bool cluster_is_member(const char *node)
{
	json_auto_t *status = cluster_ask(node, "status", cluster_only_these(NULL, 0));

	return member_runs(status, node);
}

const char *cluster_member(void)
{
	static char name[CONF_NAME_MAX + 1];
	json_t *nodes;
	const json_t *item;
	size_t at;

	if (cluster_is_member(cluster_self()))
		return cluster_self();
	nodes = cluster_nodes();
	name[0] = '\0';
	json_array_foreach(nodes, at, item)
		if (!*name && !cluster_silent(json_string_value(item)) &&
		    cluster_is_member(json_string_value(item)))
			snprintf(name, sizeof(name), "%s", json_string_value(item));
	json_decref(nodes);
	return *name ? name : NULL;
}

static json_t *nodes_told(void)
{
	json_t *result = NULL, *names;

	if (call_daemon(NULL, "cmclconfd", "nodes", NULL, &result))
		return NULL;
	names = json_incref(json_object_get(result, "nodes"));
	json_decref(result);
	return names;
}

json_t *cluster_nodes(void)
{
	const char *path = cmd_path(CMD_ETC, "cmclconfig");
	json_t *names = NULL;
	struct conf *conf;
	unsigned int i;

	/* Only root may read it; others hear the names from cmclconfd. */
	if (geteuid() && access(path, R_OK))
		return nodes_told();
	conf = cmd_conf_load(path);
	if (!conf)
		return NULL;
	names = json_array();
	for (i = 0; i < conf->cluster.node_count; i++)
		json_array_append_new(names,
				      utf8_string(conf->cluster.node[i].name));
	free(conf);
	return names;
}
