/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Plays cmcld's part in holds, in a process of its own: the requests hold, release,
 * holds; and in the attributes of a DRBD resource.  Its state is in memory that the test shares.
 */
#ifndef WORKER_CMCLD_H
#define WORKER_CMCLD_H

#include <ipc/ipc.h>

#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

#define HOLDS_MAX	8

struct fake_hold {
	char kind[8];			/* "": vg */
	char id[64];
	char name[40];
	char node[40];
	char what_for[64];
	bool dead;
};

struct fake_cmcld {
	char node[40];			/* whose cmcld it is */
	char away[40];			/* the nodes that are no members */
	struct fake_hold hold[HOLDS_MAX];
	void (*effect)(void);		/* after each change */
	bool closed;			/* the table of attributes */
	char mark[100];
	char disk[40];			/* this node's */
	void (*writing)(const char *value);	/* before the mark is compared; may be NULL */
};

static struct fake_cmcld *cmcld;
static pid_t cmcld_pid;

static struct fake_hold *hold_of(const char *id)
{
	struct fake_hold *spare = NULL;

	for (int i = 0; i < HOLDS_MAX; i++) {
		if (!strcmp(cmcld->hold[i].id, id))
			return &cmcld->hold[i];
		if (!cmcld->hold[i].id[0])
			spare = &cmcld->hold[i];
	}
	return spare;
}

static const char *word(const json_t *args, const char *name)
{
	const char *text = json_string_value(json_object_get(args, name));

	return text ? text : "";
}

static void op_hold(struct ipc_request *request, json_t *args, void *arg)
{
	struct fake_hold *hold = hold_of(word(args, "id"));
	char former[40] = "";

	if (!*word(args, "kind") || !*word(args, "id") || !*word(args, "for") ||
	    strlen(word(args, "name")) > 39) {
		ipc_reply_error(request, EINVAL, "fake: bad hold");
		return;
	}
	if (hold->id[0] && strcmp(hold->node, cmcld->node) && !hold->dead) {
		ipc_reply_error(request, EBUSY, "%s is held by %s for %s", hold->name,
				hold->node, hold->what_for);
		return;
	}
	if (hold->id[0] && hold->dead)
		memcpy(former, hold->node, sizeof(former));
	base_str_print(hold->kind, sizeof(hold->kind), "%s", word(args, "kind"));
	base_str_print(hold->id, sizeof(hold->id), "%s", word(args, "id"));
	base_str_print(hold->name, sizeof(hold->name), "%s", word(args, "name"));
	base_str_print(hold->what_for, sizeof(hold->what_for), "%s", word(args, "for"));
	base_str_print(hold->node, sizeof(hold->node), "%s", cmcld->node);
	hold->dead = false;
	cmcld->effect();
	ipc_reply_result(request, json_pack("{s:s,s:s,s:s?}", "message", "held", "node",
					    cmcld->node, "former", *former ? former : NULL));
}

static void op_release(struct ipc_request *request, json_t *args, void *arg)
{
	struct fake_hold *hold = hold_of(word(args, "id"));

	if (!hold->id[0]) {
		ipc_reply_error(request, EALREADY, "not held");
		return;
	}
	if (strcmp(hold->node, cmcld->node)) {
		ipc_reply_error(request, EPERM, "held by %s", hold->node);
		return;
	}
	memset(hold, 0, sizeof(*hold));
	cmcld->effect();
	ipc_reply_result(request, json_pack("{s:s}", "message", "released"));
}

static void op_holds(struct ipc_request *request, json_t *args, void *arg)
{
	static const char *const nodes[] = { "n1", "n2", "n3" };
	json_t *list = json_array(), *members = json_array();

	for (int i = 0; i < 3; i++)
		if (!strstr(cmcld->away, nodes[i]))
			json_array_append_new(members, json_string(nodes[i]));
	for (int i = 0; i < HOLDS_MAX; i++) {
		const struct fake_hold *hold = &cmcld->hold[i];

		if (hold->id[0])
			json_array_append_new(list, json_pack("{s:s,s:s,s:s,s:s,s:s,s:s}",
				"kind", *hold->kind ? hold->kind : "vg", "id",
				hold->id, "name", hold->name, "node", hold->node,
				"for", hold->what_for, "state",
				hold->dead ? "dead" : "held"));
	}
	ipc_reply_result(request, json_pack("{s:o,s:o}", "holds", list, "members", members));
}

static void op_attributes(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_pack("{s:b,s:[{s:s,s:s},{s:s,s:s,s:s,s:b}]}",
					    "open", !cmcld->closed, "attributes",
					    "name", "data", "value", cmcld->mark,
					    "name", "disk", "node", cmcld->node,
					    "value", cmcld->disk, "transient", 1));
}

static void op_setattribute(struct ipc_request *request, json_t *args, void *arg)
{
	const char *value = word(args, "value");
	bool written = true;

	if (!strcmp(word(args, "name"), "disk")) {
		base_str_print(cmcld->disk, sizeof(cmcld->disk), "%s", value);
	} else {
		if (cmcld->writing)
			cmcld->writing(value);
		written = !json_object_get(args, "expected") || !strcmp(cmcld->mark, value) ||
			  !strcmp(cmcld->mark, word(args, "expected"));
		if (written)
			base_str_print(cmcld->mark, sizeof(cmcld->mark), "%s", value);
	}
	ipc_reply_result(request, json_pack("{s:b}", "written", written));
}

static void cmcld_start(const char *path)
{
	static const struct ipc_op ops[] = {
		{ "hold", IPC_ROLE_FULL_ADMIN, op_hold },
		{ "release", IPC_ROLE_FULL_ADMIN, op_release },
		{ "holds", IPC_ROLE_MONITOR, op_holds },
		{ "attributes", IPC_ROLE_MONITOR, op_attributes },
		{ "setattribute", IPC_ROLE_FULL_ADMIN, op_setattribute },
		{ }
	};
	struct ipc_server_config config = { .path = path, .mode = 0666, .ops = ops };
	struct ipc_server *server;

	cmcld_pid = fork();
	if (cmcld_pid)
		return;
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (sd_event_new(&config.event) < 0 || ipc_server_create(&config, &server))
		_exit(1);
	sd_event_loop(config.event);
	_exit(0);
}

#endif
