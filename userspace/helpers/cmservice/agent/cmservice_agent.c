// SPDX-License-Identifier: GPL-2.0-or-later
/* A service that an OCF resource agent runs (OCF Resource Agent API 1.1). */
#include "cmservice_hooks.h"
#include "cmservice_promote.h"
#include "cmservice_reboot.h"
#include "ocf.h"
#include "cmservice_replica.h"
#include "cmservice_tools.h"

#include <assist/assist_migration.h>
#include <assist/assist_tag.h>
#include <base/base_pause.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define REASON_PREFIX	"ocf-exit-reason:"
/* Beside the note, empty: the work of the agent is a daemon in the cgroup of the service. */
#define DAEMON_SUFFIX	".daemon"
/* Some agents return from a stop a moment before it has its effect. */
#define EFFECT_NS	(5 * BASE_NS_PER_S)
#define EFFECT_POLL_NS	(200 * BASE_NS_PER_MS)

static int set_number(const char *name, u64 number)
{
	char text[24];

	base_str_print(text, sizeof(text), "%" PRIu64, number);
	return setenv(name, text, 1);
}

static bool name_split(const struct service *service, char provider[128], char type[128])
{
	return sscanf(service->agent, "ocf:%127[^:/]:%127[^/]", provider, type) == 2;
}

int service_agent_path(const struct service *service, char path[BASE_PATH_MAX])
{
	char provider[128], type[128];

	if (!name_split(service, provider, type))
		return -EINVAL;
	base_str_print(path, BASE_PATH_MAX, "%s/resource.d/%s/%s", getenv("OCF_ROOT") ?: OCF_ROOT,
		       provider, type);
	return access(path, X_OK) ? -errno : 0;
}

static int environment_set(const struct service *service, const char *action, u64 timeout_ns,
			   u64 interval_ns)
{
	bool has_level = interval_ns || !strcmp(action, "validate-all");
	char provider[128], type[128];

	if (!name_split(service, provider, type))
		return -EINVAL;
	if (setenv("OCF_ROOT", OCF_ROOT, 0) || setenv("OCF_RA_VERSION_MAJOR", "1", 1) ||
	    setenv("OCF_RA_VERSION_MINOR", "1", 1) || setenv("OCF_RESOURCE_TYPE", type, 1) ||
	    setenv("OCF_RESOURCE_PROVIDER", provider, 1) || setenv("HA_debug", "0", 1) ||
	    setenv("OCF_RESOURCE_INSTANCE", service->name, 1) ||
	    setenv("OCF_EXIT_REASON_PREFIX", REASON_PREFIX, 1) ||
	    set_number("OCF_CHECK_LEVEL", has_level ? service->check_level : 0) ||
	    set_number("OCF_RESKEY_CRM_meta_timeout", timeout_ns / BASE_NS_PER_MS) ||
	    set_number("OCF_RESKEY_CRM_meta_interval", interval_ns / BASE_NS_PER_MS))
		return -errno;
	return service_tools_export(service, action, interval_ns) ?:
	       service->promotable ? replica_environment(service) : 0;
}

static off_t log_size(void)
{
	struct stat st;

	return !fstat(2, &st) && S_ISREG(st.st_mode) ? st.st_size : 0;
}

/* The last exit reason in the log after @from; "" if there is none. */
static const char *reason_read(off_t from)
{
	static char tail[4096];
	off_t end = log_size(), room = sizeof(tail) - 1;
	int fd = end > from ? open("/proc/self/fd/2", O_RDONLY | O_CLOEXEC) : -1;
	const char *reason = "";
	char *rest = tail;
	ssize_t length;

	if (fd < 0)
		return "";
	length = pread(fd, tail, (size_t)room, end - from > room ? end - room : from);
	close(fd);
	tail[length > 0 ? length : 0] = 0;
	for (const char *line; (line = strsep(&rest, "\n")); )
		if (!strncmp(line, REASON_PREFIX, strlen(REASON_PREFIX)))
			reason = line + strlen(REASON_PREFIX);
	return reason;
}

int service_agent_run(struct service *service, const char *action, u64 timeout_ns,
		      u64 interval_ns, service_runner *run)
{
	static const char *const meaning[] = {
		"success", "error", "invalid parameter", "not implemented", "no permission",
		"not installed", "not configured", "not running", "running as primary",
		"failed as primary",
	};
	const struct service_hooks *hooks = service_hooks_of(service);
	char path[BASE_PATH_MAX] = "";
	const char *const argv[] = { path, action, NULL };
	int code = service_agent_path(service, path) ?:
		   environment_set(service, action, timeout_ns, interval_ns);
	off_t from = log_size();
	const char *reason = service->reason;

	if (!code) {
		code = run(service, argv, timeout_ns);
		if (hooks->result && code >= 0 && !interval_ns)
			code = hooks->result(service, action, code);
	}
	replica_report_text(service->reason, sizeof(service->reason),
			    code > 0 ? reason_read(from) : "");
	if (code == -ETIMEDOUT)
		base_str_print(service->why, sizeof(service->why), "%s %s did not finish within %g "
			       "s",
			       service->agent, action, (double)timeout_ns / BASE_NS_PER_S);
	else if (code < 0)
		base_str_print(service->why, sizeof(service->why), "%s: %s", path, strerror(-code));
	else
		base_str_print(service->why, sizeof(service->why), "%s %s: exit %d (%s)%s%s",
			       service->agent, action, code,
			       meaning[code <= OCF_FAILED_PROMOTED ? code : OCF_ERR_GENERIC],
			       *reason ? ": " : "", reason);
	return code == -ENOENT || code == -EACCES ? OCF_ERR_INSTALLED : code;
}

static int default_exec(const struct service *service, const char *const *argv, u64 timeout_ns)
{
	return service_child_exec(argv, timeout_ns);
}

int service_agent_call(struct service *service, const char *action, u64 timeout_ns,
		       u64 interval_ns)
{
	return service_agent_run(service, action, timeout_ns, interval_ns,
				 service_hooks_of(service)->exec ?: default_exec);
}

/* With these codes an agent refuses to work at all, often for "stop" as well. */
static bool is_refusal(int code)
{
	return code >= OCF_ERR_ARGS && code <= OCF_ERR_CONFIGURED;
}

static int look(struct service *service)
{
	return service_agent_call(service, "monitor", service->start_ns, 0);
}

static bool is_primary(int code)
{
	return code == OCF_RUNNING_PROMOTED || code == OCF_DEGRADED_PROMOTED;
}

/* An error proves nothing: the node may lack the package's storage, or the application. */
static bool monitor_finds(struct service *service, bool only_primary)
{
	int code;

	if (service->trust_stop && !only_primary)
		return false;
	code = service_agent_call(service, "monitor", service->monitor_timeout_ns, 0);
	return is_primary(code) || (!only_primary && (code == OCF_SUCCESS || code == OCF_DEGRADED));
}

int service_agent_down(struct service *service, bool demote)
{
	const char *action = demote ? "demote" : "stop";
	int code = service_agent_call(service, action, service->halt_ns, 0);
	u64 patience_ns = service->halt_ns < EFFECT_NS ? service->halt_ns : EFFECT_NS;
	u64 end_ns = base_clock_ns() + patience_ns;

	while (!code && monitor_finds(service, demote)) {
		if (base_clock_ns() < end_ns) {
			service_wait(-1, base_clock_ns() + EFFECT_POLL_NS);
			continue;
		}
		base_str_print(service->why, sizeof(service->why), "%s %s succeeded, but its "
			       "monitor still reports it as %s", service->agent, action,
			       demote ? "primary" : "running");
		if (!demote)
			service_log(service, "if the stop of %s leaves its work on purpose, add "
				    "\"ocf_trust_stop yes\" to the service", service->agent);
		code = OCF_ERR_GENERIC;
	}
	return code;
}

static bool stop_once(struct service *service)
{
	int code = service->promotable ? replica_stop(service) : service_agent_down(service, false);

	if (code == -ETIMEDOUT)
		service_kill_save(service);
	return !code || service_fail(service, ASSIST_CAUSE_STOP, "%s", service->why);
}

static bool start_failed(struct service *service, int code)
{
	return service_fail(service, code == OCF_ERR_CONFIGURED ? ASSIST_CAUSE_PARAMETERS :
			    ASSIST_CAUSE_START, "%s", service->why);
}

/* A refused start that left nothing running must not block the package by a refused stop. */
static void refusal_undo(const struct service *service)
{
	struct service copy = *service;

	if (!stop_once(&copy) && look(&copy) != OCF_NOT_RUNNING)
		return;
	service_reboot_forget(service);
	unlink(service->note);
}

static void daemon_mark_path(const struct service *service, char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%s" DAEMON_SUFFIX, service->note);
}

/* Note whether the start has left processes. The role of a replica is more than its processes. */
static void daemon_mark(const struct service *service)
{
	char path[BASE_PATH_MAX];

	daemon_mark_path(service, path);
	if (!service->promotable && !service->trust_stop && service_cgroup_has_others(service))
		base_file_write(path, "", 0, 0600);
	else
		unlink(path);
}

/* Was the agent's work a daemon, of which neither its monitor nor this process finds anything? */
static bool daemon_is_gone(struct service *service)
{
	char path[BASE_PATH_MAX], process[64];

	daemon_mark_path(service, path);
	return !access(path, F_OK) && look(service) == OCF_NOT_RUNNING &&
	       !assist_tag_process(service_package(), service->name, process, sizeof(process));
}

/* A stop may fail for want of anything to stop: a daemon, or a container with its engine. */
static bool failure_is_harmless(const struct service *service)
{
	const struct service_hooks *hooks = service_hooks_of(service);
	struct service copy = *service;

	if (hooks->remains ? hooks->remains(&copy) || service_engine_restarts(service) :
	    !daemon_is_gone(&copy))
		return false;
	service_log(service, "this is ignored, because nothing of it is left");
	return true;
}

static bool stop_and_kill(struct service *service, const char *cgroup)
{
	u64 end_ns = base_clock_ns() + service->halt_ns;
	bool stopped = stop_once(service);

	if (stopped)
		service_cgroup_term(cgroup, end_ns);
	return service_cgroup_kill(service, cgroup) &&
	       (stopped || stop_once(service) || failure_is_harmless(service));
}

/* A note means that the last run failed and has not been stopped. Its processes may live. */
static bool former_stop(struct service *service)
{
	char cgroup[BASE_PATH_MAX];
	bool other = service_note_cgroup(service, cgroup) && strcmp(cgroup, service->cgroup ?: "");

	return stop_and_kill(service, other ? cgroup : NULL);
}

/* Not even a reboot has ended a survivor, so this node is the only place for the service. */
static bool found_stop(struct service *service)
{
	if (stop_once(service)) {
		service_reboot_forget(service);
		return true;
	}
	if (service->has_storage || !service_reboot_survived(service))
		return false;
	service_log(service, "the run before the reboot cannot be stopped, and is continued");
	return true;
}

static bool agent_start(struct service *service)
{
	/* After a migration cmsrvassistd has saved the note, and start checks what it finds. */
	bool arrives = getenv(ASSIST_MIGRATION_ATTEMPT);
	bool again = !arrives && !access(service->note, F_OK);
	int code = again || arrives ? OCF_NOT_RUNNING : look(service);

	/* 126 and 127: it, its interpreter or a program that it calls cannot be executed here. */
	if (is_refusal(code) || code == 126 || code == 127)
		return start_failed(service, code);
	if ((code == OCF_SUCCESS || code == OCF_RUNNING_PROMOTED) && !service->trust_stop &&
	    !service_reboot_survived(service))
		service_log(service, "it was started outside the cluster, and is stopped first");
	if (!again && code == OCF_NOT_RUNNING)
		service_reboot_forget(service);
	if (again && service->promotable)
		replica_give_way(service);
	if ((again && !former_stop(service)) || !service_note_save(service) ||
	    !service_cgroup_limit(service) || (code != OCF_NOT_RUNNING && !found_stop(service)))
		return false;
	service_reboot_remember(service);
	code = service->promotable ? replica_start(service, again) :
	       service_agent_call(service, "start", service->start_ns, 0);
	if (is_refusal(code))
		refusal_undo(service);
	else if (!code)
		daemon_mark(service);
	service->monitor_due_ns = base_clock_ns() + service->monitor_interval_ns;
	return !code || start_failed(service, code);
}

static bool is_well(const struct service *service, int code, bool promoted)
{
	bool as_replica = code == OCF_SUCCESS || code == OCF_DEGRADED;
	bool as_primary = is_primary(code);

	if (!service->promotable)
		return as_replica || as_primary;
	return promoted ? as_primary : as_replica;
}

/* A replica's monitor gives way to a promote, but never twice in a row.  Return: has it? */
static bool monitor_yields(struct service *service, bool promoted, int *code)
{
	bool preparable = service->promotable && replica_promote_is_preparable(service);
	static bool yielded;

	if (preparable)
		replica_attributes_export();
	if (preparable && !promoted && !yielded) {
		service_child_yield(true);
		replica_lock_offer();
	}
	*code = service_agent_call(service, "monitor", service->monitor_timeout_ns,
				   service->monitor_interval_ns);
	unsetenv(REPLICA_ATTRIBUTES);
	yielded = service_child_yield(false) && *code == 128 + SIGPWR;
	return yielded;
}

/*
 * No answer is not the same as "down": a loaded node gets further tries. A primary does not wait
 * for its storage, because a replica with storage of its own can take over.
 */
bool service_agent_monitor(struct service *service, bool promoted)
{
	bool recovers = base_pause_recovers();
	int code;

	if (monitor_yields(service, promoted, &code))
		return true;
	if (service_tools_failure_take() && !service_is_paused(service))
		return service_fail(service, ASSIST_CAUSE_MONITOR, "%s has reported a failure with "
				    "crm_resource --fail", service->agent);
	service_unwell_set(service, SERVICE_CHECK_MONITOR, !is_well(service, code, promoted));
	service->monitor_misses = code < 0 ? service->monitor_misses + 1 : 0;
	if (code < 0 && service->monitor_misses <= service->allowed)
		service_log(service, "tolerated: %s", service->why);
	else if (!is_well(service, code, promoted) && (recovers || base_pause_recovers()))
		service_log(service, "tolerated after an isolation: %s", service->why);
	else if (!is_well(service, code, promoted) && !promoted && service_storage_is_away(service))
		service_log(service, "tolerated while its storage is away: %s", service->why);
	else if (!is_well(service, code, promoted) && service_recheck_follows(service))
		service_log(service, "tolerated in another service's restart: %s", service->why);
	else if (!is_well(service, code, promoted) &&
		 ((code == OCF_NOT_RUNNING && !service->promotable) || !service_is_paused(service)))
		return service_fail(service, ASSIST_CAUSE_MONITOR, "%s%s", service->why,
				    promoted && !code ?
				    ", which means that it is not primary" : "");
	else if (is_well(service, code, promoted))
		service_report_take(service, code == OCF_DEGRADED || code == OCF_DEGRADED_PROMOTED);
	return true;
}

/*
 * cmsrvassistd asks for an agent's monitor ahead of its time: ASSIST_RECHECK_SUFFIX.
 * Return: true as soon as the monitor is asked for; false at @until_ns.
 * The signal is ignored outside of this function; the mark keeps the request.
 */
static bool recheck_wait(const struct service *service, u64 until_ns)
{
	char mark[BASE_PATH_MAX];
	sigset_t wake;
	bool asked;
	u64 now_ns;

	base_str_print(mark, sizeof(mark), "%s" ASSIST_RECHECK_SUFFIX, service->note);
	sigemptyset(&wake);
	sigaddset(&wake, ASSIST_RECHECK_SIGNAL);
	sigprocmask(SIG_BLOCK, &wake, NULL);
	while (!(asked = !access(mark, F_OK)) && (now_ns = base_clock_ns()) < until_ns) {
		struct timespec rest = { .tv_sec = (time_t)((until_ns - now_ns) / BASE_NS_PER_S),
					 .tv_nsec = (long)((until_ns - now_ns) % BASE_NS_PER_S) };

		sigtimedwait(&wake, NULL, &rest);
	}
	sigprocmask(SIG_UNBLOCK, &wake, NULL);
	return asked;
}

static bool agent_watch(struct service *service, u64 until_ns)
{
	if (service->promotable)
		return replica_watch(service, until_ns);
	for (;;) {
		bool due = service->monitor_due_ns <= until_ns;
		bool asked = recheck_wait(service, due ? service->monitor_due_ns : until_ns);

		if (!due && !asked)
			return true;
		if (!service_agent_monitor(service, false))
			return false;
		service->monitor_due_ns = base_clock_ns() + service->monitor_interval_ns;
		if (asked)
			service_mark_set(service, ASSIST_RECHECK_SUFFIX, false);
	}
}

static bool agent_stop(struct service *service)
{
	if (!stop_and_kill(service, service->cgroup))
		return false;
	service_reboot_forget(service);
	return true;
}

static bool agent_is_active(struct service *service)
{
	return monitor_finds(service, false);
}

static bool agent_remains(struct service *service)
{
	const struct service_hooks *hooks = service_hooks_of(service);

	if (!monitor_finds(service, false))
		return hooks->remains && hooks->remains(service);
	service_log(service, "the monitor of %s still reports it as running; if that is wrong, "
		    "remove %s", service->agent, service->note);
	return true;
}

const struct service_type service_agent = {
	.start = agent_start, .watch = agent_watch, .stop = agent_stop,
	.validate = service_agent_validate, .is_active = agent_is_active,
	.remains = agent_remains, .timeouts = service_agent_timeouts,
};
