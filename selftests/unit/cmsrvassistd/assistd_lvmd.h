/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A cmlvmd and cmtaped that writes down what it is asked for, in the file "order" of the world. */
#ifndef ASSISTD_LVMD_H
#define ASSISTD_LVMD_H

#include "assistd_world_files.h"

#include <ipc/ipc.h>

static pid_t lvmd_pid;

static void lvmd_answer(struct ipc_request *request, json_t *args, const char *op,
			const char *what)
{
	const char *name = json_string_value(json_object_get(args, what));
	const char *what_for = json_string_value(json_object_get(args, "for"));
	const char *mode = json_string_value(json_object_get(args, "mode"));
	FILE *order = fopen(path_in_top("order"), "a");

	fprintf(order, "%s %s%s%s%s%s\n", op, name, what_for ? " for " : "",
		what_for ? what_for : "", mode ? " " : "", mode ? mode : "");
	fclose(order);
	ipc_reply_progress(request, json_string("looking"));
	if (access(path_in_top("held"), F_OK))
		ipc_reply_result(request, json_pack("{s:s}", "message", "done"));
	else
		ipc_reply_error(request, EBUSY, "node2 has it for package db");
}

static void lvmd_activate(struct ipc_request *request, json_t *args, void *arg)
{
	lvmd_answer(request, args, "activate", "vg");
}

static void lvmd_deactivate(struct ipc_request *request, json_t *args, void *arg)
{
	lvmd_answer(request, args, "deactivate", "vg");
}

static void lvmd_reserve(struct ipc_request *request, json_t *args, void *arg)
{
	lvmd_answer(request, args, "reserve", "device");
}

static void lvmd_unreserve(struct ipc_request *request, json_t *args, void *arg)
{
	lvmd_answer(request, args, "unreserve", "device");
}

static void lvmd_hold_device(struct ipc_request *request, json_t *args, void *arg)
{
	if (json_object_get(args, "name"))
		lvmd_answer(request, args, "hold-device", "name");
	else
		ipc_reply_error(request, EINVAL, "expected arguments: name, package");
}

static void lvmd_release_devices(struct ipc_request *request, json_t *args, void *arg)
{
	lvmd_answer(request, args, "release-devices", "package");
}

static void lvmd_claim(struct ipc_request *request, json_t *args, void *arg)
{
	lvmd_answer(request, args, "claim", "drive");
}

static void lvmd_release(struct ipc_request *request, json_t *args, void *arg)
{
	lvmd_answer(request, args, "release", "drive");
}

WORLD void lvmd_start(void)
{
	static const struct ipc_op ops[] = {
		{ "activate", IPC_ROLE_FULL_ADMIN, lvmd_activate },
		{ "deactivate", IPC_ROLE_FULL_ADMIN, lvmd_deactivate },
		{ "reserve", IPC_ROLE_FULL_ADMIN, lvmd_reserve },
		{ "unreserve", IPC_ROLE_FULL_ADMIN, lvmd_unreserve },
		{ "hold-device", IPC_ROLE_FULL_ADMIN, lvmd_hold_device },
		{ "release-devices", IPC_ROLE_FULL_ADMIN, lvmd_release_devices },
		{ "claim", IPC_ROLE_FULL_ADMIN, lvmd_claim },
		{ "release", IPC_ROLE_FULL_ADMIN, lvmd_release },
		{ }
	};
	struct ipc_server_config config = { .path = path_in_top("lvm"), .mode = 0600, .ops = ops };
	struct ipc_server *server;

	lvmd_pid = fork();
	assert_true(lvmd_pid >= 0);
	if (lvmd_pid)
		return;
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (sd_event_new(&config.event) < 0 || ipc_server_create(&config, &server))
		_exit(1);
	sd_event_loop(config.event);
	_exit(0);
}

WORLD void lvmd_stop(void)
{
	if (lvmd_pid <= 0)
		return;
	kill(lvmd_pid, SIGKILL);
	waitpid(lvmd_pid, NULL, 0);
	lvmd_pid = 0;
}

#endif
