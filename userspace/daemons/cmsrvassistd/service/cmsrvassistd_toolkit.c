// SPDX-License-Identifier: GPL-2.0-or-later
/* User modules: "early-script" runs before the addresses are added, "script" after. */
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_lack.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_remains.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_socket.h"

#include <base/base.h>
#include <installed/module.h>

#include <unistd.h>

static enum assistd_stage stage_of(const struct assistd_step *step)
{
	return step->module == &assistd_module_early ? ASSISTD_STAGE_EARLY : ASSISTD_STAGE_MODULE;
}

static enum pkg_outcome module_up(struct assistd_package *package, const struct assistd_step *step)
{
	const struct assist_run run = { .run = package->run, .module = step->value };
	bool early = stage_of(step) == ASSISTD_STAGE_EARLY;
	char script[BASE_PATH_MAX], note[ASSISTD_PATH_MAX], **envp;
	int err = module_path(step->value, early ? MODULE_EARLY_SCRIPT : MODULE_SCRIPT, script,
			      sizeof(script));

	if (err == -ENOENT && early)
		return PKG_OK;
	if (err) {
		assistd_step_send(package, "module %s is not installed", step->value);
		assistd_record(package, "start-refused", "why=\"module %s is not installed\"",
			       step->value);
		assistd_error_set(package, "module %s is not installed", step->value);
		package->lacking = true;
		return PKG_RESTART;
	}
	if (assistd_lacks_program(package, script) || assistd_lacks_helper(package))
		return PKG_RESTART;
	assistd_record(package, "script-begin", "script=%s verb=start", script);
	assistd_script_look(package, script);
	assistd_step_send(package, "module %s start", step->value);
	assistd_notes_prepare(package);
	assistd_note_path(package, stage_of(step), step->index, "", note);
	envp = assist_environment_make(&package->def, &run);
	assist_environment_add(&envp, ASSIST_DETAIL "script=%s", script);
	assistd_footprint_begin(package);
	return assistd_helper_step(package, "--run", note, envp, -1);
}

static enum pkg_outcome module_down(struct assistd_package *package,
				    const struct assistd_step *step)
{
	char note[ASSISTD_PATH_MAX];

	assistd_note_path(package, stage_of(step), step->index, "", note);
	if (access(note, F_OK))
		return PKG_OK;
	if (package->overdue)
		return PKG_TIMEOUT;
	assistd_record(package, "script-begin", "script=%s verb=stop", step->value);
	assistd_step_send(package, "module %s stop", step->value);
	return assistd_helper_step(package, "--stop", note,
				   assistd_environment_make(package, PKG_NOBODY), -1);
}

static const char *module_take(struct assistd_package *package, const struct assistd_step *step)
{
	return step->index < CONF_MODULES_MAX ? NULL : "too many modules";
}

const struct assistd_module assistd_module_early = {
	.type = "module", .take = module_take, .up = module_up, .down = module_down,
};

const struct assistd_module assistd_module_user = {
	.type = "module", .take = module_take, .up = module_up, .down = module_down,
};
