// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_client.h"
#include "cmd_remote_run.h"
#include "cmd_wait.h"

#include <base/base_phrase.h>
#include <conf/conf_dirs.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/time.h>

#define MESSAGE_NS	BASE_NS_PER_S

/* @line, @used: of each stream; @lock: of @tally and @stopped */
struct drill_client {
	struct remote_node node;
	char *probe;
	char line[2][300];
	size_t used[2];
	pthread_t thread;
	pthread_mutex_t lock;
	struct drill_tally tally;
	bool stopped;
};

static void attempt_count(struct drill_tally *tally, const char *line)
{
	u64 outage_ms = tally->outage_ms;
	struct timeval now;

	drill_tally_add(tally, line);
	if (tally->outage_ms != outage_ms && !gettimeofday(&now, NULL))
		tally->outage_end_us = (s64)now.tv_sec * 1000000 + now.tv_usec;
}

static int output_take(void *arg, int fd, const char *data, size_t size)
{
	struct drill_client *client = arg;
	size_t *used = &client->used[fd - 1];
	char *line = client->line[fd - 1];
	bool stopped;

	pthread_mutex_lock(&client->lock);
	for (; size--; data++) {
		if (*data != '\n' && *used + 1 < sizeof(client->line[0]))
			line[(*used)++] = *data;
		if (*data != '\n')
			continue;
		line[*used] = '\0';
		*used = 0;
		if (fd == 1)
			attempt_count(&client->tally, line);
		else if (*line)
			base_str_print(client->tally.said, sizeof(client->tally.said), "%s", line);
	}
	stopped = client->stopped;
	pthread_mutex_unlock(&client->lock);
	return stopped ? -ECANCELED : 0;
}

static void *follow(void *arg)
{
	struct drill_client *client = arg;
	char *const argv[] = {
		(char *)CONF_DIR_LIBEXEC "/cmservice", (char *)"--client", client->probe, NULL,
	};
	int code = remote_run(&client->node, &(struct remote_run){ argv, 0, output_take, client });

	pthread_mutex_lock(&client->lock);
	client->tally.ended = true;
	client->tally.served = false;
	base_str_print(client->tally.why, sizeof(client->tally.why), "%s",
		       code < 0 ? client->node.error : "its process has ended");
	pthread_mutex_unlock(&client->lock);
	return NULL;
}

struct drill_client *drill_client_start(struct drill *drill, const char *node)
{
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);
	struct drill_client *client;
	int err;

	if (!*drill->probe)
		return NULL;
	client = malloc(sizeof(*client));
	core_assert(client);
	*client = (struct drill_client){
		*drill_node(drill, node), drill->probe, .lock = PTHREAD_MUTEX_INITIALIZER,
	};
	err = pthread_create(&client->thread, NULL, follow, client);
	core_assert(!err);
	while (!drill_client_tally(client).attempts && !drill_client_tally(client).ended)
		cmd_wait_more(&wait, "starting the client on %s", node);
	return client;
}

struct drill_tally drill_client_tally(struct drill_client *client)
{
	struct drill_tally tally;

	pthread_mutex_lock(&client->lock);
	tally = client->tally;
	pthread_mutex_unlock(&client->lock);
	return tally;
}

void drill_client_stop(struct drill_client *client)
{
	if (!client)
		return;
	pthread_mutex_lock(&client->lock);
	client->stopped = true;
	pthread_mutex_unlock(&client->lock);
	pthread_join(client->thread, NULL);
	free(client);
}

struct drill_tally drill_client_try(struct drill *drill, const char *node)
{
	struct drill_client *client = drill_client_start(drill, node);
	struct drill_tally tally = drill_client_tally(client);

	drill_client_stop(client);
	return tally;
}

/* The last node of the package's list is the least likely to take over. */
const char *drill_client_node(struct drill *drill, const char *node)
{
	const json_t *package = drill_package(drill, drill->name);
	const char *best = drill->remote.self->name;
	json_int_t most = -1;

	remote_each_chosen(&drill->remote, other) {
		const json_t *listed = view_find(package, "nodes", other->name);
		json_int_t rank = base_json_flag(listed, "current") ? 0 :
				  listed ? 2 + base_json_int(listed, "order") : 1;

		if (!json_object_get(drill->clientless, other->name))
			rank += CONF_NODES_MAX + 3;
		if (strcmp(other->name, node) && drill_is_member(drill, other->name) &&
		    rank > most) {
			best = other->name;
			most = rank;
		}
	}
	return best;
}

/* Return: why the shell or an interpreter on @node cannot run the command; or NULL. */
static json_t *obstacle_find(struct drill *drill, const char *node)
{
	const struct cmd_wait wait = cmd_wait_begin(MESSAGE_NS);
	struct drill_client *client = drill_client_start(drill, node);
	struct drill_tally tally = drill_client_tally(client);

	/* The standard error may arrive after the result. */
	while (!tally.served && !*tally.said &&
	       cmd_wait_more(&wait, "trying the client on %s", node))
		tally = drill_client_tally(client);
	drill_client_stop(client);
	if (tally.served || (strcmp(tally.why, PHRASE_PROBE_EXIT "126") &&
			     strcmp(tally.why, PHRASE_PROBE_EXIT "127") &&
			     !strstr(tally.said, strerror(ENOENT))))
		return NULL;
	return utf8_sprintf("%s%s%s", tally.why, *tally.said ? ": " : "", tally.said);
}

bool drill_client_check(struct drill *drill)
{
	const json_t *step;
	size_t at;

	if (*drill->probe != '/')
		return true;
	remote_each_chosen(&drill->remote, node) {
		json_t *obstacle = obstacle_find(drill, node->name);

		if (obstacle)
			utf8_object_set_new(drill->clientless, node->name, obstacle);
	}
	json_array_foreach(drill->steps, at, step) {
		const char *place = drill_client_node(drill, view_text(step, "node"));

		if (!view_is(step, "result", "skipped") &&
		    json_object_get(drill->clientless, place))
			return drill_fail(drill, "no_client", place, "%s cannot run the client: %s",
					  place, view_text(drill->clientless, place));
	}
	return true;
}
