// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The requests of cmrunserv and cmhaltserv. From one to the other a service has a file
 * "<restarts allowed> <command>", which survives a restart of this daemon.
 */
#include "cmsrvassistd_control.h"
#include "cmsrvassistd_again.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_blocked.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_listeners.h"
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_renew.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd_table.h"

#include <assist/assist_error.h>
#include <base/base_json.h>
#include <base/base_log.h>
#include <ipc/ipc.h>

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define ORDER_MAX	(CONF_TEXT_MAX + 16)

static void order_path(const struct assistd_package *package, u16 service,
		       char out[ASSISTD_PATH_MAX])
{
	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ".cmd", out);
}

bool assistd_control_read(const struct assistd_package *package, u16 service, u32 *restart,
			  char cmd[CONF_TEXT_MAX])
{
	char path[ASSISTD_PATH_MAX], *text, *rest;
	u32 number;

	order_path(package, service, path);
	if (!package->service_def[service].scripted || access(path, F_OK))
		return false;
	if (base_file_read(path, ORDER_MAX, &text) < 0)
		return true;
	number = (u32)strtoul(text, &rest, 10);
	if (restart)
		*restart = number;
	if (cmd)
		base_str_print(cmd, CONF_TEXT_MAX, "%s", rest + (*rest == ' '));
	free(text);
	return true;
}

void assistd_control_tell_all(struct assistd *assistd)
{
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; p->phase == ASSISTD_UP && i < p->service_count; i++)
			if (!p->service[i].pid && assistd_control_read(p, i, NULL, NULL))
				assistd_service_exit_send(p, i, -1);
}

/* Return: the service that the request names, or NULL after an error reply. */
static struct assistd_process *find(struct assistd *assistd, struct ipc_request *request,
				    json_t *args)
{
	const char *name = json_string_value(json_object_get(args, "service")) ?: "";

	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; p->phase != ASSISTD_IDLE && i < p->service_count; i++) {
			if (strcmp(p->service_def[i].name, name))
				continue;
			if (p->service_def[i].scripted)
				return &p->service[i];
			ipc_reply_error(request, EPERM, "package %s starts and stops %s by itself: "
					"its file has a command for it", p->def.name, name);
			return NULL;
		}
	ipc_reply_error(request, ENOENT, "no package on this node has a service_name %s", name);
	return NULL;
}

static int start(struct assistd_process *process, u32 restart, const char *cmd)
{
	char path[ASSISTD_PATH_MAX], text[ORDER_MAX];
	int err;

	assistd_notes_prepare(process->package);
	order_path(process->package, process->service, path);
	base_str_print(text, sizeof(text), "%u %s", restart, cmd);
	err = base_file_write(path, text, strlen(text), 0600);
	if (!err)
		err = assistd_service_start(process->package, process->service);
	if (err)
		unlink(path);
	return err;
}

/* {service, command, restart} -> {} */
static void runserv(struct ipc_request *request, json_t *args, void *arg)
{
	const char *cmd = json_string_value(json_object_get(args, "command"));
	json_int_t restart = json_integer_value(json_object_get(args, "restart"));
	struct assistd_process *process = find(arg, request, args);
	const struct assistd_package *package;
	int err;

	if (!process)
		return;
	package = process->package;
	if (!cmd || !*cmd || strlen(cmd) >= CONF_TEXT_MAX || restart < 0 || restart > UINT32_MAX)
		ipc_reply_error(request, EINVAL, "expected a command of 1 to %d bytes, and a "
				"number of restarts", CONF_TEXT_MAX - 1);
	else if (package->phase != ASSISTD_STARTING && package->phase != ASSISTD_UP)
		ipc_reply_error(request, EBUSY, "package %s is halting", package->def.name);
	else if (process->pid || assistd_control_read(package, process->service, NULL, NULL))
		ipc_reply_error(request, EALREADY, "the service is already started");
	else if ((err = start(process, (u32)restart, cmd)))
		ipc_reply_error(request, -err, "the service cannot be started: %s", strerror(-err));
	else
		ipc_reply_result(request, json_object());
}

/* {service, kill} -> {stopped, halt_timeout_ns}. cmhaltserv repeats it, and keeps the time. */
static void haltserv(struct ipc_request *request, json_t *args, void *arg)
{
	struct assistd_process *process = find(arg, request, args);
	char path[ASSISTD_PATH_MAX], cgroup[ASSISTD_PATH_MAX];
	const struct assistd_service *def;
	bool stopped;

	if (!process)
		return;
	def = &process->package->service_def[process->service];
	assistd_service_path(process->package, process->service, cgroup, sizeof(cgroup));
	order_path(process->package, process->service, path);
	if (!unlink(path)) {
		assistd_record(process->package, "service-stop", "service=%s", def->name);
		assistd_renew_cancel(process);
		assistd_again_end(process);
		assistd_helper_coming_set(process->package, process->service, false);
		assistd_barrier_review_later(arg);
		assistd_stray_recall(process);
		assist_cgroup_signal(cgroup, SIGTERM);
	}
	if (json_is_true(json_object_get(args, "kill")))
		assistd_cgroup_kill(cgroup);
	stopped = !process->pid && assistd_cgroup_empty(cgroup);
	if (stopped)
		assistd_record(process->package, "service-stopped", "service=%s", def->name);
	ipc_reply_result(request, utf8_pack("{s:b,s:I}", "stopped", stopped, "halt_timeout_ns",
					    (json_int_t)def->halt_timeout_ns));
}

/* cmservice has changed a mark beside its note, such as ASSIST_COMING_SUFFIX. */
static void coming(struct ipc_request *request, json_t *args, void *arg)
{
	struct assistd_package *p = assistd_package_find(arg, base_json_text(args, "package"));

	if (p && p->phase == ASSISTD_UP) {
		assistd_source_extend(p);
		assistd_barrier_review(p);
	}
	if (p)
		assistd_helper_coming_tell(p);
	ipc_reply_result(request, json_object());
}

/* cmservice is about to stop a unit. */
static void stopping(struct ipc_request *request, json_t *args, void *arg)
{
	struct assistd_package *p = assistd_package_find(arg, base_json_text(args, "package"));

	if (p && assistd_barrier_close_deferred(p))
		assistd_blocked_reset_later(p, p->service_count - 1);
	ipc_reply_result(request, json_object());
}

/* cmservice says how the probe fails that the start waits for; without a text the wait is over. */
static void awaited(struct ipc_request *request, json_t *args, void *arg)
{
	struct assistd_package *p = assistd_package_find(arg, base_json_text(args, "package"));
	u16 port = (u16)base_json_int(args, "refused_port");
	char listeners[ASSIST_OUTPUT_MAX] = "", text[2 * ASSIST_OUTPUT_MAX];

	if (p && port)
		assistd_listeners_describe(p, port, listeners, sizeof(listeners));
	base_str_print(text, sizeof(text), "%s%s%s", base_json_text(args, "text"),
		       *listeners ? "; " : "", listeners);
	if (p && p->phase == ASSISTD_STARTING && p->awaited &&
	    base_json_is(args, "service", p->service_def[p->awaited->service].name))
		assistd_output_send(p, ASSIST_OUTPUT_PROBE, text);
	ipc_reply_result(request, utf8_pack("{s:s}", "listeners", listeners));
}

/* cmservice asks this before a failed monitor counts. */
static void recheck(struct ipc_request *request, json_t *args, void *arg)
{
	const struct assistd_package *package =
		assistd_package_find(arg, base_json_text(args, "package"));
	bool follows = false;

	for (u16 i = 0; package && i < package->service_count; i++)
		if (base_json_is(args, "service", package->service_def[i].name))
			follows = package->unchecked >> i & 1;
	ipc_reply_result(request, utf8_pack("{s:b}", "follows", follows));
}

/* cmservice repeats this while it is "pending", before it gives a service up. */
static void storage(struct ipc_request *request, json_t *args, void *arg)
{
	const char *name = base_json_text(args, "package");
	const struct assistd_package *package = assistd_package_find(arg, name);
	enum assistd_verdict verdict = !package ? ASSISTD_STORAGE_THERE :
		assistd_monitor_judge(package, (u64)base_json_int(args, "t_ns"));

	ipc_reply_result(request, utf8_pack("{s:b,s:b}", "away", verdict == ASSISTD_STORAGE_AWAY,
					    "pending", verdict == ASSISTD_VERDICT_PENDING));
}

int assistd_control_open(struct assistd *assistd)
{
	static const struct ipc_op ops[] = {
		{ "runserv", IPC_ROLE_FULL_ADMIN, runserv },
		{ "haltserv", IPC_ROLE_FULL_ADMIN, haltserv },
		{ "restart-service", IPC_ROLE_FULL_ADMIN, assistd_renew_request },
		{ "service-state", IPC_ROLE_FULL_ADMIN, assistd_renew_state },
		{ "coming", IPC_ROLE_FULL_ADMIN, coming },
		{ "stopping", IPC_ROLE_FULL_ADMIN, stopping },
		{ "awaited", IPC_ROLE_FULL_ADMIN, awaited },
		{ "recheck", IPC_ROLE_FULL_ADMIN, recheck },
		{ "storage", IPC_ROLE_FULL_ADMIN, storage },
		{ }
	};
	static char path[ASSISTD_PATH_MAX + sizeof(ASSIST_CONTROL_SUFFIX)];
	static struct ipc_server *server;
	const struct ipc_server_config config = {
		.event = assistd->event, .path = path, .mode = 0600, .ops = ops, .arg = assistd,
		.clients_max = CONF_PACKAGES_MAX,
	};
	int err;

	base_str_print(path, sizeof(path), "%s" ASSIST_CONTROL_SUFFIX, assistd->socket_path);
	err = ipc_server_create(&config, &server);
	if (err)
		base_log(BASE_LOG_ERROR, "%s: %s; cmrunserv will fail", path, strerror(-err));
	return err;
}
