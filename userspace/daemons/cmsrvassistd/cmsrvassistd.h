/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmsrvassistd: forks and execs for cmcld.  One thread, one event loop; nothing
 * blocks but short system calls, and for a moment a log that hangs (see
 * cmsrvassistd_scribe.h).  A package here is a list of steps that is
 * walked up (start) and down (halt, undo); see cmsrvassistd_package.c.  What a step
 * does is the business of its module; see cmsrvassistd_module.h.
 */
#ifndef CMSRVASSISTD_H
#define CMSRVASSISTD_H

#include "cmsrvassistd_down.h"
#include "cmsrvassistd_footprint.h"
#include "cmsrvassistd_watch.h"

#include <assist/assist.h>
#include <assist/assist_tail.h>
#include <conf/conf_module.h>

#include <stdarg.h>
#include <stdio.h>
#include <sys/types.h>
#include <systemd/sd-event.h>

#define ASSISTD_PATH_MAX	512
#define ASSISTD_STEPS_MAX	(ASSIST_STEP_WORDS_MAX + CONF_MODULES_MAX + 7)

/* A package's log is looked at so often, and kept when it is so long; so many are kept. */
#define ASSISTD_ROTATE_US	(10ULL * 1000000)
#define ASSISTD_LOG_BYTES	(10LL * 1024 * 1024)
#define ASSISTD_LOGS_KEPT	4

struct assistd_package;

/**
 * struct assistd - the daemon
 * @cgroup: directory below which each package gets its own
 * @hello: cmcld has said who it is; @ready_due: READY waits for clearing away
 * @refused: this cmcld is of too old a release, or is excluded
 * @purges: see cmsrvassistd_purge.h
 * @lvm_socket, @tape_socket: of cmlvmd and cmtaped
 * @storage_timeout_us: of each process for storage; 0: as usual
 * @purge_patience_us: so long READY waits for storage of another incarnation; 0: 10 s
 * @address_fd: news of addresses and links; @claim_fd: of IPv4, IPv6, see neighbour.h
 */
struct assistd {
	sd_event *event;
	char socket_path[ASSISTD_PATH_MAX];
	char state_dir[ASSISTD_PATH_MAX];
	char cgroup[ASSISTD_PATH_MAX];
	char limited_cgroup[ASSISTD_PATH_MAX];	/* the same for packages with limits */
	char lvm_socket[ASSISTD_PATH_MAX];
	char tape_socket[ASSISTD_PATH_MAX];
	u64 storage_timeout_us;
	u64 purge_patience_us;
	int listen_fd;
	int client_fd;
	sd_event_source *client_source;
	bool hello;
	bool ready_due;
	bool refused;
	bool purges;
	int address_fd;
	int claim_fd[2];
	sd_event_source *address_timer;
	sd_event_source *rival_timer;
	u64 rival_pause_us;	/* between questions to them; 0: the default */
	char node[CONF_NAME_MAX + 1];
	char cluster[CONF_NAME_MAX + 1];
	u64 incarnation;
	struct assistd_package *packages;
	struct assistd_monitor *monitor;	/* NULL: storage is not watched */
	u64 rotate_us;
	bool rotating;			/* a child is at the logs */
};

/**
 * struct assistd_step - one of the list that is walked up and down
 * @index: of its module's, from 0
 * @word: in the package's definition, see assist_step_next()
 * @value: what it is about: a path, an address, a name
 */
struct assistd_step {
	const struct assistd_module *module;
	u16 index;
	u16 word;
	bool begun;
	const char *value;
};

/* A process that was forked here, or found after a restart (then no child). */
struct assistd_process {
	struct assistd_package *package;
	u16 service;		/* PKG_NOBODY: a script */
	pid_t pid;		/* 0: none */
	int pidfd;
	bool child;
	bool confined;		/* set before it is spawned; see assist_confine.h */
	u64 started_ns;		/* of a service; 0: not known */
	sd_event_source *source;
	struct assistd_again *again;	/* a start that waits; else NULL */
	/* Called by the loop: it ended with @status, -1: not known. */
	void (*ended)(struct assistd_process *process, int status);
};

/* @cmd is run by /bin/sh; NULL for a unit, an agent or a scripted service. */
struct assistd_service {
	const char *name;
	const char *cmd;
	u64 halt_timeout_ns;
	u16 word;		/* in the package's definition */
	bool helped;		/* cmservice starts it */
	bool scripted;		/* cmrunserv starts it */
	u32 asked;		/* restarts that cmcld has asked for, successful or not */
};

enum assistd_phase {
	ASSISTD_IDLE,
	ASSISTD_STARTING,
	ASSISTD_UP,
	ASSISTD_UNDOING,	/* a start failed; STARTED is reported at the end */
	ASSISTD_HALTING,
	ASSISTD_PURGING,	/* of another incarnation: all must go, nothing is reported */
};

/**
 * struct assistd_package - a package that is, or was last, on this node
 * @message: bytes that @def points into
 * @fault: what is wrong with the definition; "": nothing
 * @at: step being taken
 * @told: the outcome was reported already (fail_fast)
 */
struct assistd_package {
	struct assistd_package *next;
	struct assistd *assistd;
	void *message;
	size_t message_length;
	char fault[200];
	u16 address_count;
	u16 service_count;
	struct conf_address relocatable[CONF_PKG_ADDRESSES_MAX];
	struct assistd_service service_def[CONF_SERVICES_MAX];
	u64 incarnation;
	u16 slot;
	u32 run;
	enum assistd_phase phase;
	enum pkg_halt_reason halt_reason;
	enum pkg_outcome outcome;
	bool clean;
	bool told;
	bool overdue;			/* its time is over: what runs was killed */
	bool hopeless;			/* and could not be killed */
	bool cancelled;			/* a step up was cut short by a halt */
	bool slow;			/* purging takes too long to be waited for */
	bool lacking;			/* the start failed for memory, descriptors, processes */
	struct assistd_footprint footprint;
	struct assistd_inspection *inspection;
	bool cleaned;			/* as @clean of its START */
	bool limited;			/* its cgroup is in limited_cgroup */
	bool prepared;			/* see cmsrvassistd_prepare.h */
	struct assistd_parked *parked;
	struct assistd_amend *amend;	/* see cmsrvassistd_amend.h; else NULL */
	char script_part[24];		/* cgroup of the script that runs */
	u16 step_count;
	int at;
	u64 step_ns;			/* when the step at hand was begun */
	u64 repair_ns;			/* when a repair of its storage was last seen to work */
	struct assistd_process script;
	struct assistd_process *awaited;	/* the step ends when this service is up */
	struct assistd_batch *batch;	/* of the step being taken; else NULL */
	u32 jobs;			/* begun so far */
	struct assistd_down down;
	struct assistd_process service[CONF_SERVICES_MAX];
	u32 restarts[CONF_SERVICES_MAX];
	u32 unchecked;			/* services; see cmsrvassistd_ready.c */
	u16 unready;			/* the service that clients wait for */
	sd_event_source *timer;		/* of the start, undo or halt */
	sd_event_source *term_timer;	/* from SIGTERM to SIGKILL */
	sd_event_source *empty_source;	/* a cgroup that must become empty */
	int empty_fd;
	sd_event_source *announce_timer;
	u8 announced;
	struct assistd_source *source;	/* see cmsrvassistd_source.h; else NULL */
	struct assistd_address address[CONF_PKG_ADDRESSES_MAX];
	struct assist_package def;	/* these two must be last: see package_new() */
	struct assistd_step step[ASSISTD_STEPS_MAX];
};

#include "cmsrvassistd_module.h"

#endif
