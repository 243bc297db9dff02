/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A halt that hangs on storage. Any step can: a service, a script, an unmount, a deactivation.
 * So the steps are not timed. A process beside them, the listener, finds out whether the
 * package's disks and servers answer; while they do, a halt may take as long as it needs.
 */
#ifndef CMSRVASSISTD_STALL_H
#define CMSRVASSISTD_STALL_H

#include "cmsrvassistd.h"

/* What the listener sends each second. @seconds: for which @what has not answered; 0: all do */
struct assistd_silence {
	u32 seconds;
	char what[200];
};

/* The package goes down. */
void assistd_stall_begin(struct assistd_package *package);
void assistd_stall_end(struct assistd_package *package);
/* Is some of its storage silent now? */
bool assistd_stall_silent(const struct assistd_package *package);

#endif
