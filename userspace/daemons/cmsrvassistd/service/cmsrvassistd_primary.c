// SPDX-License-Identifier: GPL-2.0-or-later
/* primary_of: cmservice promotes this node's replica, and demotes it. */
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_lack.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_socket.h"

#include <base/base.h>

static enum pkg_outcome change(struct assistd_package *package, const struct assistd_step *step,
			       const char *option)
{
	const char *verb = option + strlen("--");
	char path[ASSISTD_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/%s" ASSIST_REPLICA_SUFFIX,
		       package->assistd->state_dir, step->value);
	assistd_record(package, "script-begin", "script=%s verb=%s", step->value, verb);
	assistd_step_send(package, "%s the replica of %s", verb, step->value);
	return assistd_helper_step(package, option, path,
				   assistd_environment_make(package, PKG_NOBODY), -1);
}

static enum pkg_outcome up(struct assistd_package *package, const struct assistd_step *step)
{
	return assistd_lacks_helper(package) ? PKG_RESTART : change(package, step, "--promote");
}

static enum pkg_outcome down(struct assistd_package *package, const struct assistd_step *step)
{
	return package->overdue ? PKG_TIMEOUT : change(package, step, "--demote");
}

const struct assistd_module assistd_module_primary = {
	.type = "primary_of", .up = up, .down = down,
};
