// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_space.h"

#include <stdlib.h>

#include <base/base_space.h>

#include "cmcld_aside.h"
#include "cmcld_log.h"

#define LOOK_NS		(10 * BASE_NS_PER_S)
#define REPEAT_NS	(3600 * BASE_NS_PER_S)

struct cmcld_space {
	struct cmcld_aside aside;
	char text[BASE_SPACE_TEXT_MAX];		/* with the lock */
	/* The thread's. */
	const char *const *places;
	u64 told_ns;
};

static u64 look(struct cmcld_aside *aside)
{
	struct cmcld_space *space = (struct cmcld_space *)aside;
	char text[BASE_SPACE_TEXT_MAX];
	unsigned int found = base_space_check(space->places, text);
	u64 now = base_clock_ns();

	pthread_mutex_lock(&aside->lock);
	memcpy(space->text, text, sizeof(text));
	/* After the end there is no log. */
	if (found && !aside->ended && (!space->told_ns || now - space->told_ns > REPEAT_NS)) {
		cmcld_log(LOG_WARNING, "Little space is left on this node: %s. Make room: without "
			  "it packages and their logs may fail here, and a new configuration "
			  "cannot be installed.", text);
		space->told_ns = now;
	}
	pthread_mutex_unlock(&aside->lock);
	return LOOK_NS;
}

static void release(struct cmcld_aside *aside)
{
	free(aside);
}

struct cmcld_space *cmcld_space_create(const char *const *places)
{
	struct cmcld_space *space = calloc(1, sizeof(*space));

	if (!space)
		return NULL;
	space->places = places;
	space->aside.work = look;
	space->aside.release = release;
	if (!cmcld_aside_start(&space->aside, "cmcld-space"))
		return space;
	free(space);
	return NULL;
}

void cmcld_space_destroy(struct cmcld_space *space)
{
	cmcld_aside_end(space ? &space->aside : NULL);
}

void cmcld_space_report(struct cmcld_space *space, json_t *status)
{
	const char *self = json_string_value(json_object_get(status, "self"));
	char text[BASE_SPACE_TEXT_MAX];
	json_t *node;
	size_t i;

	pthread_mutex_lock(&space->aside.lock);
	memcpy(text, space->text, sizeof(text));
	pthread_mutex_unlock(&space->aside.lock);
	if (!*text || !self)
		return;
	json_array_foreach(json_object_get(status, "nodes"), i, node)
		if (!strcmp(json_string_value(json_object_get(node, "name")), self))
			json_object_set_new(node, "low_space", json_string(text));
}
