// SPDX-License-Identifier: GPL-2.0-or-later
/* Each task is one "cmservice --migrate". */
#include "cmsrvassistd_migrate.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_errand.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_table.h"

#include <assist/assist_migration.h>
#include <assist/assist_service.h>
#include <base/base.h>
#include <base/base_pause.h>

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define PROGRESS_US	500000
#define LINGER_US	1000000
/* About as long as libvirt needs for a resume.  The start of cmservice would compete with it. */
#define RESUME_LEAD_MS	5
/* A halt that comes later after a send calls the agent's stop, which looks for QEMU again. */
#define SENT_VALID_NS	(5 * BASE_NS_PER_S)

/* @watcher: the cmservice that ran the guest when the task began; 0: none */
struct migration_task {
	struct assistd_errand errand;	/* must be first */
	pid_t watcher;
};

static struct assistd_errand *tasks;
/* Of the last send that has succeeded.  A guest that is restarted gets another watcher. */
static pid_t sent_watcher;
static u64 sent_ns;

static char *package_path(const struct assistd_package *package, const char *suffix,
			  char out[ASSISTD_PATH_MAX])
{
	base_str_print(out, ASSISTD_PATH_MAX, "%s/%s" ASSIST_MIGRATION_SUFFIX "%s",
		       package->assistd->state_dir, package->def.name, suffix);
	return out;
}

static char *path_of(const struct assistd_errand *task, const char *suffix,
		     char out[ASSISTD_PATH_MAX])
{
	return package_path(&task->package, suffix, out);
}

/* A failed send to cmcld comes here, so the task is freed only when its process has ended. */
void assistd_migrate_cut(const char *name)
{
	for (struct assistd_errand *task = tasks; task; task = task->next)
		if (task->head.service == PKG_TASK_SEND && task->package.script.pid &&
		    (!name || !strcmp(task->package.def.name, name))) {
			task->package.told = true;
			assistd_cgroup_kill(task->cgroup);
		}
}

static void tell(const struct assistd_errand *task, bool ended, bool failed)
{
	struct assist_message message = { .head = {
		.type = ASSIST_MIGRATED, .number = task->head.number, .service = task->head.service,
		.begun = !ended, .clean = !failed }, .package.name = task->package.def.name };
	char path[ASSISTD_PATH_MAX], *text;

	if (task->package.told)
		return;
	if (base_file_read(path_of(task, ".progress", path), 64, &text) < 0)
		text = NULL;
	message.text = text;
	assistd_send(task->package.assistd, &message);
	free(text);
}

static int progress_tell(sd_event_source *source, u64 usec, void *data)
{
	tell(data, false, false);
	sd_event_source_set_time_relative(source, PROGRESS_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

static int linger_end(sd_event_source *source, u64 usec, void *task)
{
	assistd_errand_free(&tasks, task);
	return 0;
}

/*
 * A send that has succeeded leaves virsh and ssh behind, idle.  Their end keeps sshd, logind and
 * systemd busy on the receiver, so it is put off until the guest has been resumed there.
 */
static bool linger(struct assistd_errand *task)
{
	task->timer = sd_event_source_disable_unref(task->timer);
	return sd_event_add_time_relative(task->package.assistd->event, &task->timer,
					  CLOCK_BOOTTIME, LINGER_US, 0, linger_end, task) >= 0;
}

static void finish(struct assistd_errand *task, const char *failure)
{
	if (failure && !task->package.told)
		assistd_output_send(&task->package, ASSIST_OUTPUT_MIGRATION, failure);
	tell(task, true, failure);
	if (failure || task->head.service != PKG_TASK_SEND || !linger(task))
		assistd_errand_free(&tasks, task);
}

static void task_ended(struct assistd_process *process, int status)
{
	struct assistd_errand *task = (struct assistd_errand *)process->package;
	char path[ASSISTD_PATH_MAX], *text;
	ssize_t length = base_file_read(path_of(task, ASSIST_WHY_SUFFIX, path), 1024, &text);

	if (!status && task->head.service == PKG_TASK_SEND) {
		sent_watcher = ((struct migration_task *)task)->watcher;
		sent_ns = base_clock_machine_ns();
	}
	finish(task, !status ? NULL : length > 2 ? text + 2 : "cmservice has ended early");
	if (length >= 0)
		free(text);
}

bool assistd_migrate_release(const struct assistd_package *package, u16 service)
{
	char note[ASSISTD_PATH_MAX];

	if (!sent_watcher || sent_watcher != package->service[service].pid ||
	    base_clock_machine_ns() - sent_ns > SENT_VALID_NS)
		return false;
	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_KILLED_SUFFIX, note);
	unlink(note);
	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, "", note);
	return !unlink(note);
}

/* A note is the environment of its cmservice. */
static bool note_save(const char *note, char *const *envp)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	bool saved;

	if (!out)
		return false;
	for (; *envp; envp++)
		fwrite(*envp, strlen(*envp) + 1, 1, out);
	saved = !ferror(out);
	saved = !fclose(out) && saved && !base_file_write(note, text, size, 0600);
	free(text);
	return saved;
}

void assistd_migrate_resume(const struct assistd_package *package, int attempt, const char *note,
			    char *const *envp)
{
	char path[ASSISTD_PATH_MAX];
	int fd = open(package_path(package, ".resume", path), O_RDWR | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0)
		return;
	if (note_save(note, envp) && !base_pause_holds() && dprintf(fd, "%d\n", attempt) > 0)
		poll(NULL, 0, RESUME_LEAD_MS);
	close(fd);
	unlink(path);
}

static void groups_add(char ***envp, const struct assist_package *def)
{
	char *groups = NULL;
	size_t size;
	FILE *out = open_memstream(&groups, &size);

	core_assert(out);
	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at))
		if (assist_step_value(def, at, "vg"))
			fprintf(out, "%s ", assist_step_value(def, at, "vg"));
	fclose(out);
	assist_environment_add(envp, ASSIST_MIGRATION_GROUPS "=%s", groups ?: "");
	free(groups);
}

static char **environment_make(const struct assistd_errand *task)
{
	const struct assist_package *def = &task->package.def;
	u16 word = assist_step_next(def, -1);
	char path[ASSISTD_PATH_MAX], **envp;

	while (word < def->word_count && !assist_step_value(def, word, "service"))
		word = assist_step_next(def, word);
	if (word == def->word_count)
		return assist_environment_make(def, &(struct assist_run){ 0 });
	envp = assist_environment_make(def, &(struct assist_run){
		.service = assist_step_value(def, word, "service") });
	assist_environment_service(&envp, def, word);
	groups_add(&envp, def);
	if (!assist_has_storage(def, CONF_STORAGE_ANY))
		assist_environment_add(&envp, ASSIST_MIGRATION_UNHELD "=yes");
	assist_environment_add(&envp, ASSIST_MIGRATION_ATTEMPT "=%d", task->head.number);
	unlink(path_of(task, ".progress", path));
	assist_environment_add(&envp, ASSIST_MIGRATION_PROGRESS "=%s", path);
	unlink(path_of(task, ".abort", path));
	assist_environment_add(&envp, ASSIST_MIGRATION_ABORT "=%s", path);
	unlink(path_of(task, ".resume", path));
	assist_environment_add(&envp, ASSIST_MIGRATION_RESUME "=%s", path);
	return envp;
}

static int task_spawn(struct assistd_errand *task)
{
	static const char *const actions[PKG_TASKS] = { "receive", "send", NULL, "discard" };
	struct assistd_package *package = &task->package;
	char helper[BASE_PATH_MAX], note[ASSISTD_PATH_MAX];
	char *argv[] = { helper, (char *)"--migrate", (char *)actions[task->head.service], note,
			 NULL };
	char **envp = environment_make(task);
	int err;

	assist_helper_path(helper, sizeof(helper));
	unlink(path_of(task, ASSIST_WHY_SUFFIX, note));
	path_of(task, "", note);
	err = assistd_errand_spawn(task, "migrate", argv, envp);
	if (!err && task->head.service == PKG_TASK_SEND)
		sd_event_add_time_relative(package->assistd->event, &task->timer, CLOCK_BOOTTIME,
					   PROGRESS_US, 0, progress_tell, task);
	return err;
}

void assistd_migrate(struct assistd *assistd, const void *bytes, size_t length)
{
	struct assistd_errand *task, *former;
	const struct assistd_package *package;
	char path[ASSISTD_PATH_MAX];
	const char *why;
	int err;

	task = assistd_errand_make(assistd, sizeof(struct migration_task), bytes, length,
				   task_ended, &why);
	core_assert(task);
	if (task->head.service == PKG_TASK_ABORT) {
		base_file_write(path_of(task, ".abort", path), "", 0, 0600);
		return assistd_errand_free(&tasks, task);
	}
	former = assistd_errand_find(tasks, task->package.def.name);
	if (former)
		assistd_errand_free(&tasks, former);
	package = assistd_package_find(assistd, task->package.def.name);
	if (package && package->service_count == 1)
		((struct migration_task *)task)->watcher = package->service[0].pid;
	task->next = tasks;
	tasks = task;
	err = task_spawn(task);
	if (err)
		finish(task, strerror(-err));
}
