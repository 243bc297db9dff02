/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How cmsrvassistd and cmclconfd call cmservice, which runs units, OCF agents, probes and
 * modules.
 *
 * A service's definition is passed in the environment, where other users cannot read it:
 * ASSIST_DETAIL<keyword>=value. Before cmservice starts anything that can outlive its cgroup,
 * it saves this environment as a note. Only a successful stop removes the note.
 */
#ifndef TOCSIN_ASSIST_SERVICE_H
#define TOCSIN_ASSIST_SERVICE_H

#include "assist.h"

#define ASSIST_DETAIL		"TOCSIN_SERVICE_"
/* If open: for "run" a pipe that gets a byte when the service is up; for "stop" a pidfd of
 * the "run" that has to end first. */
#define ASSIST_HELPER_FD	3
/* Beside a note: why "run" has ended, as "<enum assist_cause> <text>". */
#define ASSIST_WHY_SUFFIX	".why"
/* The size of the text in it, which has to fit into an event. */
#define ASSIST_WHY_MAX		700
/* Beside a note, empty: the service did not stop in time, and was killed. */
#define ASSIST_KILLED_SUFFIX	".killed"
/* Beside a note, empty: the service was restarted, and is not up yet. */
#define ASSIST_COMING_SUFFIX	".coming"
/* Beside a note, empty: the unit is restarted outside the cluster, and is not ready for clients. */
#define ASSIST_UNREADY_SUFFIX	".unready"
/* Beside a note, with the service's name: its last probe or monitor has failed. */
#define ASSIST_UNWELL_SUFFIX	".unwell"
/* Beside a note, with a unit on each line: the jobs whose last run has failed. */
#define ASSIST_JOBS_SUFFIX	".jobs"
/* Beside a note, with the service's unit: its last reload has failed. */
#define ASSIST_RELOAD_SUFFIX	".reload"
/* Beside a note, empty: the agent is to be monitored now. The signal wakes its cmservice. */
#define ASSIST_RECHECK_SUFFIX	".recheck"
#define ASSIST_RECHECK_SIGNAL	SIGURG
/* Beside a note: the cgroups to freeze in an isolation; a pattern of glob(3) on each line. */
#define ASSIST_FREEZE_SUFFIX	".freeze"
/* The exit code of "find" and "look" for an active service. "find" notes it in PACKAGE<suffix>. */
#define ASSIST_FIND_ACTIVE	3
#define ASSIST_FOUND_SUFFIX	".found"
/* Behind the state directory: the empty file PACKAGE:NOTE marks an agent that outlasted a boot. */
#define ASSIST_SURVIVORS	"/survivors"
/* Behind STATE_DIR/PACKAGE: the role of this node's replica, and the lock of its agent. */
#define ASSIST_REPLICA_SUFFIX	".replica"
/* The exit code of "promote" if the node has not failed, and a new plan is needed. */
#define ASSIST_PROMOTE_LATER	75
/* Behind the state directory: while the file PACKAGE is in it, its units may be started here. */
#define ASSIST_UNGUARDED	"/unguarded"
/* Behind the path of cmsrvassistd's socket: the one for cmrunserv, cmhaltserv and cmservice. */
#define ASSIST_CONTROL_SUFFIX	".control"

enum assist_cause {
	ASSIST_CAUSE_NONE,
	ASSIST_CAUSE_PROBE,
	ASSIST_CAUSE_MONITOR,
	ASSIST_CAUSE_UNIT,
	ASSIST_CAUSE_START,
	ASSIST_CAUSE_PARAMETERS,	/* a start that no other node can do better */
	ASSIST_CAUSE_STOP,		/* of the run before a start */
	ASSIST_CAUSES,
};

/* A cause as the status of SERVICE_EXIT. It is neither an exit code nor a signal. */
#define ASSIST_CAUSE_STATUS(cause)	((int)(cause) << 8 | 0x7f)

/* What follows the service's name in a message; NULL: the status is no cause. */
const char *assist_cause_words(int status);

/* cmservice, in the directory of this program. */
void assist_helper_path(char *out, size_t size);

/* The functions below grow an environment of assist_environment_make(). Without memory they
 * free it and set it to NULL, which they also accept. */
void assist_environment_add(char ***environment, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* The details of the service at @word, and its ocf_params. */
void assist_environment_service(char ***environment, const struct assist_package *package,
				u16 word);
/* The attributes of all modules; short names only for those of @module, unless it is NULL. */
void assist_environment_modules(char ***environment, const struct assist_package *package,
				const char *module);

#endif
