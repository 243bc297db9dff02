// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_space.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <base/base_json.h>
#include <base/base_space.h>

#include "cmcld_aside.h"
#include "cmcld_disk.h"
#include "cmcld_log.h"

#define LOOK_NS		(10 * BASE_NS_PER_S)
#define REPEAT_NS	(3600 * BASE_NS_PER_S)

struct cmcld_space {
	struct cmcld_aside aside;
	/* With the lock. */
	char text[BASE_SPACE_TEXT_MAX];
	char unwritable[BASE_SPACE_TEXT_MAX];
	const char *trying;
	u64 trying_ns;
	/* The thread's. */
	const char *const *places;
	u64 told_ns;
};

/*
 * A temporary file costs several blocks of the journal.  The trial writes of cmcld_disk.c already
 * test the file system of the votes, so there only the mount of @place can differ.
 */
static int place_try(const char *place)
{
	struct stat own, votes;

	if (stat(place, &own) || stat(BASE_SPACE_STATE, &votes) || own.st_dev != votes.st_dev)
		return base_space_writable(place);
	return access(place, W_OK) && errno == EROFS ? -EROFS : 0;
}

/* With the lock, which is released during each try. */
static void places_try(struct cmcld_space *space)
{
	int err = 0;

	for (const char *const *place = space->places; *place && !err; place++) {
		space->trying = *place;
		space->trying_ns = base_clock_ns();
		pthread_mutex_unlock(&space->aside.lock);
		err = place_try(*place);
		pthread_mutex_lock(&space->aside.lock);
	}
	space->unwritable[0] = '\0';
	if (err)
		base_str_print(space->unwritable, sizeof(space->unwritable), "%s: %s",
			       space->trying, strerror(-err));
	space->trying = NULL;
}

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
	places_try(space);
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
	json_t *node;
	size_t i;

	pthread_mutex_lock(&space->aside.lock);
	if (space->trying && base_clock_ns() > space->trying_ns + CMCLD_DISK_HUNG_NS)
		base_str_print(space->unwritable, sizeof(space->unwritable),
			       "%s: the disk does not answer", space->trying);
	json_array_foreach(json_object_get(status, "nodes"), i, node) {
		if (!base_json_is(status, "self", base_json_text(node, "name")))
			continue;
		if (*space->text)
			json_object_set_new(node, "low_space", utf8_string(space->text));
		if (*space->unwritable)
			json_object_set_new(node, "unwritable", utf8_string(space->unwritable));
	}
	pthread_mutex_unlock(&space->aside.lock);
}
