/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two nodes' main threads; the test plays their real-time threads. */
#ifndef CMCLD_TWO_MAINS_H
#define CMCLD_TWO_MAINS_H

#include <stdlib.h>

#include "../conf_by_hand.h"
#include "cmcld_job.h"
#include "cmcld_ops.h"

struct side {
	int cancels;
	struct cmcld_wires wires;
	struct cmcld_publisher *publisher;
	struct cmcld_jobs *jobs;
	struct cmcld_request request;	/* the last one asked of the thread */
	int requests;
	int messages;
	char message[200];		/* the last one to the other node */
};

struct world {
	struct conf *conf;
	struct cmcld_config config[2];
	struct side side[2];
};

static inline void conf_fill(struct conf *conf)
{
	static const char *const names[] = { "n1", "n2" };
	int i;

	conf_init(conf);
	for (i = 0; i < 2; i++) {
		struct conf_node *node = &conf->cluster.node[i];

		node->id = (u16)(i + 1);
		memcpy(node->name, names[i], 3);
	}
	conf->cluster.node_count = 2;
	memcpy(package_by_hand(conf, 0)->name, "web", 4);
	package_by_hand(conf, 1);
	conf->package_count = 1;
}

static inline void publish_view(struct side *side, const struct conf *conf)
{
	struct cmcld_snapshot *snapshot = cmcld_snapshot_begin(side->publisher);

	snapshot->conf = conf;
	snapshot->view.count = 2;
	snapshot->view.member[0].id = 1;
	snapshot->view.member[1].id = 2;
	cmcld_snapshot_publish(side->publisher, snapshot);
}

static inline int setup(void **state)
{
	struct world *world = calloc(1, sizeof(*world));
	int i;

	world->conf = calloc(1, sizeof(*world->conf));
	conf_fill(world->conf);
	cmcld_snapshot_thread_begin();
	for (i = 0; i < 2; i++) {
		struct side *side = &world->side[i];

		side->wires.asks = cmcld_queue_create(8, CMCLD_REQUEST_BYTES);
		side->wires.tells = cmcld_queue_create(8, CMCLD_REQUEST_BYTES);
		side->publisher = cmcld_publisher_create();
		world->config[i].conf = world->conf;
		world->config[i].self = &world->conf->cluster.node[i];
		publish_view(side, world->conf);
		side->jobs = cmcld_jobs_create(&side->wires, &world->config[i],
					       side->publisher, cmcld_ops);
	}
	*state = world;
	return 0;
}

static inline int teardown(void **state)
{
	struct world *world = *state;
	int i;

	cmcld_snapshot_thread_end();
	for (i = 0; i < 2; i++) {
		struct side *side = &world->side[i];

		cmcld_jobs_destroy(side->jobs);
		cmcld_queue_destroy(side->wires.asks);
		cmcld_queue_destroy(side->wires.tells);
		cmcld_publisher_destroy(side->publisher);
	}
	free(world->conf);
	free(world);
	return 0;
}

/* Carry what the sides asked for: messages to the other one, requests kept. */
static inline void carry(struct world *world)
{
	struct cmcld_block *block;
	int i, moved;

	do {
		moved = 0;
		for (i = 0; i < 2; i++) {
			struct side *side = &world->side[i];

			while ((block = cmcld_queue_receive(side->wires.asks))) {
				moved++;
				if (block->type == CMCLD_ASK_PEER) {
					assert_int_equal(block->tag, 2 - i);
					side->messages++;
					base_str_print(side->message, sizeof(side->message),
						       "%.*s", (int)block->size,
						       (char *)block->data);
					cmcld_jobs_peer(world->side[1 - i].jobs, (u16)(i + 1),
							block->data, block->size);
				} else if (block->type == CMCLD_ASK_CANCEL) {
					side->cancels++;
				} else {
					assert_int_equal(block->type, CMCLD_ASK_REQUEST);
					memcpy(&side->request, block->data,
					       sizeof(side->request));
					side->requests++;
				}
				cmcld_queue_return(side->wires.asks, block);
			}
		}
	} while (moved);
}

static inline void reply(struct world *world, int i, int code)
{
	struct cmcld_reply reply = {
		.id = world->side[i].request.id, .final = true, .code = code,
	};

	cmcld_jobs_reply(world->side[i].jobs, &reply);
	carry(world);
}

static inline void begin(struct world *world, int i, const char *op, json_t *args)
{
	cmcld_jobs_start(world->side[i].jobs, op, args, NULL);
	json_decref(args);
	carry(world);
}

#endif
