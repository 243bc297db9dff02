/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmcld's main thread with its socket, and a client.  The test plays the real-time
 * thread, with real package managers.
 */
#ifndef CMCLD_SERVED_H
#define CMCLD_SERVED_H

#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <ipc/ipc.h>

#include "cmcld_server.h"
#include "cmcld_three_packages.h"

#define BLOCKS		8
#define PATIENCE_NS	(20 * BASE_NS_PER_S)

struct world {
	struct conf *conf;
	struct cmcld_config config;
	struct cmcld_server_config server_config;
	struct cmcld_server *server;
	struct three three;
	char path[64];
	uid_t uid;			/* of the client; 0: root */
	const char *op;
	json_t *args;
	json_t *peer_got;		/* what the coordinator was asked */
	void (*take_peer)(struct world *world, const struct cmcld_block *block);
	int copies, acts;		/* asked of the real-time thread */
	struct cmcld_request request;	/* the last one of them */
	int code;
	json_t *answer;
};

static inline void publish(struct world *world, u16 coordinator)
{
	struct cmcld_snapshot *snapshot = cmcld_snapshot_begin(world->server_config.publisher);

	snapshot->conf = world->conf;
	snapshot->self = 1;
	snapshot->view.epoch = 1;
	snapshot->view.coordinator = coordinator;
	snapshot->view.count = THREE;
	for (u16 i = 0; i < THREE; i++)
		snapshot->view.member[i].id = (u16)(i + 1);
	cmcld_snapshot_publish(world->server_config.publisher, snapshot);
}

static inline int setup(void **state)
{
	struct world *world = calloc(1, sizeof(*world));
	struct cmcld_server_config *config = &world->server_config;
	sigset_t set;

	/* As cmcld's main does. */
	sigemptyset(&set);
	sigaddset(&set, SIGTERM);
	sigaddset(&set, SIGINT);
	sigaddset(&set, SIGUSR1);
	pthread_sigmask(SIG_BLOCK, &set, NULL);
	world->conf = calloc(1, sizeof(*world->conf));
	three_conf(world->conf);
	three_begin(&world->three, world->conf);
	world->config.conf = world->conf;
	world->config.self = &world->conf->cluster.node[0];
	snprintf(world->path, sizeof(world->path), "/tmp/cmcld-preview-%d.sock", getpid());
	config->path = world->path;
	config->config = &world->config;
	config->wires.asks = cmcld_queue_create(BLOCKS, CMCLD_REQUEST_BYTES);
	config->wires.tells = cmcld_queue_create(BLOCKS, CMCLD_REQUEST_BYTES);
	config->publisher = cmcld_publisher_create();
	*state = world;
	return cmcld_server_open(config, &world->server);
}

static inline int teardown(void **state)
{
	struct world *world = *state;

	cmcld_server_close(world->server);
	cmcld_publisher_destroy(world->server_config.publisher);
	cmcld_queue_destroy(world->server_config.wires.asks);
	cmcld_queue_destroy(world->server_config.wires.tells);
	three_end(&world->three);
	json_decref(world->answer);
	json_decref(world->peer_got);
	free(world->conf);
	free(world);
	return 0;
}

static inline void tell(struct world *world, enum cmcld_tell type, u64 tag, const void *data,
			size_t size)
{
	struct cmcld_queue *tells = world->server_config.wires.tells;
	struct cmcld_block *block;

	while (!(block = cmcld_queue_take(tells)))
		poll(NULL, 0, 1);
	block->type = type;
	block->tag = tag;
	block->size = (u32)size;
	memcpy(block->data, data, size);
	cmcld_queue_send(tells, block);
}

/* ---- the real-time thread ---- */

static inline void take_request(struct world *world, const struct cmcld_request *request)
{
	const struct cmcld_reply reply = { .id = request->id, .final = true };

	world->request = *request;
	if (request->op == CMCLD_OP_PREVIEW) {
		world->copies++;
		pkg_preview_copy(request->room, world->three.pkg[1]);
	} else {
		world->acts++;
	}
	tell(world, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
}

static inline void *thread_run(void *arg)
{
	struct world *world = arg;
	struct cmcld_queue *asks = world->server_config.wires.asks;
	struct pollfd fd = { .fd = cmcld_queue_fd(asks), .events = POLLIN };
	bool stop = false;

	while (!stop && poll(&fd, 1, (int)(PATIENCE_NS / BASE_NS_PER_MS)) > 0) {
		struct cmcld_block *block;

		cmcld_queue_clear(asks);
		while ((block = cmcld_queue_receive(asks))) {
			stop = stop || block->type == CMCLD_ASK_STOP;
			if (block->type == CMCLD_ASK_REQUEST)
				take_request(world, (const struct cmcld_request *)block->data);
			else if (block->type == CMCLD_ASK_PEER)
				world->take_peer(world, block);
			cmcld_queue_return(asks, block);
		}
	}
	return NULL;
}

/* ---- the client ---- */

static inline void *client_run(void *arg)
{
	struct world *world = arg;
	struct ipc_call call = {
		.op = world->op, .args = world->args, .timeout_ns = PATIENCE_NS,
	};

	/* The thread alone becomes that user. */
	if (world->uid && syscall(SYS_setresuid, -1, world->uid, -1))
		abort();
	world->code = -ipc_call_path(world->path, &call, &world->answer);
	json_decref(call.args);
	tell(world, CMCLD_TELL_LEFT, 1, "", 1);
	return NULL;
}

static inline void ask(struct world *world, u16 coordinator, const char *op, json_t *args)
{
	struct cmcld_queue *asks = world->server_config.wires.asks;
	struct cmcld_block *block;
	pthread_t client, thread;

	publish(world, coordinator);
	world->op = op;
	world->args = args;
	assert_int_equal(pthread_create(&thread, NULL, thread_run, world), 0);
	assert_int_equal(pthread_create(&client, NULL, client_run, world), 0);
	assert_int_equal(cmcld_server_run(world->server), 0);
	pthread_join(client, NULL);
	block = cmcld_queue_take(asks);
	block->type = CMCLD_ASK_STOP;
	cmcld_queue_send(asks, block);
	pthread_join(thread, NULL);
}

#endif
