// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Services: a command run by /bin/sh in a cgroup of its own.  The service is its
 * first process; when that ends, for whatever reason, the service has failed and
 * the rest of its cgroup is killed.  For a unit or an agent that process is cmservice.
 */
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_again.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_blocked.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_confined.h"
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_control.h"
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_lack.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_migrate.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_parked.h"
#include "cmsrvassistd_prepare.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_ready.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_renew.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd_wait.h"

#include <assist/assist_monitor.h>
#include <base/base.h>
#include <base/base_log.h>
#include <conf/conf_service.h>

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#include <base/base_pidfd.h>

/*
 * Each restart gets a cgroup of its own: on some kernels (seen on 6.18) a process
 * that is born (CLONE_INTO_CGROUP) in a cgroup that was ever killed (cgroup.kill)
 * dies at birth.
 */
void assistd_service_path(const struct assistd_package *package, u16 service, char *out,
			  size_t size)
{
	char part[CONF_NAME_MAX + 24];

	base_str_print(part, sizeof(part), "svc-%s.%u", package->service_def[service].name,
		       package->restarts[service]);
	assistd_cgroup_path(package, part, out, size);
}

static int command_spawn(struct assistd_package *package, u16 service, const char *cgroup,
			 const char *cmd)
{
	char *argv[] = { (char *)"/bin/sh", (char *)"-c", (char *)cmd, NULL };
	char **envp = assistd_environment_make(package, service);
	struct assistd_process *process = &package->service[service];
	int err = -ENOMEM;

	process->confined = assistd_is_confined(package, package->service_def[service].word);
	if (envp)
		err = assistd_process_spawn(process, cgroup, argv, envp);
	assist_environment_free(envp);
	return err;
}

/* An interrupted start is killed as a whole, so its services are saved only at its end. */
static void restart_save(const struct assistd_package *package)
{
	if (package->phase != ASSISTD_STARTING)
		assistd_state_save(package);
}

int assistd_service_start(struct assistd_package *package, u16 service)
{
	const struct assistd_service *def = &package->service_def[service];
	char path[ASSISTD_PATH_MAX], given[CONF_TEXT_MAX] = "";
	const char *cmd = def->scripted ? given : def->cmd;
	int err;

	if (def->scripted && !assistd_control_read(package, service, NULL, given))
		return 0;	/* cmhaltserv came before this restart */
	/* Where it is must be known before it runs: this process may die in between. */
	restart_save(package);
	if (!def->helped)
		package->down.commanded &= ~(1U << service);
	assistd_service_path(package, service, path, sizeof(path));
	package->service[service].started_ns = base_clock_ns();
	err = def->helped ? assistd_helper_spawn(package, service, path, cmd) :
	      command_spawn(package, service, path, cmd);
	if (err)
		base_log(BASE_LOG_ERROR, "package %s: service %s cannot be started: %s",
			 package->def.name, def->name, strerror(-err));
	else
		assistd_record(package, "service-start", "service=%s pid=%d restarts=%u",
			       def->name, package->service[service].pid,
			       package->restarts[service]);
	restart_save(package);
	if (package->phase == ASSISTD_UP)
		assistd_barrier_review(package);
	if (def->cmd)
		assistd_script_look(package, def->cmd);
	return err;
}

void assistd_service_exit_release(struct assistd_package *package, u16 service, int status)
{
	struct assist_message message = { .head = {
		.type = ASSIST_SERVICE_EXIT, .slot = package->slot, .run = package->run,
		.service = service, .number = status },
		.package.name = package->def.name };
	u32 allowed = 0;

	/* A service that stays down, as in maintenance mode, must not keep the barrier. */
	assistd_barrier_review_later(package->assistd);
	/* cmcld must not take the monitor after another service's restart for a failed restart. */
	if (assistd_service_is_rechecked(package, service))
		assistd_helper_coming_tell(package);
	assistd_control_read(package, service, &allowed, NULL);
	message.head.clean = package->restarts[service] < allowed &&
			     package->service_def[service].asked < allowed;
	assistd_send(package->assistd, &message);
}

void assistd_service_exit_send(struct assistd_package *package, u16 service, int status)
{
	if (!assistd_monitor_hold(package, service, status))
		assistd_service_exit_release(package, service, status);
}

/* cmservice leaves no note if this node lacks the unit or agent, and nothing has started. */
static bool was_refused(const struct assistd_package *package, u16 service)
{
	char note[ASSISTD_PATH_MAX];

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, "", note);
	return !package->service_def[service].cmd && access(note, F_OK);
}

void assistd_service_ended(struct assistd_process *process, int status)
{
	struct assistd_package *package = process->package;
	const struct assistd_service *def = &package->service_def[process->service];
	char path[ASSISTD_PATH_MAX];

	if (assistd_renew_stops(process) || assistd_amend_exit(process, status))
		return;
	if (status && assistd_is_confined(package, def->word))
		assistd_confined_advise(package, def->name);
	if (package->awaited != process &&
	    (package->phase == ASSISTD_UP || package->phase == ASSISTD_STARTING))
		assistd_error_of_service(process, status);
	assistd_record(package, "service-exit", "service=%s exit=%d signal=%d", def->name,
		       status != -1 && WIFEXITED(status) ? WEXITSTATUS(status) : -1,
		       status != -1 && WIFSIGNALED(status) ? WTERMSIG(status) : 0);
	status = assistd_helper_status(package, process->service, status);
	assistd_service_path(package, process->service, path, sizeof(path));
	if (package->awaited == process) {
		bool final = status == ASSIST_CAUSE_STATUS(ASSIST_CAUSE_PARAMETERS);

		package->lacking |= !final && was_refused(package, process->service);
		assistd_cgroup_kill(path);
		assistd_wait_end(package);
		assistd_package_advance(package, final ? PKG_NO_RESTART : PKG_RESTART);
		return;
	}
	if (package->phase != ASSISTD_UP && package->phase != ASSISTD_STARTING)
		return;
	if (def->scripted && !assistd_control_read(package, process->service, NULL, NULL))
		return;		/* cmhaltserv */
	if (!assistd_helper_spares(status))
		assistd_cgroup_kill(path);
	assistd_state_save(package);
	assistd_service_exit_send(package, process->service, status);
}

static int term_over(sd_event_source *source, u64 usec, void *data)
{
	struct assistd_package *package = data;
	u16 service = package->step[package->at].index;
	char path[ASSISTD_PATH_MAX];

	package->term_timer = sd_event_source_disable_unref(package->term_timer);
	assistd_record(package, "service-kill", "service=%s",
		       package->service_def[service].name);
	assistd_service_path(package, service, path, sizeof(path));
	assistd_cgroup_kill(path);
	return 0;
}

static enum pkg_outcome service_stop(struct assistd_package *package, u16 service)
{
	const struct assistd_service *def = &package->service_def[service];
	char path[ASSISTD_PATH_MAX];
	enum pkg_outcome outcome;
	int err;

	assistd_renew_cancel(&package->service[service]);
	assistd_again_end(&package->service[service]);
	assistd_stray_recall(&package->service[service]);
	assistd_service_path(package, service, path, sizeof(path));
	assistd_record(package, "service-stop", "service=%s", def->name);
	assistd_blocked_reset_later(package, service);
	if (!def->cmd && !package->overdue && !assistd_migrate_release(package, service))
		return assistd_helper_stop(package, service);
	if (!def->cmd || package->overdue)
		assistd_cgroup_kill(path);
	else
		assist_cgroup_signal(path, SIGTERM);
	if (package->hopeless)
		return assistd_cgroup_empty(path) ? PKG_OK : PKG_TIMEOUT;
	outcome = assistd_wait_empty(package, path);
	if (outcome == PKG_OK)
		assistd_record(package, "service-stopped", "service=%s", def->name);
	if (outcome != PKG_UNABLE || package->overdue)
		return outcome;
	err = sd_event_add_time_relative(package->assistd->event, &package->term_timer,
					 CLOCK_BOOTTIME, def->halt_timeout_ns / 1000, 1000,
					 term_over, package);
	if (err < 0)
		assistd_cgroup_kill(path);
	return outcome;
}

/* Scripted services are reported after READY, with their own limit of restarts. */
u32 assistd_services_alive(const struct assistd_package *package)
{
	u32 alive = assistd_monitor_held(package);

	for (u16 i = 0; i < package->service_count; i++)
		alive |= (u32)(package->service[i].pid || package->service_def[i].scripted ||
			       assistd_amend_has(package, i) ||
			       assistd_renew_stops(&package->service[i])) << i;
	return alive;
}

/* Ended, though nobody has waited for it yet. */
static bool process_over(int pidfd)
{
	struct pollfd ended = { .fd = pidfd, .events = POLLIN };

	return poll(&ended, 1, 0) == 1;
}

/* The pid alone may name another process by now; its cgroup or its age tells. */
static bool process_find(struct assistd_process *process, const char *path, pid_t pid, u64 born)
{
	int pidfd = pidfd_open(pid, 0);

	if (pidfd < 0)
		return false;
	if (process_over(pidfd) || (!assist_cgroup_holds(path, pid) &&
				    (!born || assistd_stray_born(pid) != born))) {
		close(pidfd);
		return false;
	}
	process->pid = pid;
	process->pidfd = pidfd;
	process->child = false;
	if (!assistd_process_follow(process))
		return true;
	assistd_process_forget(process);
	return false;
}

void assistd_service_adopt(struct assistd_package *package, u16 service, pid_t pid, u64 born)
{
	const char *name = package->service_def[service].name;
	char path[ASSISTD_PATH_MAX];

	assistd_service_path(package, service, path, sizeof(path));
	if (pid && process_find(&package->service[service], path, pid, born)) {
		assistd_record(package, "service-found", "service=%s pid=%d", name, pid);
		return;
	}
	if (pid)
		assistd_record(package, "service-exit", "service=%s exit=-1 signal=0", name);
	/* Without a process its end was seen before, and all that had to be killed was. */
	if (assistd_helper_spares(assistd_helper_status(package, service, -1)) ||
	    (!pid && assistd_helper_stops_first(package, service)) || assistd_cgroup_empty(path))
		return;
	assistd_record(package, "left-over-killed", "cgroup=%s", path);
	assistd_cgroup_kill(path);
}

/* ---- a step of a package ---- */

/* The name becomes a directory's: nothing that leads elsewhere. */
static bool name_is_good(const char *name)
{
	if (!name[0] || name[0] == '.' || strlen(name) > CONF_NAME_MAX)
		return false;
	for (; *name; name++)
		if (*name == '/' || (unsigned char)*name <= ' ')
			return false;
	return true;
}

static bool has(const struct assistd_package *package, const struct assistd_step *step,
		const char *detail)
{
	return assist_step_detail(&package->def, step->word, detail);
}

/* A command that ignores SIGTERM must be killed before halt_script_timeout lets the halt fail. */
static u64 stop_time_usual_ns(const struct assistd_package *package)
{
	const struct assist_package *def = &package->def;
	u64 usual_ns = CONF_SERVICE_STOP_S * BASE_NS_PER_S, shares = 1;

	for (u16 at = 0; at < def->word_count; at++)
		shares += assist_step_value(def, at, "service") != NULL;
	return def->halt_timeout_ns && def->halt_timeout_ns / shares < usual_ns ?
	       def->halt_timeout_ns / shares : usual_ns;
}

static const char *service_take(struct assistd_package *package, const struct assistd_step *step)
{
	const char *halt = assist_step_detail(&package->def, step->word, "service_halt");
	struct assistd_service service = {
		.name = step->value,
		.cmd = assist_step_detail(&package->def, step->word, "cmd"),
		.word = step->word,
		.scripted = has(package, step, "scripted"),
	};
	bool managed = has(package, step, "service_unit") || has(package, step, "ocf_agent");

	service.helped = managed || has(package, step, "service_probe") ||
			 has(package, step, "service_memory_limit") ||
			 has(package, step, "service_cpu_limit");
	if (step->index == CONF_SERVICES_MAX || !name_is_good(service.name) ||
	    !!service.cmd + service.scripted + managed != 1 ||
	    (halt && base_str_u64(halt, 0, UINT64_MAX, &service.halt_timeout_ns)))
		return "invalid service, or too many services";
	service.halt_timeout_ns = service.halt_timeout_ns ?: stop_time_usual_ns(package);
	package->service_def[package->service_count++] = service;
	return NULL;
}

/*
 * A shell that waits has the log open and the command in its arguments.  So no step before it
 * may mount the log's directory, or be a script that searches the processes for that command.
 */
static bool shell_may_wait(const struct assistd_package *package, const struct assistd_step *step)
{
	for (const struct assistd_step *other = package->step; other < step; other++)
		if (*assistd_step_type(&package->def, other) &&
		    other->module != &assistd_module_address)
			return false;
	return true;
}

static void service_prepare(struct assistd_package *package, const struct assistd_step *step)
{
	const struct assistd_service *def = &package->service_def[step->index];
	char *argv[] = { (char *)"/bin/sh", (char *)"-c", (char *)def->cmd, NULL };
	bool reads = shell_may_wait(package, step);
	char path[ASSISTD_PATH_MAX];

	assistd_service_path(package, step->index, path, sizeof(path));
	if (reads && has(package, step, "service_unit"))
		assistd_helper_park(package, step->index, path);
	if (!def->cmd || def->helped)
		return;
	if (reads && asprintf(&argv[2], "read _ <&%d || exit; exec %d<&-; %s", ASSIST_HELPER_FD,
			      ASSIST_HELPER_FD, def->cmd) < 0)
		return;
	assistd_parked_add(package, path, argv, assistd_environment_make(package, step->index),
			   reads, assistd_is_confined(package, step->word));
	if (reads)
		free(argv[2]);
}

static enum pkg_outcome service_up(struct assistd_package *package,
				   const struct assistd_step *step)
{
	const struct assistd_service *def = &package->service_def[step->index];
	int err;

	if (def->scripted)
		return PKG_OK;
	/* The monitor of a generic resource has no other node, and goes by its restarts. */
	if (def->cmd && !assist_monitor_is(package->def.name) &&
	    assistd_lacks_command(package, def->cmd))
		return PKG_RESTART;
	if (def->helped && assistd_lacks_helper(package))
		return PKG_RESTART;
	/* A takeover does not wake cmcld for a step that ends at once. */
	if (!package->prepared || def->helped)
		assistd_step_send(package, "service %s", step->value);
	if (!def->cmd || has(package, step, "service_probe"))
		package->awaited = &package->service[step->index];
	err = assistd_service_start(package, step->index);
	if (!err)
		return package->awaited ? PKG_UNABLE : PKG_OK;
	assistd_wait_end(package);
	return assistd_failure(package);
}

static enum pkg_outcome service_down(struct assistd_package *package,
				     const struct assistd_step *step)
{
	if (package->service_def[step->index].scripted)
		return PKG_OK;		/* the halt script stops it */
	assistd_step_send(package, "stop service %s", step->value);
	return service_stop(package, step->index);
}

static void service_ended(struct assistd_package *package, const struct assistd_step *step)
{
	char path[ASSISTD_PATH_MAX];

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, step->index, ASSIST_KILLED_SUFFIX, path);
	if (!unlink(path))
		assistd_record(package, "service-kill", "service=%s", step->value);
	assistd_record(package, "service-stopped", "service=%s", step->value);
}

const struct assistd_module assistd_module_service = {
	.type = "service", .take = service_take, .up = service_up, .down = service_down,
	.prepare = service_prepare, .ended = service_ended,
};
