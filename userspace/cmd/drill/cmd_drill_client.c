// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_client.h"
#include "cmd_remote_run.h"
#include "cmd_wait.h"

#include <conf/conf_dirs.h>
#include <pthread.h>
#include <stdlib.h>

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
			drill_tally_add(&client->tally, line);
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
