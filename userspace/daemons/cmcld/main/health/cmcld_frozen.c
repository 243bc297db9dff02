// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_frozen.h"

#include <stdlib.h>

#include <assist/assist_frozen.h>
#include <base/base_json.h>
#include <base/base_pause.h>

#include "cmcld_aside.h"
#include "cmcld_log.h"
#include "cmcld_spawn.h"

#define SYSTEMD_PID	1
/* So long a command of a frozen unit may hold up systemd. */
#define GLANCE_NS	(50 * BASE_NS_PER_MS)
#define LIST_NS		BASE_NS_PER_S
#define REST_NS		(10 * BASE_NS_PER_S)
/* cmsrvassistd gets so long to thaw. */
#define THAW_NS		(3 * BASE_NS_PER_S)

struct cmcld_frozen {
	struct cmcld_aside aside;
	/* With the lock. */
	json_t *overdue;
	/* The thread's. */
	const char *directory;
	u64 listed_ns;
	u64 since_ns;		/* something has been frozen outside of a pause; 0: nothing is */
	int release_error;
};

/* A package is named once, with the first of its cgroups. */
static void cgroup_examine(const char *package, const char *cgroup, void *found)
{
	char by[BASE_PATH_MAX];

	if (!json_object_get(found, package) && assist_frozen_by(cgroup, by))
		utf8_object_set_new(found, package, utf8_string(by));
}

/* @found: cgroups by package, or NULL. */
static void overdue_set(struct cmcld_frozen *frozen, json_t *found)
{
	json_t *overdue = json_array(), *cgroup;
	const char *name;

	pthread_mutex_lock(&frozen->aside.lock);
	json_object_foreach(found, name, cgroup) {
		if (!*name)
			continue;
		json_array_append_new(overdue, utf8_pack("{s:s, s:s}", "name", name, "cgroup",
							 json_string_value(cgroup)));
		/* After the end there is no log. */
		if (!frozen->aside.ended && !base_json_named(frozen->overdue, name))
			cmcld_log(LOG_ERR, "Package %s is still frozen after the isolation, by "
				  "%s/cgroup.freeze; see tocsin status -v", name,
				  json_string_value(cgroup));
	}
	json_decref(frozen->overdue);
	frozen->overdue = overdue;
	pthread_mutex_unlock(&frozen->aside.lock);
}

static void list_examine(struct cmcld_frozen *frozen, u64 now_ns)
{
	json_auto_t *found = json_object();

	assist_frozen_visit(frozen->directory, cgroup_examine, found);
	frozen->listed_ns = now_ns;
	frozen->since_ns = json_object_size(found) ? frozen->since_ns ?: now_ns : 0;
	overdue_set(frozen, now_ns - frozen->since_ns >= THAW_NS ? found : NULL);
}

/* Return: systemd was waiting, and goes on. */
static bool systemd_release(struct cmcld_frozen *frozen)
{
	char cgroup[BASE_PATH_MAX];
	int result = cmcld_spawn_release(SYSTEMD_PID, cgroup);

	pthread_mutex_lock(&frozen->aside.lock);
	if (result > 0 && !frozen->aside.ended)
		cmcld_log(LOG_INFO, "systemd has begun a command in %s, which is frozen. The "
			  "command runs after the thaw.", cgroup);
	else if (result < 0 && result != frozen->release_error && !frozen->aside.ended)
		cmcld_log(LOG_ERR, "systemd does not answer until %s is thawed, because its new "
			  "process there cannot be moved: %s", cgroup, strerror(-result));
	pthread_mutex_unlock(&frozen->aside.lock);
	frozen->release_error = result;
	return result > 0;
}

static u64 work(struct cmcld_aside *aside)
{
	struct cmcld_frozen *frozen = (struct cmcld_frozen *)aside;
	u64 now_ns = base_clock_ns();
	bool paused = base_pause_holds();

	if (paused) {
		frozen->since_ns = frozen->listed_ns = 0;
		overdue_set(frozen, NULL);
	} else if (!frozen->listed_ns || now_ns - frozen->listed_ns >= LIST_NS) {
		list_examine(frozen, now_ns);
	}
	if (!paused && !frozen->since_ns)
		return base_pause_recovers() ? LIST_NS : REST_NS;
	/* One command is often followed by the next. */
	return systemd_release(frozen) ? BASE_NS_PER_MS : GLANCE_NS;
}

static void release(struct cmcld_aside *aside)
{
	json_decref(((struct cmcld_frozen *)aside)->overdue);
	free(aside);
}

struct cmcld_frozen *cmcld_frozen_create(const char *directory)
{
	struct cmcld_frozen *frozen = calloc(1, sizeof(*frozen));

	if (!frozen)
		return NULL;
	frozen->directory = directory;
	frozen->aside.work = work;
	frozen->aside.release = release;
	if (!cmcld_aside_start(&frozen->aside, "cmcld-frozen"))
		return frozen;
	free(frozen);
	return NULL;
}

void cmcld_frozen_destroy(struct cmcld_frozen *frozen)
{
	cmcld_aside_end(frozen ? &frozen->aside : NULL);
}

void cmcld_frozen_look(struct cmcld_frozen *frozen)
{
	if (base_pause_recovers())
		cmcld_aside_wake(&frozen->aside);
}

void cmcld_frozen_report(struct cmcld_frozen *frozen, json_t *status)
{
	json_t *node = base_json_named(json_object_get(status, "nodes"),
				       base_json_text(status, "self"));

	pthread_mutex_lock(&frozen->aside.lock);
	if (json_array_size(frozen->overdue))
		json_object_set_new(node, "frozen", json_deep_copy(frozen->overdue));
	pthread_mutex_unlock(&frozen->aside.lock);
}
