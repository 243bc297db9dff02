// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_forget.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_sync.h"
#include "cmsrvassistd_table.h"

bool assistd_package_lives(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	assistd_cgroup_path(package, NULL, path, sizeof(path));
	return package->phase != ASSISTD_IDLE || !assistd_cgroup_empty(path) ||
	       assistd_notes_exist(package);
}

void assistd_package_forget(struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	if (!package || package->parked || assistd_sync_uses(package) ||
	    assistd_package_lives(package))
		return;
	assistd_cgroup_path(package, NULL, path, sizeof(path));
	assist_cgroup_remove(path);
	assistd_batch_path(package, path, sizeof(path));
	assist_cgroup_remove(path);
	assistd_state_remove(package);
	/* For an idle package this step only ends the watch of its storage. */
	assistd_module_monitor.up(package, NULL);
	assistd_package_drop(package);
}
