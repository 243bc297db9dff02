// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_promote.h"
#include "cmservice_replica.h"

#include <signal.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <assist/assist_progress.h>
#include <base/child_start.h>
#include <ipc/attribute.h>

#define ACTION		"await-promote"
#define VARIABLES	"TOCSIN_"

/* The agent that waits, and the definition that it was started with. */
static struct {
	pid_t pid;
	int channel;
	char *text;
	size_t length;
} ahead;

bool replica_promote_is_preparable(struct service *service)
{
	return !service->notify_ns && service_agent_has(service, ACTION);
}

/* ---- during the wait ---- */

static int ahead_spawn(const struct service *service, const char *const *argv, u64 timeout_ns)
{
	int ends[2];

	ahead.text = malloc(service->length);
	if (!ahead.text || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
		return -errno;
	memcpy(ahead.text, service->text, service->length);
	ahead.length = service->length;
	ahead.channel = ends[0];
	ahead.pid = service_child_spawn(argv, ends);
	close(ends[1]);
	return 0;
}

static void prepare(struct service *service, const char *path, int gate)
{
	static char note[BASE_PATH_MAX];

	if (!replica_lock_peek(path, note) || service_load(service, note))
		return;
	service->note = note;
	service_agent_timeouts(service);
	if (!replica_promote_is_preparable(service))
		return;
	replica_lock_claim();
	if (service->cgroup && !service_child_enter(service->cgroup) && replica_refresh(service, 0))
		service_agent_run(service, ACTION, service->start_ns, 0, ahead_spawn);
	replica_lock_hold(gate, REPLICA_ROOM_NS);
}

bool replica_promote_await(struct service *service, const char *path, int gate)
{
	char byte;

	prepare(service, path, gate);
	return read(gate, &byte, 1) == 1;
}

/* ---- after it ---- */

static bool text_send(const char *text)
{
	size_t size = strlen(text) + 1;

	return send(ahead.channel, text, size, MSG_NOSIGNAL | MSG_DONTWAIT) == (ssize_t)size;
}

/* The agent goes on only at the empty text. */
static bool variables_send(void)
{
	for (char **entry = environ; *entry; entry++)
		if (!strncmp(*entry, VARIABLES, strlen(VARIABLES)) && !text_send(*entry))
			return false;
	return text_send("");
}

struct revocation {
	const struct service *service;
	const char *node;
};

static int score_revoke(const void *arg)
{
	const struct revocation *of = arg;
	char name[CONF_NAME_MAX + sizeof(CONF_ATTR_SCORE)], socket[BASE_PATH_MAX];
	const struct attribute score = {
		.scope = service_package(), .node = of->node, .name = name, .value = "-1",
	};
	char why[ATTRIBUTE_WHY_MAX];

	base_str_print(name, sizeof(name), CONF_ATTR_SCORE "%s", of->service->name);
	service_cmcld_path(of->service, socket);
	if (!attribute_write(socket, &score, why))
		return 0;
	service_log(of->service, "the score of %s was not written: %s", of->node, why);
	return 1;
}

/* In a process of its own, because a durable write may outlast the promote's timeout. */
static int revoke_serve(const void *arg)
{
	const struct child_setup setup = { .flags = CHILD_BOUND };
	pid_t writer[CONF_NODES_MAX];
	bool failed = false;
	u16 count = 0;
	char byte;

	if (read(ahead.channel, &byte, 1) != 1)
		return 0;
	for (u16 i = 0; i < replica_view.count; i++) {
		const struct revocation of = { arg, replica_node(1ULL << i) };

		if (replica_view.self != 1ULL << i)
			writer[count++] = child_start(&setup, score_revoke, &of);
	}
	for (u16 i = 0; i < count; i++)
		if (writer[i] < 0 || child_wait(writer[i]))
			failed = true;
	return failed || !text_send("");
}

/* Return: false if no agent goes on.  One that still waits then reads the end of its channel. */
static bool ahead_release(const struct service *service, pid_t *revoker)
{
	const struct child_setup setup = { .flags = CHILD_BOUND | CHILD_SIGNALS };
	bool released;

	if (ahead.pid <= 0)
		return false;
	if (!waitpid(ahead.pid, NULL, WNOHANG) && ahead.length == service->length &&
	    !memcmp(ahead.text, service->text, ahead.length))
		*revoker = child_start(&setup, revoke_serve, service);
	released = *revoker > 0 && variables_send();
	close(ahead.channel);
	return released;
}

static int promote_run(const struct service *service, const char *const *argv, u64 timeout_ns)
{
	char progress[BASE_PATH_MAX];
	pid_t revoker = 0;
	bool released;
	int code;

	replica_path(service, ASSIST_PROGRESS_SUFFIX, progress);
	if (setenv("TOCSIN_PROGRESS", progress, 1))
		return -errno;
	released = ahead_release(service, &revoker);
	if (released)
		service_log(service, "its agent was started in advance");
	code = service_child_finish(released ? ahead.pid : service_child_spawn(argv, NULL),
				    timeout_ns, progress);
	if (revoker > 0 && !waitpid(revoker, NULL, WNOHANG)) {
		kill(revoker, SIGKILL);
		child_wait(revoker);
	}
	return code;
}

int replica_promote_call(struct service *service)
{
	service_log(service, "promote");
	return service_agent_run(service, "promote", service->start_ns, 0, promote_run);
}
