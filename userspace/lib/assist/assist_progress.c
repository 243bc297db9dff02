// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_progress.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

u64 assist_progress_left_ns(const char *path, u64 timeout_ns)
{
	struct timespec now;
	struct stat file;
	u64 age_ns;

	if (stat(path, &file) || clock_gettime(CLOCK_REALTIME, &now))
		return 0;
	/* A date that was set back must not put the end off for as long. */
	age_ns = (u64)llabs((now.tv_sec - file.st_mtim.tv_sec) * (long long)BASE_NS_PER_S +
			    now.tv_nsec - file.st_mtim.tv_nsec);
	return age_ns < timeout_ns ? timeout_ns - age_ns : 0;
}
