// SPDX-License-Identifier: GPL-2.0-or-later
/* A start whose probe never passes would keep the service down for minutes after Ctrl-C. */
#include "cmd_drill_move.h"

#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>

#define LOOK_MS		100
/* After the interruption a start gets so long to end by itself. */
#define GRACE_NS	(10 * BASE_NS_PER_S)

struct brake {
	const char *package, *node;
	char socket[BASE_PATH_MAX];
	atomic_bool over;
	bool halted;
};

static json_t *ask(const struct brake *brake, const char *op)
{
	json_auto_t *reply = NULL, *args = strcmp(op, "status") ?
		utf8_pack("{s:s}", "package", brake->package) : NULL;
	const struct ipc_call call = {
		.op = op, .args = args, .timeout_ns = DRILL_LONG_S * BASE_NS_PER_S,
	};

	return ipc_call_path(brake->socket, &call, &reply) ? NULL : json_incref(reply);
}

static bool is_starting(const struct brake *brake)
{
	json_auto_t *status = ask(brake, "status");
	const json_t *package = view_find(status, "packages", brake->package);

	return base_json_is(package, "state", "starting") &&
	       base_json_is(package, "node", brake->node);
}

static void *watch(void *arg)
{
	struct brake *brake = arg;
	u64 since_ns = base_clock_ns();

	for (; !brake->over; poll(NULL, 0, LOOK_MS)) {
		if (!drill_is_signalled() || !is_starting(brake)) {
			since_ns = base_clock_ns();
		} else if (base_clock_ns() - since_ns > GRACE_NS) {
			json_auto_t *answer = ask(brake, "haltpkg");

			brake->halted = answer;
			break;
		}
	}
	return NULL;
}

/* A promotion is left to finish: the former primary may no longer have the newest data. */
bool drill_move_order(struct drill *drill, const char *node)
{
	struct brake brake = { .package = drill->name, .node = node };
	pthread_t thread;
	bool watched, moved;

	base_str_print(brake.socket, sizeof(brake.socket), "%s", cmd_path(CMD_RUN, "cmcld.sock"));
	watched = strcmp(node, drill->home) &&
		  !json_object_get(drill_package(drill, drill->name), "primary_of") &&
		  !pthread_create(&thread, NULL, watch, &brake);
	moved = drill_order(drill, "movepkg",
			    utf8_pack("{s:s,s:s}", "package", drill->name, "node", node));
	brake.over = true;
	if (watched)
		pthread_join(thread, NULL);
	drill->halted = brake.halted;
	return moved;
}
