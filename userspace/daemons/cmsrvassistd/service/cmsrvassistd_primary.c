// SPDX-License-Identifier: GPL-2.0-or-later
/* primary_of: cmservice promotes this node's replica, and demotes it. */
#include "cmsrvassistd_primary.h"
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_lack.h"
#include "cmsrvassistd_parked.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_socket.h"

#include <assist/assist_progress.h>
#include <assist/assist_role.h>
#include <base/base.h>

#include <fcntl.h>
#include <unistd.h>

static void path_print(const struct assistd_package *package, const struct assistd_step *step,
		       const char *suffix, char path[ASSISTD_PATH_MAX])
{
	base_str_print(path, ASSISTD_PATH_MAX, "%s/%s%s", package->assistd->state_dir, step->value,
		       suffix);
}

u64 assistd_primary_left_ns(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	for (u16 i = 0; i < package->step_count; i++) {
		if (package->step[i].module != &assistd_module_primary)
			continue;
		path_print(package, &package->step[i], ASSIST_PROGRESS_SUFFIX, path);
		return assist_progress_left_ns(path, package->def.run_timeout_ns);
	}
	return 0;
}

void assistd_primary_claim(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	for (u16 i = 0; i < package->step_count; i++) {
		int fd;

		if (package->step[i].module != &assistd_module_primary)
			continue;
		path_print(package, &package->step[i], ASSIST_REPLICA_SUFFIX, path);
		fd = open(path, O_RDONLY | O_CLOEXEC);
		if (fd < 0)
			continue;
		assist_role_claim(fd);
		close(fd);
	}
}

static void prepare(struct assistd_package *package, const struct assistd_step *step)
{
	char helper[BASE_PATH_MAX], path[ASSISTD_PATH_MAX], cgroup[ASSISTD_PATH_MAX];
	char *argv[] = { helper, (char *)"--await-promote", path, NULL };

	assist_helper_path(helper, sizeof(helper));
	path_print(package, step, ASSIST_REPLICA_SUFFIX, path);
	assistd_script_path(package, step, "promote", cgroup);
	assistd_parked_add(package, cgroup, argv, assistd_environment_make(package, PKG_NOBODY),
			   true, false);
}

static enum pkg_outcome change(struct assistd_package *package, const struct assistd_step *step,
			       const char *option)
{
	const char *verb = option + strlen("--");
	char path[ASSISTD_PATH_MAX];

	path_print(package, step, ASSIST_REPLICA_SUFFIX, path);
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
	.type = "primary_of", .up = up, .down = down, .prepare = prepare,
};
