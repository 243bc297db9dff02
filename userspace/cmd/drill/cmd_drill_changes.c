// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_changes.h"
#include "cmd_drill_facts.h"
#include "cmd_drill_usage.h"
#include "cmd_wait.h"

#include <assist/assist.h>
#include <conf/conf_replica.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>

#define STATE_DIR	"/var/lib/tocsin"
#define ANSWER_NS	(30 * BASE_NS_PER_S)
/* cmservice prints a file a second after its change, and "alive" four times a second. */
#define LAST_TICKS	6

/**
 * struct drill_watcher - one boot of one node
 * @facts: the request; @incarnation: of the node, when the watch began
 * @lock: of the members behind it
 * @files: the facts "changed" and "unknown"
 * @gap: why some changes may be missing
 */
struct drill_watcher {
	struct drill_watcher *next;
	struct remote_node node;
	json_t *facts, *incarnation;
	char line[PATH_MAX + 16];
	size_t used;
	pthread_mutex_t lock;
	json_t *files;
	unsigned int ticks;
	bool stopped, ended;
	char gap[DRILL_TEXT_MAX];
};

static void line_take(struct drill_watcher *watcher, char *line)
{
	const char *kind = strsep(&line, " ");

	if (!strcmp(kind, "alive"))
		watcher->ticks++;
	else if (!strcmp(kind, "lost"))
		base_str_print(watcher->gap, sizeof(watcher->gap), "the kernel has dropped events");
	else if (line)
		drill_fact_add(watcher->files, kind, line, "");
}

static int output_take(void *arg, int fd, const char *data, size_t size)
{
	struct drill_watcher *watcher = arg;
	bool stopped;

	pthread_mutex_lock(&watcher->lock);
	stopped = watcher->stopped;
	for (; fd == 1 && !stopped && size--; data++) {
		if (*data != '\n' && watcher->used + 1 < sizeof(watcher->line))
			watcher->line[watcher->used++] = *data;
		if (*data != '\n')
			continue;
		watcher->line[watcher->used] = '\0';
		watcher->used = 0;
		line_take(watcher, watcher->line);
	}
	pthread_mutex_unlock(&watcher->lock);
	return stopped ? -ECANCELED : 0;
}

static void *follow(void *arg)
{
	struct drill_watcher *watcher = arg;

	drill_facts_follow(&watcher->node, "watch", watcher->facts,
			   &(struct remote_run){ .take = output_take, .arg = watcher });
	pthread_mutex_lock(&watcher->lock);
	watcher->ended = true;
	pthread_mutex_unlock(&watcher->lock);
	return NULL;
}

/* Waits for so many further lines "alive". Return: why they have not come, or NULL. */
static const char *ticks_await(struct drill_watcher *watcher, unsigned int count)
{
	const struct cmd_wait wait = cmd_wait_begin(ANSWER_NS);
	unsigned int goal = 0;

	do {
		bool reached, ended;

		pthread_mutex_lock(&watcher->lock);
		goal = goal ?: watcher->ticks + count;
		reached = watcher->ticks >= goal;
		ended = watcher->ended;
		pthread_mutex_unlock(&watcher->lock);
		if (reached || ended)
			return reached ? NULL : watcher->node.error;
	} while (cmd_wait_more(&wait, "watching the files on %s", watcher->node.name));
	return "cmservice --changes does not answer";
}

static json_t *incarnation_of(const struct drill *drill, const char *node)
{
	return json_object_get(view_find(drill->status, "nodes", node), "incarnation");
}

static bool is_current(const struct drill *drill, const struct drill_watcher *watcher)
{
	return drill_is_member(drill, watcher->node.name) &&
	       json_equal(watcher->incarnation, incarnation_of(drill, watcher->node.name));
}

static bool is_watched(const struct drill *drill, const char *node)
{
	for (const struct drill_watcher *one = drill->watchers; one; one = one->next)
		if (!strcmp(one->node.name, node) && is_current(drill, one))
			return true;
	return false;
}

/* The thread is never joined, because its node may be reset. */
static void watcher_start(struct drill *drill, const char *node)
{
	struct drill_watcher *watcher = malloc(sizeof(*watcher));
	const char *gap;
	pthread_t thread;
	int err;

	core_assert(watcher);
	*watcher = (struct drill_watcher){
		drill->watchers, *drill_node(drill, node), json_object(),
		json_incref(incarnation_of(drill, node)), .lock = PTHREAD_MUTEX_INITIALIZER,
		.files = json_object(),
	};
	drill->watchers = watcher;
	drill_facts_configured(drill, watcher->facts, drill->name, NULL);
	err = pthread_create(&thread, NULL, follow, watcher) ?: pthread_detach(thread);
	core_assert(!err);
	gap = ticks_await(watcher, 1);
	if (gap)
		drill_set(drill->unwatched, node, "%s", gap);
}

void drill_changes_watch(struct drill *drill)
{
	const char *owner = drill_owner(drill, drill->name);

	/* Each replica has its own files on purpose. */
	if (!*owner || conf_replicas_of(drill->remote.conf, drill->package))
		return;
	for (u16 i = 0; i < drill->package->node_count; i++) {
		const char *node = drill->package->node[i].name;

		if (strcmp(node, owner) && drill_is_member(drill, node) && !is_watched(drill, node))
			watcher_start(drill, node);
	}
}

/* What Tocsin itself keeps for the package is not the service's. */
static bool counts(const struct drill *drill, const struct drill_watcher *watcher, const char *path)
{
	return !drill_is_accepted(drill->accepted, path) && !drill_is_below(path, STATE_DIR) &&
	       !drill_is_below(path, ASSIST_LOG_DIR) && !drill_fact(watcher->facts, "log", path);
}

static void files_collect(struct drill *drill, const struct drill_watcher *watcher)
{
	const char *node = watcher->node.name;

	drill_each_fact(watcher->files, "changed", path)
		if (counts(drill, watcher, path))
			drill_set(drill->changed, path, "%s", node);
	drill_each_fact(watcher->files, "unknown", path) {
		if (!counts(drill, watcher, path) || drill_fact(watcher->files, "changed", path))
			continue;
		json_array_append_new(drill->remarks, utf8_sprintf(
			"On %s, files such as %s were changed by a process that ended too soon to "
			"be identified.", node, path));
		break;
	}
}

void drill_changes_collect(struct drill *drill)
{
	for (struct drill_watcher *one = drill->watchers; one; one = one->next) {
		const char *node = one->node.name;
		const char *gap = is_current(drill, one) ? ticks_await(one, LAST_TICKS) : NULL;

		pthread_mutex_lock(&one->lock);
		one->stopped = true;
		pthread_mutex_unlock(&one->lock);
		/* The thread must live until it has ended the process on the node. */
		if (!gap && is_current(drill, one))
			ticks_await(one, LAST_TICKS);
		if (gap || *one->gap)
			drill_set(drill->unwatched, node, "%s", gap ?: one->gap);
		files_collect(drill, one);
	}
}
