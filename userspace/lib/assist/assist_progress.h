/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An agent whose promote makes progress writes to a file.  Its timeouts then count from there. */
#ifndef TOCSIN_ASSIST_PROGRESS_H
#define TOCSIN_ASSIST_PROGRESS_H

#include <base/base.h>

/* Behind STATE_DIR/PACKAGE, of the replicas. */
#define ASSIST_PROGRESS_SUFFIX	".progress"

/* What is left of @timeout_ns since the last write to @path; 0: nothing, or there was none. */
u64 assist_progress_left_ns(const char *path, u64 timeout_ns);

#endif
