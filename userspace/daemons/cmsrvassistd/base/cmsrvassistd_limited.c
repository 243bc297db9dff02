// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Packages with memory or CPU limits have their cgroups in a tree of their own. A cgroup that
 * hands controllers to its children can hold no process, so with limits below this daemon's
 * unit systemd could not restart the daemon.
 */
#include "cmsrvassistd_limited.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_helper.h"

#include <sys/stat.h>

static bool has_limits(const struct assistd_package *package)
{
	const struct assist_package *def = &package->def;

	for (u16 i = 0; i < package->service_count; i++) {
		u16 word = package->service_def[i].word;

		if (!assist_step_detail(def, word, "service_unit") &&
		    (assist_step_detail(def, word, "service_memory_limit") ||
		     assist_step_detail(def, word, "service_cpu_limit")))
			return true;
	}
	return false;
}

void assistd_limited_choose(struct assistd_package *package)
{
	bool wanted = has_limits(package);
	char other[ASSISTD_PATH_MAX];

	if (!package->assistd->limited_cgroup[0])
		return;
	if (wanted)
		mkdir(package->assistd->limited_cgroup, 0755);
	package->limited = !wanted;
	assistd_cgroup_path(package, NULL, other, sizeof(other));
	if (assistd_cgroup_empty(other))
		package->limited = wanted;
}
