// SPDX-License-Identifier: GPL-2.0-or-later
/* Scripts: of the administrator's own (external), and control scripts. */
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_author.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_confined.h"
#include "cmsrvassistd_lack.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_parked.h"
#include "cmsrvassistd_prepare.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_remains.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_term.h"

#include <base/base.h>
#include <base/base_log.h>

#include <sys/wait.h>

/* A script's cgroup: verb, step, attempt. */
#define PART	"%s-%d.%u"

/* Of an earlier halt that failed, something may still live in the cgroup of a script. */
static int script_spawn(struct assistd_package *package, char *const *argv, char *const *envp,
			int fd)
{
	char cgroup[ASSISTD_PATH_MAX];
	int err = -EEXIST;

	for (u16 i = 0; err == -EEXIST && i < 100; i++) {
		base_str_print(package->script_part, sizeof(package->script_part), PART,
			       argv[1] + strspn(argv[1], "-"), package->at, i);
		assistd_cgroup_path(package, package->script_part, cgroup, sizeof(cgroup));
		err = assistd_process_spawn_with(&package->script, cgroup, argv, envp, fd);
	}
	return err;
}

static enum pkg_outcome script_begin(struct assistd_package *package, char *const *argv,
				     char **envp, int fd)
{
	int err = envp ? script_spawn(package, argv, envp, fd) : -ENOMEM;

	assist_environment_free(envp);
	if (!err)
		return PKG_UNABLE;
	base_log(BASE_LOG_ERROR, "package %s: %s %s: cannot be run: %s", package->def.name,
		 argv[0], argv[1], strerror(-err));
	return assistd_failure(package);
}

static enum pkg_outcome script_run(struct assistd_package *package, const char *path,
				   const char *verb)
{
	char *argv[] = { (char *)path, (char *)verb, NULL };

	assistd_record(package, "script-begin", "script=%s verb=%s", path, verb);
	assistd_script_look(package, path);
	assistd_step_send(package, "%s %s", path, verb);
	package->script.confined = assistd_is_confined(package, package->step[package->at].word);
	return script_begin(package, argv, assistd_environment_make(package, PKG_NOBODY), -1);
}

enum pkg_outcome assistd_helper_step(struct assistd_package *package, const char *option,
				     const char *path, char **envp, int fd)
{
	char helper[BASE_PATH_MAX];
	char *argv[] = { helper, (char *)option, (char *)path, NULL };

	assist_helper_path(helper, sizeof(helper));
	package->script.confined = false;
	return script_begin(package, argv, envp, fd);
}

/*
 * A run script that exits with an error usually has undone its work, so its halt script may fail
 * for want of anything to stop. The inspection at the end then decides. Codes from 128 on are
 * how a shell reports a killed command.
 */
static enum pkg_outcome control_judge(struct assistd_package *package, int code,
				      enum pkg_outcome outcome)
{
	const struct assistd_module *module = package->step[package->at].module;

	if (code <= 0 || code >= 128 || package->overdue || package->cancelled)
		return outcome;
	if (module == &assistd_module_run_script)
		package->down.script_gave_up = true;
	if (module != &assistd_module_halt_script || !package->down.script_gave_up)
		return outcome;
	package->down.doubt = true;
	return PKG_OK;
}

/* Exit codes: 0, 2 (restart: try elsewhere), all else: no restart. */
void assistd_script_ended(struct assistd_process *process, int status)
{
	struct assistd_package *package = process->package;
	int code = status != -1 && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
	enum pkg_outcome outcome = code ? PKG_NO_RESTART : PKG_OK;

	if (process->confined)
		assistd_confined_advise(package, NULL);
	package->down.script_code = code;
	assistd_record(package, "script-end", "exit=%d signal=%d", code,
		       status != -1 && WIFSIGNALED(status) ? WTERMSIG(status) : 0);
	if (code == 2 && package->phase == ASSISTD_STARTING)
		outcome = PKG_RESTART;
	if (code == ASSIST_PROMOTE_LATER && package->phase == ASSISTD_STARTING &&
	    package->step[package->at].module == &assistd_module_primary)
		outcome = PKG_UNABLE;
	assistd_footprint_end(package);
	if (process->confined && !package->overdue && !package->cancelled)
		outcome = assistd_confined_ended(package, outcome);
	outcome = control_judge(package, code, outcome);
	if (!assistd_term_awaits(package, outcome))
		assistd_package_advance(package, outcome);
}

static const char *script_take(struct assistd_package *package, const struct assistd_step *step)
{
	return step->value[0] == '/' && strlen(step->value) <= ASSIST_PATH_MAX ? NULL :
	       "invalid script";
}

void assistd_script_path(const struct assistd_package *package, const struct assistd_step *step,
			 const char *verb, char cgroup[ASSISTD_PATH_MAX])
{
	char part[sizeof(package->script_part)];

	base_str_print(part, sizeof(part), PART, verb, (int)(step - package->step), 0U);
	assistd_cgroup_path(package, part, cgroup, ASSISTD_PATH_MAX);
}

static void script_prepare(struct assistd_package *package, const struct assistd_step *step)
{
	char *argv[] = { (char *)step->value, (char *)"start", NULL };
	char cgroup[ASSISTD_PATH_MAX];

	assistd_script_path(package, step, argv[1], cgroup);
	assistd_author_prepare(package->assistd->event);
	assistd_parked_add(package, cgroup, argv, assistd_environment_make(package, PKG_NOBODY),
			   false, assistd_is_confined(package, step->word));
}

static enum pkg_outcome script_up(struct assistd_package *package,
				  const struct assistd_step *step)
{
	enum pkg_outcome outcome = PKG_RESTART;

	if (!assistd_lacks_program(package, step->value)) {
		assistd_footprint_begin(package);
		assistd_confined_begin(package);
		outcome = script_run(package, step->value, "start");
	}
	/* A run script that could not be started needs no halt script. */
	for (int i = 0; outcome != PKG_UNABLE && i < package->at; i++)
		if (package->step[i].module == &assistd_module_halt_script)
			package->step[i].begun = false;
	return outcome;
}

static enum pkg_outcome script_down(struct assistd_package *package,
				    const struct assistd_step *step)
{
	/* Once the time is over no more scripts are run, only ends are made. */
	if (package->overdue)
		return PKG_TIMEOUT;
	return script_run(package, step->value, "stop");
}

static enum pkg_outcome nothing(struct assistd_package *package, const struct assistd_step *step)
{
	return PKG_OK;
}

const struct assistd_module assistd_module_pre = {
	.type = "pre", .take = script_take, .up = script_up, .down = script_down,
	.prepare = script_prepare,
};

const struct assistd_module assistd_module_external = {
	.type = "external", .take = script_take, .up = script_up, .down = script_down,
	.prepare = script_prepare,
};

const struct assistd_module assistd_module_halt_script = {
	.type = "halt_script", .take = script_take, .up = nothing, .down = script_down,
};

const struct assistd_module assistd_module_run_script = {
	.type = "run_script", .take = script_take, .up = script_up, .down = nothing,
	.prepare = script_prepare,
};
