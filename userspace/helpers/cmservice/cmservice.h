/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmservice starts, watches and stops one service; assist/assist_service.h has its interface.
 * Each service has a process of its own, so this code may block, and services stay watched
 * while cmsrvassistd restarts.
 */
#ifndef CMSERVICE_H
#define CMSERVICE_H

#include <assist/assist_service.h>
#include <base/base.h>
#include <conf/conf_service.h>
#include <ipc/replica_report.h>

#include <sys/types.h>

#define SERVICE_NEVER		UINT64_MAX
/* How long killed processes get to end. */
#define SERVICE_KILL_NS		(10 * BASE_NS_PER_S)

/**
 * struct service - a definition, and the state of its run; texts are NULL where not given
 * @text, @length: the environment that it was read from, with a NUL after each entry
 * @script: of a module; @control: the socket of cmsrvassistd
 * @units: all that the package names; @head, @starts_named: see cmservice_family.h
 * @allowed: failed probes, or monitors without an answer, that are tolerated in a row
 * @start_given, @halt_given, @monitor_given: the package file sets this timeout
 * @crash_ns: service_crash_timeout
 * @trust_stop: the agent's monitor cannot show that the service is stopped
 * @package_run_ns, @package_halt_ns: the timeouts of the whole package; 0: none
 * @unit_began: the unit was seen in another state than down during its last job
 * @restarted_ns: when a restart that was asked of systemd ended; 0: a probe has passed since
 * @pidfd: of a command's process
 * @why: the last failure
 * @reason: the exit reason of the agent's last action
 * @stop_failed: the unit is not stopped until an ExecStop succeeds; the note has it, too
 * @cleaned: the administrator has cleaned up after that
 * @notify_ns: the timeout of notify; 0: the agent has no such action
 */
struct service {
	const struct service_type *type;
	const char *note;
	char *text;
	size_t length;
	const char *name, *cmd, *unit, *agent, *script, *probe, *cgroup, *control, *units, *head;
	u64 start_ns, halt_ns, crash_ns, package_run_ns, package_halt_ns;
	u64 monitor_interval_ns, monitor_timeout_ns, check_level;
	u64 probe_interval_ns, probe_timeout_ns, allowed;
	u64 memory_bytes, cpu_percent;
	bool start_given, halt_given, monitor_given, trust_stop;
	u64 notify_ns;
	bool has_storage, may_mount, stop_failed, cleaned, promotable, unit_began, starts_named;
	bool tells_accounts, unready, confined;
	int ready_fd;
	int pidfd;
	u64 monitor_due_ns, monitor_misses, restarted_ns;
	enum assist_cause cause;
	char why[ASSIST_WHY_MAX];
	char reason[REPORT_PROBLEM_SIZE];
};

/**
 * struct service_type - command, unit or agent; false means failure, after service_fail()
 * @watch: return true at @until_ns if the service is still well
 * @abort: end a service that hangs, as far as the end of its cgroup does not; may be NULL
 * @stop: true only if nothing of it is left
 * @validate: print findings with service_finding()
 * @is_active: does it run on this node, which does not run its package? false: no, or unknown
 * @remains: the same after a failed stop; it logs what it finds
 * @timeouts: raise the default timeouts to those that the unit or agent asks for; may be NULL
 */
struct service_type {
	bool (*start)(struct service *service);
	bool (*watch)(struct service *service, u64 until_ns);
	void (*abort)(struct service *service);
	bool (*stop)(struct service *service);
	void (*validate)(struct service *service);
	bool (*is_active)(struct service *service);
	bool (*remains)(struct service *service);
	void (*timeouts)(struct service *service);
};

extern const struct service_type service_command, service_unit, service_family, service_agent;

/* cmservice_note.c */
/* Read a definition from a file; all else in it becomes the environment. 0 or -errno. */
int service_load(struct service *service, const char *path);
bool service_note_save(struct service *service);
/* Read @stop_failed from the note of an earlier start of the service. False: there is none. */
bool service_note_recall(struct service *service);
/* The cgroup that this note names. False: none. */
bool service_note_cgroup(const struct service *service, char cgroup[BASE_PATH_MAX]);
/* Set @cause and @why, and log them. Return: false. */
bool service_fail(struct service *service, enum assist_cause cause, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void service_why_save(const struct service *service);
/* Tell cmsrvassistd that the service did not stop in time, and was killed. */
void service_kill_save(const struct service *service);
const char *service_package(void);
void service_log(const struct service *service, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
void service_finding(bool error, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* A finding that is a hazard (conf_hazard.h).  @only_failover: not in a multi-node package */
void service_hazard(bool only_failover, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* cmservice_child.c */
/* Make SIGTERM end this process together with the child that it waits for. */
void service_child_init(void);
/* Run in a process group that is killed at the timeout (0: none).
 * Return: exit code, 128 + signal, -ETIMEDOUT or -errno. */
int service_child_call(int (*function)(const void *arg), const void *arg, u64 timeout_ns);
int service_child_exec(const char *const *argv, u64 timeout_ns);
/* Its first half.  @channel: NULL, or a socket pair whose second end becomes descriptor 3. */
pid_t service_child_spawn(const char *const *argv, const int *channel);
/* The second half.  @pid may be -errno.  @progress: NULL, or see assist_progress.h. */
int service_child_finish(pid_t pid, u64 timeout_ns, const char *progress);
/* While @on, SIGWINCH sends SIGPWR to the child's group.  Return: has it since the last call? */
bool service_child_yield(bool on);
/* From now on programs start in @cgroup, and are killed if this process is.  NULL: no longer. */
int service_child_enter(const char *cgroup);
/* Has service_child_enter() named a cgroup? */
bool service_child_has_cgroup(void);
/* Return: has @fd become readable before @until_ns? With -1 it only sleeps. */
bool service_wait(int fd, u64 until_ns);
/* The same for either of two. */
bool service_wait_either(int fd, int other, u64 until_ns);
/* The same for writing, as after connect(). */
bool service_wait_writable(int fd, u64 until_ns);

/* cmservice_probe.c. Return: true if it passes, else @why is set. */
bool service_probe(const struct service *service, char *why, size_t size);
/* @connect_us: a limit for the connection alone, below a second; 0: none */
bool service_probe_within(const struct service *service, int connect_us, char *why, size_t size);

/* cmservice_pause.c: is the package in maintenance mode, or detached? Asks cmcld. */
bool service_is_paused(const struct service *service);
/* The same without a line in the log. */
bool service_is_unwatched(const struct service *service);

/* cmservice_control.c */
/* Say whether the service was restarted, and is not up yet. */
void service_coming_set(const struct service *service, bool coming);
void service_unready_set(struct service *service, bool unready);
/* Has cmsrvassistd close the barriers of a halt, and waits for that. */
void service_stopping_tell(const struct service *service);
/* An earlier service restarts behind a barrier, and this agent is monitored afterwards. */
bool service_recheck_follows(const struct service *service);
/* The same for any mark beside the note. */
void service_mark_set(const struct service *service, const char *suffix, bool set);
enum service_check { SERVICE_CHECK_PROBE = 1, SERVICE_CHECK_MONITOR = 2 };
/* Note for the status whether the last of these @checks has failed. */
void service_unwell_set(const struct service *service, unsigned int checks, bool failed);
/* Is the package's storage away, or has it only just returned? Waits for a check of it. */
bool service_storage_is_away(const struct service *service);

/* The socket of cmcld, beside the directory of the note. */
void service_cmcld_path(const struct service *service, char path[BASE_PATH_MAX]);

/* cmservice_cgroup.c */
bool service_cgroup_limit(struct service *service);
/* Kill a cgroup, or the service's own from outside, and wait until it is empty. */
bool service_cgroup_kill(struct service *service, const char *cgroup);
bool service_cgroup_end(struct service *service);
/* Send SIGTERM to the processes that a stop has left, and wait for them until @until_ns. */
void service_cgroup_term(const char *cgroup, u64 until_ns);
/* Does the service's own cgroup have a process beside this one? */
bool service_cgroup_has_others(const struct service *service);

/* cmservice_run.c: return when the service has failed. */
void service_run(struct service *service);

/* cmservice_agent.c */
enum ocf_code {
	OCF_SUCCESS,
	OCF_ERR_GENERIC,
	OCF_ERR_ARGS,
	OCF_ERR_UNIMPLEMENTED,
	OCF_ERR_PERM,
	OCF_ERR_INSTALLED,
	OCF_ERR_CONFIGURED,
	OCF_NOT_RUNNING,
	OCF_RUNNING_PROMOTED,
	OCF_FAILED_PROMOTED,
	OCF_DEGRADED = 190,
	OCF_DEGRADED_PROMOTED,
};

/* Return: as service_child_call(); @service->why describes the result. */
int service_agent_call(struct service *service, const char *action, u64 timeout_ns,
		       u64 interval_ns);
/* The same with another function in the place of service_child_exec(). */
typedef int service_runner(const struct service *service, const char *const *argv, u64 timeout_ns);
int service_agent_run(struct service *service, const char *action, u64 timeout_ns,
		      u64 interval_ns, service_runner *run);
/* Return: 0 if the agent's file can be executed, or -errno. */
int service_agent_path(const struct service *service, char path[BASE_PATH_MAX]);

/* Call the agent's stop or demote, and check its effect. Return: as service_agent_call(). */
int service_agent_down(struct service *service, bool demote);

/* The periodic monitor.  Return: false if the service has failed. */
bool service_agent_monitor(struct service *service, bool promoted);

/* cmservice_report.c: read the report of a periodic monitor, and log a change of its problem. */
void service_report_take(const struct service *service, bool degraded);

/* cmservice_engine.c */
enum service_sight { SERVICE_GONE, SERVICE_UNKNOWN, SERVICE_ACTIVE };
/* Does this container run? @service->why explains any result but SERVICE_GONE. */
enum service_sight service_engine_look(struct service *service, const char *engine,
				       const char *name);
/* The same for the containers of the service's Compose project, if it has one. */
enum service_sight service_engine_project_look(struct service *service);
/* Stop those containers. Return: none is left. */
bool service_engine_project_stop(const struct service *service);
/* May the agent's container, or one of its Compose project, still run? */
bool service_engine_remains(struct service *service);
bool service_engine_project_remains(struct service *service);
/* Is its container known to have a restart policy? */
bool service_engine_restarts(const struct service *service);
/* The restart policy that the engine has for this container; NULL: none. */
const char *service_engine_policy(const char *engine, const char *name);
/* Return: the result @code of an agent's @action, corrected by what the container's engine says. */
int service_engine_result(const struct service *service, const char *action, int code);
int service_engine_project_result(const struct service *service, const char *action, int code);
/* Print a finding if the container of an agent or a unit has a restart policy. */
void service_engine_validate(const struct service *service);

/* cmservice_meta.c */
/* Call an action, and keep its output from the log. The caller frees @output; it may be NULL. */
int service_agent_ask(struct service *service, const char *action, char **output);
/* The same for meta-data. */
int service_agent_describe(struct service *service, char **xml);
/* Raise the default timeouts to those that the agent advises. Needs @note. */
void service_agent_timeouts(struct service *service);
/* Do its meta-data have @action? Needs @note. */
bool service_agent_has(struct service *service, const char *action);

/* cmservice_validate.c */
void service_agent_validate(struct service *service);
/* Print the parameters that identify an instance of @agent. Return: an exit code. */
int service_agent_unique_print(const char *agent);

#endif
