// SPDX-License-Identifier: GPL-2.0-or-later
#include "base.h"

#include <sys/resource.h>

static struct rlimit inherited;		/* rlim_max 0: nothing was raised */

void base_files_raise(void)
{
	struct rlimit limit;

	if (inherited.rlim_max || getrlimit(RLIMIT_NOFILE, &limit))
		return;
	inherited = limit;
	limit.rlim_cur = limit.rlim_max;
	setrlimit(RLIMIT_NOFILE, &limit);
}

void base_files_restore(pid_t pid)
{
	if (inherited.rlim_max)
		prlimit(pid, RLIMIT_NOFILE, &inherited, NULL);
}
