/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A daemon of worker_world.h is killed after each single change that an operation makes.  The
 * next one must find what is whole, one way or the other, and carry out the operation when it
 * is asked again.
 */
#ifndef WORKER_KILL_H
#define WORKER_KILL_H

#include "worker_world.h"

#define POINTS_MAX	200

/**
 * struct operation - what is cut off
 * @device: which one, where the daemon has several kinds
 * @before: prepares; @run: is killed; @done: NULL when it is carried out
 * @other: NULL when the world is whole otherwise
 * @least: changes that there must be, so that the test is one
 */
struct operation {
	const char *name;
	int device;
	void (*before)(void);
	int (*run)(void);
	const char *(*done)(void);
	const char *(*other)(void);
	int least;
};

static const struct operation *operation;

/* A world without a daemon, whose next ones look around as often as this says. */
static void kill_setup(void);
static void kill_look(u64 look_ns);

static void nothing(void)
{
}

static bool whole(void)
{
	return !operation->done() || !operation->other();
}

/* Return: the operation came to its end before the point. */
static bool kill_at(int point)
{
	char text[20];
	bool ended;

	kill_setup();
	kill_look(3600 * BASE_NS_PER_S);
	daemon_start();
	operation->before();
	/* It has looked at what an earlier life has left. */
	until(!ask("status", NULL));
	snprintf(text, sizeof(text), "%d\n", point);
	put_file(in_top("countdown"), text);
	operation->run();
	ended = !unlink(in_top("countdown"));
	if (ended)
		daemon_kill();
	else
		daemon_gone();
	kill_look(20 * BASE_NS_PER_MS);
	daemon_start();
	until(whole());
	if (operation->run())
		fail_msg("%s, killed at change %d: again: %s", operation->name, point, said);
	if (operation->done())
		fail_msg("%s, killed at change %d: again: %s", operation->name, point,
			 operation->done());
	return ended;
}

static void killed_at_each_change(void **state)
{
	int point = 1;

	operation = *state;
	while (!kill_at(point))
		assert_true(++point < POINTS_MAX);
	print_message("# %s: %d points\n", operation->name, point - 1);
	assert_true(point > operation->least);
}

#define KILL_TEST(row) {							\
	.name = (row).name, .test_func = killed_at_each_change,			\
	.initial_state = (void *)&(row),					\
}

#endif
