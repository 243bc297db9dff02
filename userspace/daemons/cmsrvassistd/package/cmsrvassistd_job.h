/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Steps that are several pieces of work, some of them at a time: storage.  All that may
 * hang is done in processes of its own, each with a deadline, which say in lines what they
 * do; see cmsrvassistd_work.c for what they have in common.
 */
#ifndef CMSRVASSISTD_JOB_H
#define CMSRVASSISTD_JOB_H

#include "cmsrvassistd.h"

#include <base/jsontext.h>

/* How such a process ends. */
enum assistd_exit {
	ASSISTD_EXIT_DONE,
	ASSISTD_EXIT_FAILED,		/* no other node can do it, either */
	ASSISTD_EXIT_ELSEWHERE,		/* another node may have what is missing */
	ASSISTD_EXIT_BUSY,		/* later, or elsewhere */
	ASSISTD_EXIT_UNASKED,		/* elsewhere: its daemon never got the request */
};

/**
 * struct assistd_job - what is to be done for one step of the module
 * @process: the one that works at it; must be first
 * @word: the step, in the package's definition
 * @stage: of those of its work; at the end it is over
 * @cpu_us: what its repair had used at the last look
 */
struct assistd_job {
	struct assistd_process process;
	struct assistd_batch *batch;
	u16 word;
	u8 stage;
	bool over;
	bool late;
	u64 cpu_us;
	char cgroup[ASSISTD_PATH_MAX];
	sd_event_source *deadline;
	sd_event_source *talk;
	int talk_fd;
	char said[240];
	size_t said_used;
};

struct assistd_batch {
	struct assistd_package *package;
	const struct assistd_work *work;
	bool up;
	enum pkg_outcome outcome;
	u16 effects;			/* processes that may have changed something */
	u16 count;
	struct assistd_job job[];
};

enum assistd_turn {
	ASSISTD_TURN_WAIT,
	ASSISTD_TURN_GO,
	ASSISTD_TURN_SKIP,		/* nothing to do in this stage */
};

/**
 * struct assistd_work - how a module's jobs are done
 * @turn: may the job begin its stage now? NULL: at once
 * @run: do it; called in a process of its own, with @fd for assistd_work_say().
 *	Return: enum assistd_exit
 * @timeout_ns: of a stage; then its process is killed, and given up if that does not help.
 *	NULL: an hour, because a request for a hold waits for a node that may not be dead yet
 * @repairs: the stages, as bits, that should not be cut short while they work
 */
struct assistd_work {
	u8 stages, repairs;
	enum assistd_turn (*turn)(const struct assistd_job *job);
	int (*run)(const struct assistd_job *job, int fd);
	u64 (*timeout_ns)(const struct assistd_job *job);
};

/* Begin a job for each step of this type. Return: as for a module's up and down. */
enum pkg_outcome assistd_batch_start(struct assistd_package *package, const char *type,
				     const struct assistd_work *work, bool up);
/* The same with the type and the work of the step's module. */
enum pkg_outcome assistd_batch_up(struct assistd_package *package, const struct assistd_step *step);
enum pkg_outcome assistd_batch_down(struct assistd_package *package,
				    const struct assistd_step *step);
/* assistd_process_call() in a new cgroup below assistd_batch_path(), which @cgroup is set to. */
int assistd_batch_call(struct assistd_process *process, char cgroup[ASSISTD_PATH_MAX],
		       int (*function)(void *arg, int fd), void *arg, int fd);
/*
 * The timeout of a start begins anew when a repair ends, or has used the CPU since the last call.
 * Return: what is left of it by that rule; or 0.
 */
u64 assistd_repair_left_ns(struct assistd_package *package);
/* Jobs at work in this stage. */
u16 assistd_batch_running(const struct assistd_batch *batch, u8 stage);
/* A number that the package's file gives, or its default. */
u64 assistd_setting(const struct assistd_package *package, const char *name, u64 usual);

/* ---- the batch of the step being taken, if there is one ---- */

/* Its processes are ended by force; their end then drives the walk. */
void assistd_batch_cut(struct assistd_package *package);
/* What a job that is under way is about; NULL: there is none. */
const char *assistd_batch_name(const struct assistd_package *package);
/* Kills the processes that an earlier cmsrvassistd has started for the present definition. */
void assistd_batch_kill_orphans(const struct assistd_package *package);
/* Forget it. */
void assistd_batch_drop(struct assistd_package *package);
/* The cgroup of all such processes of a package, beside that of the package: what hangs
 * there must not keep its end from being seen. */
void assistd_batch_path(const struct assistd_package *package, char *out, size_t size);

#endif
