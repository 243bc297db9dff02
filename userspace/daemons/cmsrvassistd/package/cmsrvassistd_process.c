// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Processes: born inside of their cgroup (clone3), with nothing of ours but
 * standard input from /dev/null and output to the package's log, followed by
 * pidfd.
 */
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_again.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_lack.h"
#include "cmsrvassistd_parked.h"
#include "cmsrvassistd_prepare.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_stray.h"

#include <assist/assist_confine.h>
#include <base/base.h>
#include <base/base_log.h>
#include <base/child_start.h>

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <base/base_pidfd.h>

/* Undo what a daemon has that a stranger's program should not get. */
static void child_clean(void)
{
	struct sched_param normal = { 0 };

	umask(022);
	base_files_restore(0);
	sched_setscheduler(0, SCHED_OTHER, &normal);
	if (chdir("/"))
		_exit(127);
}

static void oom_normal(void)
{
	int fd = open("/proc/self/oom_score_adj", O_WRONLY);

	if (fd < 0)
		return;
	if (write(fd, "0", 1) != 1)
		_exit(127);
	close(fd);
}

/* What a process is to do: run a program, or call a function of this one. */
struct task {
	char *const *argv;
	char *const *envp;
	int (*function)(void *arg, int fd);
	void *arg;
	int fd;
	const char *log;
	bool parked;			/* @fd is a gate */
	const char *confined_to;	/* a cgroup; NULL: it is not confined */
};

#define TASK_FD		ASSIST_HELPER_FD
/* With this exit code a script lets another node be tried. */
#define EXIT_ELSEWHERE	2

/* In the child. */
static void child_exec(char *const *argv, char *const *envp)
{
	int err = -child_become(argv[0], (const char *const *)argv, (const char *const *)envp);

	dprintf(2, "cmsrvassistd: %s cannot be executed: %s\n", argv[0], strerror(err));
	_exit(err == ENOMEM || err == EAGAIN || err == EMFILE || err == ENFILE ? EXIT_ELSEWHERE :
	      127);
}

/* The daemon does not open it, because even the close of a file can wait for its disk. */
static void child_log_open(const char *log)
{
	int fd = assistd_log_file_open(log);

	if (fd < 0)
		return;
	if (dup2(fd, STDOUT_FILENO) < 0 || dup2(fd, STDERR_FILENO) < 0)
		_exit(127);
	close(fd);
}

/* The log is opened again, because earlier steps may have mounted its directory. */
static void child_park(const char *log)
{
	char byte;

	prctl(PR_SET_NAME, "cmparked");
	if (read(TASK_FD, &byte, 1) != 1)
		_exit(127);
	close(TASK_FD);
	child_log_open(log);
}

static int child_run(const void *arg)
{
	const struct task *task = arg;
	int err;

	child_log_open(task->log);
	err = task->confined_to ? assist_confine(task->confined_to) : 0;
	if (err) {
		dprintf(2, "cmsrvassistd: %s cannot be confined: %s\n", task->argv[0],
			strerror(-err));
		return EXIT_ELSEWHERE;
	}
	child_clean();
	oom_normal();
	if (task->parked)
		child_park(task->log);
	assistd_output_secure(task->envp);
	if (!task->function)
		child_exec(task->argv, task->envp);
	fcntl(TASK_FD, F_SETFD, FD_CLOEXEC);
	fcntl(TASK_FD, F_SETFL, 0);
	return task->function(task->arg, TASK_FD);
}

char **assistd_environment_make(const struct assistd_package *package, u16 service)
{
	bool down = package->phase == ASSISTD_HALTING || package->phase == ASSISTD_UNDOING ||
		    (package->amend && service == PKG_NOBODY);
	struct assist_run run = {
		.run = package->run,
		.halt_reason = down ? pkg_halt_reason_name(package->halt_reason) : NULL,
	};

	if (service != PKG_NOBODY) {
		run.service = package->service_def[service].name;
		run.restarts = package->restarts[service];
	}
	return assist_environment_make(&package->def, &run);
}

static int spawn(struct assistd_process *process, const char *cgroup, struct task *task)
{
	int null_fd, pidfd = -1, err;
	struct child_setup setup = {
		.flags = CHILD_SIGNALS | CHILD_SESSION | CHILD_CGROUP,
		.fd_count = TASK_FD + (task->fd >= 0),
		.fd = { CHILD_DEV_NULL, [TASK_FD] = task->fd },
		.pidfd = &pidfd,
	};
	pid_t pid;

	core_assert(!process->pid);
	if (assistd_parked_release(process, cgroup, task->fd))
		return assistd_process_follow(process);
	err = assistd_cgroup_make(cgroup);
	if (err)
		return err;
	assistd_footprint_enter(process, cgroup);
	task->log = assistd_log_usable(process->package);
	null_fd = open("/dev/null", O_WRONLY | O_CLOEXEC);
	if (null_fd < 0)
		return -errno;
	err = open(cgroup, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (err < 0) {
		err = -errno;
		close(null_fd);
		return err;
	}
	setup.cgroup_fd = err;
	setup.fd[STDOUT_FILENO] = setup.fd[STDERR_FILENO] = null_fd;
	task->confined_to = process->confined ? cgroup : NULL;
	pid = child_start(&setup, child_run, task);
	close(setup.cgroup_fd);
	close(null_fd);
	if (pid < 0)
		return pid;
	process->pid = pid;
	process->pidfd = pidfd;
	process->child = true;
	return assistd_process_follow(process);
}

int assistd_process_spawn(struct assistd_process *process, const char *cgroup,
			  char *const *argv, char *const *envp)
{
	return assistd_process_spawn_with(process, cgroup, argv, envp, -1);
}

int assistd_process_spawn_with(struct assistd_process *process, const char *cgroup,
			       char *const *argv, char *const *envp, int fd)
{
	return spawn(process, cgroup, &(struct task){ .argv = argv, .envp = envp, .fd = fd });
}

int assistd_process_park(struct assistd_process *process, const char *cgroup,
			 char *const *argv, char *const *envp, int gate)
{
	return spawn(process, cgroup, &(struct task){ .argv = argv, .envp = envp, .fd = gate,
		     .parked = true });
}

int assistd_process_call(struct assistd_process *process, const char *cgroup,
			 int (*function)(void *arg, int fd), void *arg, int fd)
{
	return spawn(process, cgroup, &(struct task){ .function = function, .arg = arg,
						      .fd = fd });
}

/* A child nobody asks for any more still has to be waited for. */
static int orphan_ended(sd_event_source *source, int fd, uint32_t events, void *data)
{
	siginfo_t info = { 0 };

	if (!waitid(P_PIDFD, (id_t)fd, &info, WEXITED | WNOHANG) && !info.si_pid)
		return 0;
	sd_event_source_disable_unref(source);
	close(fd);
	return 0;
}

void assistd_process_forget(struct assistd_process *process)
{
	sd_event *event = process->package->assistd->event;
	sd_event_source *source;

	assistd_again_end(process);
	if (!process->pid)
		return;
	process->source = sd_event_source_disable_unref(process->source);
	if (!process->child || sd_event_add_io(event, &source, process->pidfd, EPOLLIN,
					       orphan_ended, NULL) < 0)
		close(process->pidfd);
	process->pid = 0;
	process->pidfd = -1;
}

/* Its end was seen: nothing is left to wait for. */
static void process_close(struct assistd_process *process)
{
	process->child = false;
	assistd_process_forget(process);
}

static int process_ended(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd_process *process = data;
	siginfo_t info = { 0 };
	int status = -1;

	/* Until it is waited for its pid is its own, and tells where it was. */
	if (process->child && process->service != PKG_NOBODY)
		assistd_stray_recall(process);
	if (process->child && !waitid(P_PIDFD, (id_t)fd, &info, WEXITED | WNOHANG)) {
		if (!info.si_pid)
			return 0;
		status = info.si_code == CLD_EXITED ? W_EXITCODE(info.si_status, 0) :
			 W_EXITCODE(0, info.si_status);
	}
	process_close(process);
	process->ended(process, status);
	return 0;
}

int assistd_process_follow(struct assistd_process *process)
{
	int err = sd_event_add_io(process->package->assistd->event, &process->source,
				  process->pidfd, EPOLLIN, process_ended, process);

	if (err < 0)
		base_log(BASE_LOG_ERROR, "cannot follow process %d: %s", process->pid,
			 strerror(-err));
	return err < 0 ? err : 0;
}
