/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Three nodes with pure/hold, a membership that commits at once, and time in hand. */
#ifndef HOLD_WORLD_H
#define HOLD_WORLD_H

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "hold_record.h"

#define NODES		3
#define WAIT_NS		(1100 * CORE_NS_PER_MS)
#define STEP_NS		(10 * CORE_NS_PER_MS)
#define LETTERS_MAX	100

struct letter {
	u16 from, to;
	struct hold_action action;
};

/*
 * @up: takes part; @deaf: answers nothing
 * @busy: nothing may be decided; @said: newest PROGRESS or RESULT
 * @highest: slot that was ever used
 */
static struct world {
	struct hold *node[NODES];
	u64 incarnation[NODES];
	bool up[NODES], deaf[NODES], busy;
	struct core_view view;
	u64 now_ns;
	u64 asks;
	struct hold_action said[NODES];
	u16 results[NODES];
	struct letter letter[LETTERS_MAX];
	u16 letters;
	u32 highest, commits;
} world;

static void give(u16 node, const struct hold_event *event);

static void commit(const struct hold_action *action)
{
	const struct hold_action copy = *action;
	const struct hold_event event = {
		.type = HOLD_COMMITTED, .committed = { copy.key, copy.data, copy.length },
	};

	world.commits++;
	if (copy.key - HOLD_KEY_FIRST > world.highest)
		world.highest = copy.key - HOLD_KEY_FIRST;
	for (u16 i = 0; i < NODES; i++)
		if (world.up[i])
			give(i, &event);
}

static void give(u16 node, const struct hold_event *event)
{
	struct hold_action action;

	hold_step(world.node[node], world.now_ns, event);
	while (hold_next(world.node[node], &action)) {
		if (action.type == HOLD_PROPOSE) {
			commit(&action);
		} else if (action.type == HOLD_SEND) {
			assert_in_range(world.letters, 0, LETTERS_MAX - 1);
			world.letter[world.letters].from = (u16)(node + 1);
			world.letter[world.letters].to = action.node;
			world.letter[world.letters++].action = action;
		} else if (action.type != HOLD_CHANGED) {
			world.said[node] = action;
			world.results[node] += action.type == HOLD_RESULT;
		}
	}
}

static void deliver(void)
{
	for (u16 i = 0; i < world.letters; i++) {
		const struct letter letter = world.letter[i];
		const struct hold_event event = {
			.type = HOLD_MESSAGE,
			.message = { letter.from, letter.action.data, letter.action.length },
		};

		if (world.up[letter.to - 1] && !world.deaf[letter.to - 1])
			give((u16)(letter.to - 1), &event);
	}
	world.letters = 0;
}

static void pass(u64 ns)
{
	struct hold_event timer = { .type = HOLD_TIMER };
	u64 end_ns = world.now_ns + ns;

	for (; world.now_ns < end_ns; world.now_ns += STEP_NS) {
		deliver();
		for (u16 i = 0; i < NODES; i++) {
			timer.may_update = world.view.coordinator == i + 1 && !world.busy;
			if (world.up[i] && hold_deadline_ns(world.node[i]) <= world.now_ns)
				give(i, &timer);
		}
	}
}

/* A view of all that are up; the lowest is the coordinator. */
static void view(bool no_waits)
{
	struct hold_event event = { .type = HOLD_VIEW, .no_waits = no_waits };

	world.view.epoch++;
	world.view.count = 0;
	world.view.coordinator = 0;
	for (u16 i = 0; i < NODES; i++) {
		if (!world.up[i])
			continue;
		world.view.member[world.view.count].id = (u16)(i + 1);
		world.view.member[world.view.count++].incarnation = world.incarnation[i];
		if (!world.view.coordinator)
			world.view.coordinator = (u16)(i + 1);
	}
	world.view.hash = core_view_hash(&world.view);
	event.view = &world.view;
	for (u16 i = 0; i < NODES; i++)
		if (world.up[i])
			give(i, &event);
}

static void safe(u16 id)
{
	const struct hold_event event = {
		.type = HOLD_SAFE, .safe = { id, world.incarnation[id - 1], 0 },
	};

	for (u16 i = 0; i < NODES; i++)
		if (world.up[i])
			give(i, &event);
}

/* Node ids count from 1. Return: id of the request. */
static u64 ask(u16 id, bool release, const char *name, const char *purpose)
{
	struct hold_thing thing = { .kind = HOLD_VG };
	const struct hold_event event = {
		.type = HOLD_ASK, .ask = { ++world.asks, release, &thing },
	};

	snprintf(thing.id, sizeof(thing.id), "uuid-of-%s", name);
	snprintf(thing.name, sizeof(thing.name), "%s", name);
	snprintf(thing.purpose, sizeof(thing.purpose), "%s", purpose);
	memset(&world.said[id - 1], 0, sizeof(world.said[0]));
	assert_true(hold_room(world.node[id - 1]));
	give((u16)(id - 1), &event);
	return world.asks;
}

/* Ask, and have the result within a moment. */
static const struct hold_action *get(u16 id, bool release, const char *name, const char *purpose)
{
	u64 asked = ask(id, release, name, purpose);

	pass(10 * STEP_NS);
	assert_int_equal(world.said[id - 1].type, HOLD_RESULT);
	assert_int_equal(world.said[id - 1].id, asked);
	return &world.said[id - 1];
}

static int begin(void **state)
{
	struct hold *memory[NODES];

	memcpy(memory, world.node, sizeof(memory));
	memset(&world, 0, sizeof(world));
	world.now_ns = CORE_NS_PER_S;
	for (u16 i = 0; i < NODES; i++) {
		world.node[i] = memory[i] ? memory[i] : malloc(hold_size());
		assert_non_null(world.node[i]);
		world.incarnation[i] = 0x100U + i;
		world.up[i] = true;
		hold_init(world.node[i], (u16)(i + 1), world.incarnation[i], WAIT_NS);
	}
	view(true);
	return 0;
}

static int end(void **state)
{
	for (u16 i = 0; i < NODES; i++)
		free(world.node[i]);
	return 0;
}

#endif
