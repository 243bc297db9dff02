// SPDX-License-Identifier: GPL-2.0-or-later
/* Before a start and after a halt: no process of the package is left. */
#include "cmsrvassistd.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_noted.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_wait.h"

/* End all processes of the package, wait until they are gone. */
static enum pkg_outcome left_down(struct assistd_package *package,
				  const struct assistd_step *step)
{
	char path[ASSISTD_PATH_MAX];
	enum pkg_outcome outcome;

	assistd_cgroup_path(package, NULL, path, sizeof(path));
	if (!assistd_cgroup_empty(path)) {
		if (!package->parked)
			assistd_record(package, "left-over-killed", "cgroup=%s", path);
		assistd_cgroup_kill(path);
	}
	if (!assistd_noted_clear(package))
		return PKG_NO_RESTART;
	if (package->hopeless)
		return assistd_cgroup_empty(path) ? PKG_OK : PKG_TIMEOUT;
	outcome = assistd_wait_empty(package, path);
	if (outcome == PKG_OK)
		assist_cgroup_remove(path);
	return outcome;
}

static enum pkg_outcome left_up(struct assistd_package *package, const struct assistd_step *step)
{
	if (package->prepared)
		return PKG_OK;
	assistd_steps_clear(package);
	return left_down(package, step);
}

const struct assistd_module assistd_module_left = {
	.type = "", .lasting = true, .up = left_up, .down = left_down,
};
