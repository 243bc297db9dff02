// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_remote.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"

#include <stdlib.h>
#include <unistd.h>
#include <base/base_pool.h>

/* cmclconfd has a job for each, and must have room for other commands. */
#define THREADS_MAX	16
#define PING_S		30
/* What cmclconfd may need to try each address of a node. */
#define REACH_S		180

/* cmd_path() is not for threads. */
static char socket_path[BASE_PATH_MAX];

int remote_names_add(struct remote_names *names, const char *name)
{
	if (names->count == CONF_NODES_MAX)
		return cmd_usage_error("more than %d nodes", CONF_NODES_MAX);
	names->name[names->count++] = name;
	return CMD_OK;
}

int remote_find(struct remote *remote, const char *name, struct remote_node **node)
{
	const struct conf_node *found = conf_node_by_name(remote->conf, name);

	if (!found)
		return cmd_error("%s is not a node of cluster %s; tocsin status names the nodes",
				 name, remote->conf->cluster.name);
	*node = &remote->node[found - remote->conf->cluster.node];
	return CMD_OK;
}

int remote_open(struct remote *remote, const struct remote_names *names)
{
	struct remote_node *node = NULL;

	memset(remote, 0, sizeof(*remote));
	if (geteuid())
		return cmd_error("only root may do this");
	base_str_copy(socket_path, sizeof(socket_path), cmd_path(CMD_RUN, "cmclconfd.sock"));
	remote->conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	if (!remote->conf)
		return CMD_FAILED;
	for (u16 i = 0; i < remote->conf->cluster.node_count; i++) {
		memcpy(remote->node[i].name, remote->conf->cluster.node[i].name, CONF_NAME_MAX);
		remote->node[i].chosen = !names->count;
	}
	for (unsigned int i = 0; i < names->count; i++) {
		if (remote_find(remote, names->name[i], &node))
			return CMD_FAILED;
		node->chosen = true;
	}
	return remote_find(remote, cluster_self(), &remote->self);
}

void remote_close(struct remote *remote)
{
	free(remote->conf);
}

static void error_take(struct remote_node *node, int err, const json_t *reply)
{
	const char *text = json_string_value(err ? reply : json_object_get(reply, "refusal"));

	if (text)
		base_str_print(node->error, sizeof(node->error), "%s", text);
	else if (err == -ENOENT || err == -ECONNREFUSED)
		base_str_print(node->error, sizeof(node->error), "cmclconfd does not answer on "
			       "this node; run systemctl start tocsin-cmclconfd.socket");
	else
		base_str_print(node->error, sizeof(node->error), "this node's cmclconfd: %s",
			       strerror(err ? -err : EPROTO));
}

json_t *remote_call(struct remote_node *node, const char *op, json_t *args, unsigned int timeout_s)
{
	json_auto_t *request = utf8_pack("{s:s,s:s,s:s,s:o,s:i}", "node", node->name, "address",
					 node->address, "op", op, "args", args, "timeout_s",
					 (int)timeout_s);
	const struct ipc_call call = {
		.op = "node-exec", .args = request,
		.timeout_ns = (timeout_s + REACH_S) * BASE_NS_PER_S,
	};
	json_auto_t *reply = NULL;
	int err = request ? ipc_call_path(socket_path, &call, &reply) : -ENOMEM;
	json_t *answer = err ? NULL : json_object_get(reply, "answer");

	node->away = err;
	base_str_copy(node->address, sizeof(node->address), base_json_text(reply, "address"));
	if (!answer)
		error_take(node, err, reply);
	return json_incref(answer);
}

int remote_complain(const struct remote_node *node)
{
	return cmd_error("node %s: %s", node->name, node->error);
}

struct crew {
	struct remote *remote;
	void (*work)(struct remote_node *node, void *arg);
	void *arg;
};

static void crew_work(void *arg, size_t index)
{
	const struct crew *crew = arg;

	if (crew->remote->node[index].chosen)
		crew->work(&crew->remote->node[index], crew->arg);
}

static unsigned int chosen_count(const struct remote *remote)
{
	unsigned int count = 0;

	for (unsigned int at = 0; at < CONF_NODES_MAX; at++)
		count += remote->node[at].chosen;
	return count;
}

void remote_in_parallel(struct remote *remote, void (*work)(struct remote_node *node, void *arg),
			void *arg)
{
	struct crew crew = { remote, work, arg };
	unsigned int count = chosen_count(remote);

	/* Dead nodes are waited for together, and then keep a thread only briefly. */
	if (count > THREADS_MAX)
		cluster_silent(cluster_self());
	base_pool_each(CONF_NODES_MAX, count < THREADS_MAX ? count : THREADS_MAX, crew_work, &crew);
}

static void ping(struct remote_node *node, void *arg)
{
	json_decref(remote_call(node, "ping", json_object(), PING_S));
}

int remote_reach(struct remote *remote)
{
	int code = CMD_OK;

	remote_in_parallel(remote, ping, NULL);
	remote_each_chosen(remote, node) {
		node->chosen = !node->away;
		if (node->away)
			code = remote_complain(node);
	}
	return code;
}

void remote_id(char id[REMOTE_ID_SIZE])
{
	base_str_print(id, REMOTE_ID_SIZE, "%016llx", (unsigned long long)base_random_u64());
}
