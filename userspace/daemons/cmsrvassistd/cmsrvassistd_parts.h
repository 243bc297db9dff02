/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What each file of cmsrvassistd offers to the others; see cmsrvassistd.h. */
#ifndef CMSRVASSISTD_PARTS_H
#define CMSRVASSISTD_PARTS_H

#include <assist/assist_tail.h>

struct nl_route_address;

/* cmsrvassistd_socket.c */
int assistd_socket_open(struct assistd *assistd);
void assistd_socket_close(struct assistd *assistd);
/* Send to cmcld; without one, or when it does not keep up, the message is lost:
 * after it connects again it is told what there is. */
void assistd_send(struct assistd *assistd, struct assist_message *message);
void assistd_step_send(struct assistd_package *package, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* READY, once nothing is left to be cleared away. */
void assistd_ready_check(struct assistd *assistd);

/* cmsrvassistd_table.c */
struct assistd_package *assistd_package_find(struct assistd *assistd, const char *name);
struct assistd_package *assistd_package_take(struct assistd *assistd,
					     const struct assist_message *message,
					     const void *bytes, size_t length);
void assistd_package_drop(struct assistd_package *package);

/* cmsrvassistd_package.c */
void assistd_package_start(struct assistd *assistd, const struct assist_message *message,
			   const void *bytes, size_t length);
void assistd_package_halt(struct assistd *assistd, const struct assist_message *message,
			  const void *bytes, size_t length);
void assistd_package_purge(struct assistd_package *package);
/* The step that was waited for is over. */
void assistd_package_advance(struct assistd_package *package, enum pkg_outcome outcome);

/* cmsrvassistd_module.c */
/* Of a new definition; package->fault says what of it cannot be taken. */
void assistd_steps_build(struct assistd_package *package);
enum assistd_begun {
	ASSISTD_BEGUN_NONE,
	ASSISTD_BEGUN_LASTING,		/* what outlives processes */
	ASSISTD_BEGUN_ALL,
};
/* Which of the steps are taken for begun: a walk down takes those. */
void assistd_steps_begun(struct assistd_package *package, enum assistd_begun begun);
/* Undo at once what an earlier run may have left. */
void assistd_steps_clear(struct assistd_package *package);
/* A step down has failed; the first one is reported. @name NULL: the step's value. */
void assistd_step_blame(struct assistd_package *package, const char *name);
/* The same for the step at which a start has failed. */
void assistd_start_blame(struct assistd_package *package, const char *name);
/* Its module's type, or the keyword of its kind of storage. */
const char *assistd_step_type(const struct assist_package *def, const struct assistd_step *step);
/* How a step failed that this node could not take. */
enum pkg_outcome assistd_failure(struct assistd_package *package);

/* cmsrvassistd_service.c */
int assistd_service_start(struct assistd_package *package, u16 service);
void assistd_service_exit_send(struct assistd_package *package, u16 service, int status);
u32 assistd_services_alive(const struct assistd_package *package);
/* Follow a service that runs already, as process @pid (0: it did not run) that began at
 * @born (0: not known).  Without it the service has failed; what is left is killed. */
void assistd_service_adopt(struct assistd_package *package, u16 service, pid_t pid, u64 born);
/* The cgroup of its last start. */
void assistd_service_path(const struct assistd_package *package, u16 service, char *out,
			  size_t size);

/* cmsrvassistd_again.c: another start, once nothing is left of the last one */
void assistd_service_again(struct assistd *assistd, const struct assist_message *message);
void assistd_again_end(struct assistd_process *process);

/* cmsrvassistd_process.c */
/* Of a service, or of a script (PKG_NOBODY); free it by assist_environment_free(). */
char **assistd_environment_make(const struct assistd_package *package, u16 service);
int assistd_process_spawn(struct assistd_process *process, const char *cgroup,
			  char *const *argv, char *const *envp);
int assistd_process_follow(struct assistd_process *process);
/* Stop following it; a child is still reaped when it ends. */
void assistd_process_forget(struct assistd_process *process);
/* The same for a function, which gets @fd as its own and returns the exit code. */
int assistd_process_call(struct assistd_process *process, const char *cgroup,
			 int (*function)(void *arg, int fd), void *arg, int fd);
void assistd_service_ended(struct assistd_process *process, int status);
void assistd_script_ended(struct assistd_process *process, int status);

/* cmsrvassistd_cgroup.c: all take a path below assistd->cgroup, and mean the cgroup
 * with those below it, which a service may have made */
int assistd_cgroup_base(char *out, size_t size);
/* Where the unified hierarchy is mounted. */
int assistd_cgroup_mount(char *out, size_t size);
/* All processes of a cgroup into another. */
void assistd_cgroup_move(const char *from, const char *to);
void assistd_cgroup_path(const struct assistd_package *package, const char *part,
			 char *out, size_t size);
/* What is left of an earlier one is removed; -EEXIST: it is not empty. */
int assistd_cgroup_make(const char *path);
void assistd_cgroup_kill(const char *path);
void assistd_cgroup_signal(const char *path, int signal);
bool assistd_cgroup_empty(const char *path);
bool assistd_cgroup_holds(const char *path, pid_t pid);
void assistd_cgroup_remove(const char *path);
/* Open file that polls EPOLLPRI when the cgroup becomes empty; -errno. */
int assistd_cgroup_watch(const char *path);
/* Look at that file; this also has it poll again. */
bool assistd_cgroup_emptied(int fd);

/* cmsrvassistd_wait.c: advance the package once a cgroup is empty */
enum pkg_outcome assistd_wait_empty(struct assistd_package *package, const char *cgroup);
void assistd_wait_end(struct assistd_package *package);

/* cmsrvassistd_job.c: the batch of the step being taken, if there is one */
/* Its processes are ended by force; their end then drives the walk. */
void assistd_batch_cut(struct assistd_package *package);
/* What a job that is under way is about; NULL: there is none. */
const char *assistd_batch_name(const struct assistd_package *package);
/* Forget it. */
void assistd_batch_drop(struct assistd_package *package);
/* The cgroup of all such processes of a package, beside that of the package: what hangs
 * there must not keep its end from being seen. */
void assistd_batch_path(const struct assistd_package *package, char *out, size_t size);

/* cmsrvassistd_address.c */
int assistd_address_add(const struct conf_address *address, char ifname[16]);
/* The same, after removing it from wherever it is. */
int assistd_address_renew(const struct conf_address *address, char ifname[16]);
/* Interfaces that carry it: their indexes. Return: how many, or -errno. */
int assistd_address_links(const struct conf_address *address, u32 *link, u32 max);
/* From whatever interfaces carry it. Return: how many did, or -errno. */
int assistd_address_remove(const struct conf_address *address);
/* Move it to where the node's own address in its subnet is. Return: its interface, or 0. */
u32 assistd_address_follow(const struct conf_address *address,
			   const struct nl_route_address *all, int count);

/* cmsrvassistd_noted.c: addresses of cmmodnet. Clear: false if one cannot be removed. */
void assistd_noted_look(struct assistd *assistd, const struct nl_route_address *all, int count);
bool assistd_noted_clear(struct assistd_package *package);

/* cmsrvassistd_watch.c: addresses of packages that are up, or starting, stay */
int assistd_watch_open(struct assistd *assistd);
/* Is this address to be here now? Not once its package goes down. */
bool assistd_address_due(const struct assistd_package *package, u16 index);
/* A start has added it to this interface. */
void assistd_watch_added(struct assistd_package *package, u16 index, const char *ifname);

/* cmsrvassistd_rival.c: other hosts that have an address of a package here */
int assistd_rival_open(struct assistd *assistd);
/* Take what has arrived: before an address is added, so that its former owner's last
 * frames are not taken for a rival's. */
void assistd_rival_collect(struct assistd *assistd);
/* Other addresses than before are to be listened for. */
void assistd_rival_listen(struct assistd *assistd);

/* cmsrvassistd_tell.c: what has become of an address, to cmcld and the journal */
void assistd_address_tell(struct assistd_package *package, u16 index);
/* After READY: all that is not well. */
void assistd_address_tell_all(struct assistd *assistd);

/* cmsrvassistd_announce.c */
/* One announcement on each interface that carries it; 0 or -errno. */
int assistd_announce(const struct conf_address *address);
/* This address of the package now, and all of them a few times more. */
void assistd_announce_start(struct assistd_package *package, u16 index);
void assistd_announce_stop(struct assistd_package *package);

/* cmsrvassistd_state.c: what must survive this process */
void assistd_state_save(const struct assistd_package *package);
void assistd_state_remove(const struct assistd_package *package);
void assistd_state_load(struct assistd *assistd);

/* cmsrvassistd_record.c: one structured line to the package's log and the journal */
void assistd_record(const struct assistd_package *package, const char *what,
		    const char *format, ...) __attribute__((format(printf, 3, 4)));
/* In between, records reach the log only, so that journald takes no CPU from a start. */
void assistd_journal_hold(void);
void assistd_journal_flush(void);
/* Flush with the next record, or when a service has had a moment to load. */
void assistd_journal_linger(sd_event *event);
/* Is the script that a command begins with at fault?  To the log and the journal. */
void assistd_script_look(const struct assistd_package *package, const char *command);
/* Descriptor of the package's log, or of /dev/null when it cannot be opened; -errno. */
int assistd_log_open(const struct assistd_package *package);

/* cmsrvassistd_stray.c */
void assistd_sessions_watch(struct assistd *assistd);
/* Bring back into the cgroup of a service or script what systemd has moved out of it. */
void assistd_stray_recall(const struct assistd_process *process);
/* The same for all login sessions of the package. */
void assistd_sessions_recall(const struct assistd_package *package);
/* Has one of them processes? Then @path is its cgroup. */
bool assistd_session_find(const struct assistd_package *package, char path[ASSISTD_PATH_MAX]);
/* When the process began, in clock ticks since the boot; 0: it is not there. */
u64 assistd_stray_born(pid_t pid);

/* cmsrvassistd_rotate.c */
int assistd_rotate_start(struct assistd *assistd, u64 period_us);
/* Keep the log as <log>.old.1 and empty it, if it is too long. */
void assistd_log_rotate(const char *log);

#endif
