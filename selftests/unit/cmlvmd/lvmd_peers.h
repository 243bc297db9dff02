/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plays cmclconfd for lvmd_world.h: nodes show their journals and disks, unless they are gone. */
#ifndef LVMD_PEERS_H
#define LVMD_PEERS_H

#include "lvmd_world.h"
#include "cmlvmd_witness.h"

static struct lvmd peer[3];
/* Shared. @disks: how many were asked about; @before: may be NULL */
static struct {
	unsigned int disks[3];
	void (*before)(void);
} *witnessed;

static void witness(struct ipc_request *request, const char *node, json_t *args)
{
	witnessed->disks[node[1] - '1'] += json_array_size(json_object_get(args, "disks"));
	if (witnessed->before)
		witnessed->before();
	lvmd_witness(request, args, &peer[node[1] - '1']);
}

static void op_nodes(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_pack("{s:[s,s]}", "nodes", "n1", "n2"));
}

static void op_node_call(struct ipc_request *request, json_t *args, void *arg)
{
	const char *node = word(args, "node");
	const json_t *inner = json_object_get(args, "args");

	if (!access(in_top("gone/%s", node), F_OK))
		ipc_reply_error(request, EHOSTUNREACH, "%s does not answer", node);
	else if (!strcmp(word(inner, "op"), "witness"))
		witness(request, node, json_object_get(inner, "args"));
	else
		ipc_reply_result(request, json_pack("{s:o*}", "mirrors",
				json_load_file(in_top("state-%s/mirrors", node), 0, NULL)));
}

WORLD void peers_start(void)
{
	static const struct ipc_op ops[] = {
		{ "nodes", IPC_ROLE_MONITOR, op_nodes },
		{ "node-call", IPC_ROLE_FULL_ADMIN, op_node_call },
		{ }
	};
	struct ipc_server_config config = {
		.path = strdup(in_top("cmclconfd.sock")), .mode = 0666, .ops = ops
	};
	struct ipc_server *server;

	witnessed = shared(sizeof(*witnessed));
	if (fork()) {
		until(!access(config.path, F_OK));
		free((void *)config.path);
		return;
	}
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (sd_event_new(&config.event) < 0 || ipc_server_create(&config, &server))
		_exit(1);
	for (int i = 0; i < 3; i++) {
		peer[i].options = (struct lvmd_options){
			.sys = sys, .dev = strdup(in_top("n%d", i + 1)), .transport = &transport };
		if (ipc_jobs_create(config.event, &peer[i].worker.jobs))
			_exit(1);
	}
	sd_event_loop(config.event);
	_exit(0);
}

/* From here on the daemon is that of @node. */
WORLD void move_to(const char *node)
{
	daemon_kill();
	node_set(node);
	mkdir(node_dev, 0755);
	setenv("NODE", node, 1);
	daemon_start();
	assert_int_equal(ask("status", NULL), 0);
}

/* The node that has the holds dies. */
WORLD void node_die(void)
{
	daemon_kill();
	put_file(in_top("gone/%s", cmcld->node), "");
	for (int i = 0; i < HOLDS_MAX; i++)
		cmcld->hold[i].dead = cmcld->hold[i].id[0];
}

#endif
