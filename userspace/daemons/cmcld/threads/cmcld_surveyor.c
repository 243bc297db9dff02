// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_surveyor.h"

#include <poll.h>
#include <stdlib.h>

#include <assist/assist.h>
#include <assist/assist_outside.h>
#include <ip/relocatable.h>

#include "cmcld_aside.h"
#include "cmcld_queue.h"

#define PERIOD_MS	2000
#define MARK_STOP	0

struct cmcld_surveyor {
	struct cmcld_aside aside;
	struct cmcld_queue *plans, *results;
	bool wanted, stops;
	struct gates_plan plan;
};

static void note_seen(void *has_address, const struct relocatable_note *note)
{
	*(bool *)has_address = true;
}

static void plan_await(struct cmcld_surveyor *surveyor)
{
	struct pollfd plans = { .fd = cmcld_queue_fd(surveyor->plans), .events = POLLIN };
	struct cmcld_block *block;

	poll(&plans, 1, surveyor->wanted ? PERIOD_MS : -1);
	cmcld_queue_clear(surveyor->plans);
	while ((block = cmcld_queue_receive(surveyor->plans))) {
		surveyor->wanted = block->tag;
		memcpy(&surveyor->plan, block->data, sizeof(surveyor->plan));
		cmcld_queue_return(surveyor->plans, block);
	}
	surveyor->stops = cmcld_queue_marked(surveyor->plans) == MARK_STOP;
}

static u64 work(struct cmcld_aside *aside)
{
	struct cmcld_surveyor *surveyor = (struct cmcld_surveyor *)aside;
	struct cmcld_surveyed result = { 0 };
	int err;

	if (!surveyor->stops)
		plan_await(surveyor);
	if (surveyor->stops || !surveyor->wanted)
		return surveyor->stops ? BASE_NS_PER_S : 0;
	gates_survey_run(&result.gates, &surveyor->plan, "");
	err = relocatable_notes(ASSIST_STATE_DIR, note_seen, &result.has_address);
	result.has_address |= err && err != -ENOENT;
	assist_outside_find(ASSIST_STATE_DIR, result.outside);
	cmcld_queue_post(surveyor->results, &result, sizeof(result));
	return 0;
}

static void release(struct cmcld_aside *aside)
{
	struct cmcld_surveyor *surveyor = (struct cmcld_surveyor *)aside;

	cmcld_queue_destroy(surveyor->plans);
	cmcld_queue_destroy(surveyor->results);
	free(surveyor);
}

int cmcld_surveyor_start(struct cmcld_surveyor **out)
{
	struct cmcld_surveyor *surveyor = calloc(1, sizeof(*surveyor));
	int err = -ENOMEM;

	if (!surveyor)
		return err;
	surveyor->aside.work = work;
	surveyor->aside.release = release;
	surveyor->plans = cmcld_queue_create(2, sizeof(struct gates_plan));
	surveyor->results = cmcld_queue_create(2, sizeof(struct cmcld_surveyed));
	if (surveyor->plans && surveyor->results)
		err = cmcld_aside_start(&surveyor->aside, "cmcld-gates");
	if (err)
		release(&surveyor->aside);
	else
		*out = surveyor;
	return err;
}

void cmcld_surveyor_stop(struct cmcld_surveyor *surveyor)
{
	if (!surveyor)
		return;
	cmcld_queue_mark(surveyor->plans, MARK_STOP);
	cmcld_aside_end(&surveyor->aside);
}

bool cmcld_surveyor_plan(struct cmcld_surveyor *surveyor, const struct conf *conf, u16 self)
{
	struct cmcld_block *block = cmcld_queue_take(surveyor->plans);

	if (!block)
		return false;
	block->tag = conf->cluster.isolation_timeout_ns;
	gates_plan_fill((struct gates_plan *)block->data, conf, conf_node_by_id(conf, self));
	cmcld_queue_send(surveyor->plans, block);
	return true;
}

int cmcld_surveyor_fd(const struct cmcld_surveyor *surveyor)
{
	return cmcld_queue_fd(surveyor->results);
}

bool cmcld_surveyor_take(struct cmcld_surveyor *surveyor, struct cmcld_surveyed *result)
{
	struct cmcld_block *block;
	bool any = false;

	cmcld_queue_clear(surveyor->results);
	while ((block = cmcld_queue_receive(surveyor->results))) {
		memcpy(result, block->data, sizeof(*result));
		cmcld_queue_return(surveyor->results, block);
		any = true;
	}
	return any;
}
