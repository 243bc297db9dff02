// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_halted.h"
#include "cmd.h"
#include "cmd_cluster.h"

#include <errno.h>
#include <base/base.h>
#include <base/base_json.h>
#include <ipc/ipc.h>

/* Takes @args over. @reply: the result, an error's text, or NULL. */
static int ask(const char *op, json_t *args, json_t **reply)
{
	struct ipc_call call = { .op = op, .args = args, .timeout_ns = 60 * BASE_NS_PER_S };
	int err;

	*reply = NULL;
	err = ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, reply);
	json_decref(args);
	return err;
}

void cmd_halted(const char *node)
{
	const char *note;
	json_t *reply;

	ask("halted", utf8_pack("{s:s*}", "node", node), &reply);
	note = json_string_value(json_object_get(reply, "note"));
	if (note)
		cmd_error("%s", note);
	json_decref(reply);
}

json_t *cmd_halted_refusal(json_t *nodes, bool *advised)
{
	json_t *reply, *refusal;

	ask("may-form", utf8_pack("{s:O}", "nodes", nodes), &reply);
	refusal = json_incref(json_object_get(reply, "refusal"));
	*advised = json_is_true(json_object_get(reply, "advised"));
	json_decref(reply);
	return refusal;
}

static bool awaits_device(const json_t *status, const json_t *node)
{
	const json_t *seen = base_json_named(json_object_get(status, "nodes"),
					     json_string_value(node));

	return base_json_is(seen, "fencing", "blocked") || base_json_is(seen, "fencing", "pending");
}

void cmd_halted_silent_drop(json_t *nodes, const json_t *off)
{
	json_auto_t *status = cluster_ask(cluster_self(), "status", NULL);
	const json_t *node;
	bool waits = false;
	size_t at;

	json_array_foreach(off, at, node)
		waits |= awaits_device(status, node);
	for (at = json_array_size(nodes); waits && at--; ) {
		const char *name = json_string_value(json_array_get(nodes, at));

		if (base_json_is(base_json_named(json_object_get(status, "nodes"), name), "status",
				 "down") && cluster_silent(name))
			json_array_remove(nodes, at);
	}
}

/* Members that only wait for the node's fence device go on without a new formation. */
static int members_tell(const json_t *nodes, const json_t *off)
{
	const json_t *member, *node;
	size_t i, k;

	json_array_foreach(nodes, i, member) {
		json_auto_t *status = cluster_ask(json_string_value(member), "status", NULL);

		json_array_foreach(off, k, node)
			if (awaits_device(status, node) &&
			    cluster_remote_call(json_string_value(member), "poweredoff",
						utf8_pack("{s:O}", "node", node), NULL))
				return CMD_FAILED;
	}
	return CMD_OK;
}

int cmd_halted_override(json_t *nodes, json_t *off)
{
	json_auto_t *reply = NULL;
	const json_t *note;
	size_t at;
	int code;

	cmd_progress("checking that the nodes are off; a silent fence device delays that");
	code = cluster_conf_call("powered-off", utf8_pack("{s:O,s:O}", "nodes", nodes,
							  "powered_off", off), &reply);
	cmd_progress_end();
	json_array_foreach(json_object_get(reply, "notes"), at, note)
		cmd_error("warning: %s", json_string_value(note));
	return code ?: members_tell(nodes, off);
}

int cmd_catch_up(const char *change)
{
	const char *from;
	json_t *reply;
	int code = CMD_OK, err = ask("catch-up", utf8_pack("{s:s*}", "id", change), &reply);

	from = json_string_value(json_object_get(reply, "from"));
	if (err == -ESTALE && json_is_string(reply))
		code = cmd_error("%s", json_string_value(reply));
	else if (json_is_true(json_object_get(reply, "removed")))
		code = cmd_error("this node was removed from the cluster, as the newer "
				 "configuration of node %s shows; to add it again, run tocsin add "
				 "NODE on a member", from);
	else if (from)
		fprintf(stderr, "%s: this node had an older configuration; generation %lld was "
			"fetched from node %s\n", cmd_name,
			json_integer_value(json_object_get(reply, "generation")), from);
	json_decref(reply);
	return code;
}
