// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The record of a rolling run, and who leads it. A leader locks a file on its own node, and then
 * asks all nodes for their locks. So of two at least one sees the other, and no lock outlives its
 * process.
 */
#include "cmd_rolling.h"
#include "cmd_cluster.h"

#include <fcntl.h>
#include <unistd.h>

#define CALL_S	15

/* @record: to be saved; NULL: the nodes are only asked */
struct round {
	struct remote *remote;
	const json_t *record;
	json_t *answer[CONF_NODES_MAX];
};

json_t *rolling_ask(struct remote_node *node)
{
	return remote_call(node, "rolling", json_object(), CALL_S);
}

const char *rolling_current(const struct rolling *rolling)
{
	return json_string_value(json_array_get(json_object_get(rolling->record, "todo"), 0));
}

static void call(struct remote_node *node, void *arg)
{
	struct round *round = arg;

	round->answer[node - round->remote->node] = remote_call(node, "rolling",
		utf8_pack("{s:o*}", "record", json_deep_copy(round->record)), CALL_S);
}

static int lock(struct rolling *rolling)
{
	const char *path = cmd_path(CMD_RUN, "rolling.lock");
	struct flock whole = { .l_type = F_WRLCK };

	rolling->lock_fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (rolling->lock_fd < 0)
		return cmd_error("%s: %s", path, strerror(errno));
	if (fcntl(rolling->lock_fd, F_OFD_SETLK, &whole))
		rolling->leader = cluster_self();
	return CMD_OK;
}

void rolling_unlock(struct rolling *rolling)
{
	if (rolling->lock_fd >= 0)
		close(rolling->lock_fd);
	rolling->lock_fd = -1;
}

/* A member that does not answer may be the leader. */
static int silence_judge(struct remote_node *node, bool lead)
{
	json_auto_t *status = lead ? cluster_ask(cluster_member() ?: cluster_self(), "status",
						 NULL) : NULL;
	const json_t *entry = base_json_named(json_object_get(status, "nodes"), node->name);

	node->chosen = false;
	if (base_json_is(entry, "status", "up"))
		return cmd_error("node %s: %s; a rolling run needs the answer of each member",
				 node->name, node->error);
	cmd_error("warning: node %s: %s", node->name, node->error);
	return CMD_OK;
}

int rolling_open(struct rolling *rolling, bool lead)
{
	struct round round = { .remote = &rolling->remote };
	int code = CMD_OK;

	rolling->lock_fd = -1;
	if (remote_open(&rolling->remote, &(struct remote_names){ 0 }) || (lead && lock(rolling)))
		return CMD_FAILED;
	remote_in_parallel(&rolling->remote, call, &round);
	remote_each_chosen(&rolling->remote, node) {
		json_auto_t *answer = round.answer[node - rolling->remote.node];
		json_t *record = json_object_get(answer, "record");
		bool self = node == rolling->remote.self;

		if (!answer)
			code |= self ? remote_complain(node) : silence_judge(node, lead);
		if (base_json_flag(answer, "leads") && !(lead && self))
			rolling->leader = node->name;
		if (base_json_int(record, "serial") > base_json_int(rolling->record, "serial")) {
			json_decref(rolling->record);
			rolling->record = json_incref(record);
		}
	}
	if (lead && rolling->leader)
		return cmd_error("another cmdo on %s leads a rolling run; see tocsin patch "
				 "--status", rolling->leader);
	return code;
}

void rolling_close(struct rolling *rolling)
{
	rolling_unlock(rolling);
	json_decref(rolling->record);
	remote_close(&rolling->remote);
}

int rolling_save(struct rolling *rolling)
{
	struct round round = { .remote = &rolling->remote, .record = rolling->record };
	bool saved = false;

	json_object_set_new(rolling->record, "serial",
			    json_integer(base_json_int(rolling->record, "serial") + 1));
	remote_in_parallel(&rolling->remote, call, &round);
	remote_each_chosen(&rolling->remote, node) {
		json_auto_t *answer = round.answer[node - rolling->remote.node];

		saved |= answer != NULL;
		if (!answer)
			cmd_error("warning: node %s has not saved the progress: %s", node->name,
				  node->error);
	}
	return saved ? CMD_OK : cmd_error("no node has saved the progress");
}
