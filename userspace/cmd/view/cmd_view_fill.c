// SPDX-License-Identifier: GPL-2.0-or-later
/* What only the other nodes know of themselves. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_view.h"

#include <ipc/ipc.h>

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#define PATIENCE_NS	(3 * BASE_NS_PER_S)
/* At a time: cmclconfd has eight places for one user. */
#define THREADS		6

/* One node that hangs takes no other's time. @next: to be asked */
struct round {
	const char *path;
	u64 until_ns;
	atomic_size_t next;
	size_t count;
	struct asked {
		json_t *node, *theirs;
	} asked[];
};

static bool lacks_something(const json_t *status, const json_t *node)
{
	const json_t *link;
	size_t at;

	if (!view_is(node, "status", "up") || view_is(status, "self", view_text(node, "name")))
		return false;
	if (json_object_get(json_object_get(status, "cluster"), "quorum_server"))
		return true;
	json_array_foreach(json_object_get(node, "interfaces"), at, link)
		if (view_is(link, "status", "unknown"))
			return true;
	return false;
}

/* By way of this node's cmclconfd, which lets every user ask for it. */
static json_t *status_of(const struct round *round, const char *node)
{
	struct ipc_call call = { .op = "node-call" };
	u64 now = base_clock_ns();
	json_t *status = NULL;
	int error;

	if (now >= round->until_ns)
		return NULL;
	call.timeout_ns = round->until_ns - now;
	call.args = json_pack("{s:s,s:s,s:{s:s,s:{}}}", "node", node, "op", "cmcld", "args",
			      "op", "status", "args");
	error = ipc_call_path(round->path, &call, &status);
	json_decref(call.args);
	if (!error)
		return status;
	json_decref(status);
	return NULL;
}

static void *ask_on(void *arg)
{
	struct round *round = arg;
	size_t at;

	while ((at = atomic_fetch_add(&round->next, 1)) < round->count)
		round->asked[at].theirs = status_of(round,
						    view_text(round->asked[at].node, "name"));
	return NULL;
}

static void ask_all(struct round *round)
{
	pthread_t thread[THREADS];
	size_t running = 0;

	while (running < THREADS && running < round->count &&
	       !pthread_create(&thread[running], NULL, ask_on, round))
		running++;
	while (running)
		pthread_join(thread[--running], NULL);
}

static void fill_interface(json_t *link, const json_t *theirs)
{
	const json_t *other;
	size_t at;

	json_array_foreach(theirs, at, other)
		if (view_is(other, "name", view_text(link, "name")) &&
		    view_is(other, "address", view_text(link, "address")))
			json_object_set(link, "status", json_object_get(other, "status"));
}

static void fill_node(json_t *node, const json_t *status)
{
	const json_t *self = view_find(status, "nodes", view_text(node, "name"));
	const json_t *server = json_object_get(json_object_get(status, "cluster"),
					       "quorum_server");
	json_t *link;
	size_t at;

	json_array_foreach(json_object_get(node, "interfaces"), at, link)
		if (view_is(link, "status", "unknown"))
			fill_interface(link, json_object_get(self, "interfaces"));
	if (server)
		json_object_set(node, "quorum_server", (json_t *)server);
	if (json_object_get(self, "low_space"))
		json_object_set(node, "low_space", json_object_get(self, "low_space"));
}

/* For all nodes of the status; free() it. Nobody is asked yet. */
static struct round *round_make(const json_t *nodes)
{
	struct round *round = calloc(1, sizeof(*round) +
				     json_array_size(nodes) * sizeof(round->asked[0]));

	if (!round)
		return NULL;
	round->path = cmd_path(CMD_RUN, "cmclconfd.sock");
	round->until_ns = base_clock_ns() + PATIENCE_NS;
	return round;
}

void view_fill(json_t *status)
{
	json_t *node, *nodes = json_object_get(status, "nodes");
	struct round *round = round_make(nodes);
	size_t at;

	if (!round)
		return;
	json_array_foreach(nodes, at, node)
		if (lacks_something(status, node))
			round->asked[round->count++].node = node;
	ask_all(round);
	for (at = 0; at < round->count; at++) {
		if (round->asked[at].theirs)
			fill_node(round->asked[at].node, round->asked[at].theirs);
		json_decref(round->asked[at].theirs);
	}
	free(round);
}

json_t *view_from_others(const json_t *status)
{
	json_t *node, *found = NULL, *nodes = json_object_get(status, "nodes");
	struct round *round = round_make(nodes);
	size_t at;

	if (!round)
		return NULL;
	json_array_foreach(nodes, at, node)
		if (strcmp(view_text(node, "name"), cluster_self()))
			round->asked[round->count++].node = node;
	ask_all(round);
	for (at = 0; at < round->count; at++) {
		json_t *theirs = round->asked[at].theirs;

		if (!found && view_is(json_object_get(theirs, "cluster"), "status", "up"))
			found = json_incref(theirs);
		json_decref(theirs);
	}
	free(round);
	return found;
}
