/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a package keeps while it walks its steps down. */
#ifndef CMSRVASSISTD_DOWN_H
#define CMSRVASSISTD_DOWN_H

#include <pkg/pkg_types.h>

struct assistd_down {
	struct assistd_stall *stall;	/* see cmsrvassistd_stall.h; else NULL */
	bool paused;			/* the step failed on silent storage, and waits for it */
	bool postponed;			/* the timer ran out on silent storage */
	u8 pauses;			/* in this halt */
	bool mounts_left;		/* the kernel still has one of its file systems */
	bool script_gave_up;		/* run_script has ended the start with an exit code */
	bool doubt;			/* a failed stop is ignored if nothing is left */
	bool storage_left;		/* a step of storage has failed */
	bool recovers;			/* as in struct assist_head */
	bool repeated;			/* this halt follows one that has failed */
	bool barrier_deferred;		/* see assistd_barrier_close() */
	u32 commanded;			/* bit: cmrestartpkg -s failed to stop it; not up since */
	enum pkg_sight sight;
	enum pkg_outcome after_wait;	/* of the step that waits for an empty cgroup */
	char doing[240];		/* the last STEP */
	char error[400];		/* see assistd_error_set() */
	const char *batch_failed;	/* what the step's first job that failed is about */
	enum pkg_step_kind failed_kind;	/* of the first step that failed */
	const char *failed_name;	/* what it is about; NULL: none has failed */
	int script_code;		/* of the last script of the start; -1: it was killed */
	enum pkg_step_kind start_kind;	/* of the step at which the start has failed */
	const char *start_name;		/* what it is about; "": not known; NULL: no step */
};

#endif
