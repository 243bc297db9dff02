/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Plays the daemons that cmomd asks, each in a process of its own: cmcld with a made-up
 * cluster, cmclconfd for other nodes, cmlvmd with one volume group.
 */
#ifndef OMD_FAKES_H
#define OMD_FAKES_H

#include "omd_made.h"

#include <ipc/ipc.h>

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

static void fake_status(struct ipc_request *request, json_t *args, void *arg)
{
	fakes->asked++;
	json_t *status = fake_status_make("n1");

	if (fakes->joining)
		json_object_set_new(json_object_get(status, "cluster"), "status",
				    json_string("starting"));
	ipc_reply_result(request, status);
}

static void fake_preview(struct ipc_request *request, json_t *args, void *arg)
{
	if (json_object_get(json_object_get(args, "args"), "package"))
		ipc_reply_result(request, json_pack(
			"{s:b,s:[{s:s,s:s,s:s,s:n,s:s}],s:s}", "preview", 1, "effects", "package",
			"p1", "action", "halt", "from", "n1", "to", "why", "as asked", "message",
			"p1 is halted on n1"));
	else
		ipc_reply_error(request, EBUSY, "n1 runs package p1");
}

static void fake_change(struct ipc_request *request, json_t *args, void *arg)
{
	char *text = json_dumps(args, JSON_COMPACT | JSON_SORT_KEYS);

	base_str_print(fakes->op, sizeof(fakes->op), "%s", ipc_request_op(request));
	base_str_print(fakes->args, sizeof(fakes->args), "%s", text);
	free(text);
	fakes->changes++;
	if (!strcmp(fakes->op, "leave") && !json_is_true(json_object_get(args, "force")))
		ipc_reply_error(request, EBUSY, "n1 runs package p1");
	else
		ipc_reply_result(request, json_pack("{s:s}", "message", "done so"));
}

/* ---- watch: one watcher, who is told what the test has changed ---- */

static struct ipc_request *fake_watcher;
static int fake_told;

static void fake_gone(void *arg)
{
	struct ipc_request *request = fake_watcher;

	fake_watcher = NULL;
	ipc_reply_error(request, ECANCELED, "gone");
}

static void fake_watch(struct ipc_request *request, json_t *args, void *arg)
{
	fake_watcher = request;
	fake_told = fakes->down;
	ipc_request_on_cancel(request, fake_gone, NULL);
	ipc_reply_progress(request, json_pack("{s:o,s:o,s:[]}", "nodes",
					      fake_list(fake_node, fakes->nodes), "packages",
					      fake_list(fake_package, fakes->packages), "holds"));
}

static int fake_look(sd_event_source *source, uint64_t usec, void *arg)
{
	if (fake_watcher && fake_told != fakes->down && ipc_request_taken(fake_watcher)) {
		fake_told = fakes->down;
		ipc_reply_progress(fake_watcher, json_pack(
			"{s:o}", "packages", fake_list(fake_package, fakes->packages)));
	}
	sd_event_source_set_time_relative(source, 5000);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

/* ---- cmclconfd, cmlvmd ---- */

static json_t *fake_groups(void)
{
	return json_pack("{s:[{s:s,s:s,s:b,s:s,s:s,s:s,s:[s,s],s:i}],s:[]}", "vgs", "name", "data",
			 "uuid", "u1", "active", 1, "holder", "n1", "for", "package p1",
			 "reservation", "held", "devices", "/dev/sda", "/dev/sdb", "missing", 0,
			 "disks");
}

static void fake_node_call(struct ipc_request *request, json_t *args, void *arg)
{
	const char *node = json_string_value(json_object_get(args, "node"));
	char hung[16];

	__atomic_add_fetch(&fakes->gathered, 1, __ATOMIC_SEQ_CST);
	snprintf(hung, sizeof(hung), "n%d", fakes->hung);
	if (!strcmp(node, hung))
		return;
	if (!strcmp(json_string_value(json_object_get(args, "op")), "cmcld")) {
		if (fakes->elsewhere)
			ipc_reply_result(request, fake_status_make(node));
		else
			ipc_reply_error(request, ECONNREFUSED, "cmcld does not run on %s", node);
		return;
	}
	if (!strcmp(json_string_value(json_object_get(args, "op")), "events"))
		ipc_reply_result(request, json_pack(
			"{s:[{s:I,s:s,s:s,s:{}}]}", "events", "time_us",
			(json_int_t)(5000 - node[1]), "node", node, "what", "left", "fields"));
	else if (!strcmp(json_string_value(json_object_get(args, "op")), "cmlvmd"))
		ipc_reply_result(request, fake_groups());
	else
		ipc_reply_result(request, json_pack("{s:s,s:i,s:s}", "node", node, "generation", 7,
						    "version", "1"));
}

static void fake_standby(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, json_pack("{s:{s:{s:{s:s}}}, s:{s:{s:s}}}", "packages", "p1",
					    "scripts", "/opt/p1.sh", "0123456789abcdef",
					    "synced", "/etc/nginx", "digest", "fedcba9800000102"));
}

static void fake_lvm(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, fake_groups());
}

static const struct ipc_op fake_cmcld[] = {
	{ "preview", IPC_ROLE_FULL_ADMIN, fake_preview },
	{ "status", IPC_ROLE_MONITOR, fake_status },
	{ "watch", IPC_ROLE_MONITOR, fake_watch },
	{ "runpkg", IPC_ROLE_FULL_ADMIN, fake_change },
	{ "haltpkg", IPC_ROLE_FULL_ADMIN, fake_change },
	{ "movepkg", IPC_ROLE_FULL_ADMIN, fake_change },
	{ "modpkg", IPC_ROLE_FULL_ADMIN, fake_change },
	{ "maintenance", IPC_ROLE_FULL_ADMIN, fake_change },
	{ "leave", IPC_ROLE_FULL_ADMIN, fake_change },
	{ "haltcl", IPC_ROLE_FULL_ADMIN, fake_change },
	{ }
};
static const struct ipc_op fake_cmclconfd[] = {
	{ "node-call", IPC_ROLE_MONITOR, fake_node_call },
	{ "standby", IPC_ROLE_FULL_ADMIN, fake_standby },
	{ }
};
static const struct ipc_op fake_cmlvmd[] = {
	{ "status", IPC_ROLE_MONITOR, fake_lvm },
	{ }
};

static pid_t fake_start(const char *path, const struct ipc_op *ops)
{
	struct ipc_server_config config = { .path = path, .mode = 0666, .ops = ops };
	struct ipc_server *server;
	pid_t pid = fork();

	if (pid)
		return pid;
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (sd_event_new(&config.event) < 0 || ipc_server_create(&config, &server))
		_exit(1);
	sd_event_add_time_relative(config.event, NULL, CLOCK_BOOTTIME, 5000, 0, fake_look, NULL);
	sd_event_loop(config.event);
	_exit(0);
}

static void fake_end(pid_t *pid, const char *path)
{
	if (*pid <= 0)
		return;
	kill(*pid, SIGKILL);
	waitpid(*pid, NULL, 0);
	unlink(path);
	*pid = 0;
}

#endif
