// SPDX-License-Identifier: GPL-2.0-or-later
/* Hand a service to cmservice, wait until it is up, and learn why it failed. */
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_confined.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_migrate.h"
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_parked.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_ready.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_wait.h"

#include <assist/assist_migration.h>
#include <base/base.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <unistd.h>

static int ready(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd_package *package = data;
	char byte, path[ASSISTD_PATH_MAX];

	if (read(fd, &byte, 1) == 1) {
		assistd_wait_end(package);
		assistd_package_advance(package, PKG_OK);
		return 0;
	}
	/* It will never be up. The end of its process fails the step. */
	sd_event_source_set_enabled(source, SD_EVENT_OFF);
	assistd_service_path(package, package->awaited->service, path, sizeof(path));
	assistd_cgroup_kill(path);
	return 0;
}

/* assistd_wait_end() undoes this. @fd: set to the pipe's other end. */
static int ready_watch(struct assistd_package *package, int *fd)
{
	int ends[2], err;

	if (pipe2(ends, O_CLOEXEC))
		return -errno;
	err = sd_event_add_io(package->assistd->event, &package->empty_source, ends[0], EPOLLIN,
			      ready, package);
	if (err < 0) {
		close(ends[0]);
		close(ends[1]);
		return err;
	}
	package->empty_fd = ends[0];
	*fd = ends[1];
	return 0;
}

/* The marks are files, because cmservice also changes them while no cmsrvassistd runs. */
void assistd_helper_coming_tell(struct assistd_package *package)
{
	struct assist_message message = { .head = {
		.type = ASSIST_COMING, .slot = package->slot, .run = package->run },
		.package.name = package->def.name };
	char path[ASSISTD_PATH_MAX];
	bool helped = false;

	for (u16 i = 0; i < package->service_count; i++) {
		if (!package->service_def[i].helped)
			continue;
		helped = true;
		assistd_note_path(package, ASSISTD_STAGE_SERVICE, i, ASSIST_COMING_SUFFIX, path);
		if (!access(path, F_OK))
			message.head.number |= 1 << i;
		else if (package->service[i].pid)
			package->down.commanded &= ~(1U << i);
		/* The barrier stays during that monitor, and a restart may follow. */
		if (package->service[i].pid && assistd_service_is_rechecked(package, i))
			message.head.number |= 1 << i;
	}
	if (helped)
		assistd_send(package->assistd, &message);
}

void assistd_helper_coming_set(struct assistd_package *package, u16 service, bool coming)
{
	char path[ASSISTD_PATH_MAX];

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_COMING_SUFFIX, path);
	if (coming ? !base_file_write(path, "", 0, 0600) : !unlink(path))
		assistd_helper_coming_tell(package);
}

static char **environment_make(const struct assistd_package *package, u16 service,
			       const char *cgroup)
{
	char **envp = assistd_environment_make(package, service);

	assist_environment_service(&envp, &package->def, package->service_def[service].word);
	assist_environment_add(&envp, ASSIST_DETAIL "cgroup=%s", cgroup);
	assist_environment_add(&envp, ASSIST_DETAIL "control=%s" ASSIST_CONTROL_SUFFIX,
			       package->assistd->socket_path);
	if (assist_has_storage(&package->def, CONF_STORAGE_DATA))
		assist_environment_add(&envp, ASSIST_DETAIL "storage=yes");
	if (assistd_is_confined(package, package->service_def[service].word))
		assist_environment_add(&envp, ASSIST_DETAIL "confined=yes");
	return envp;
}

void assistd_helper_park(struct assistd_package *package, u16 service, const char *cgroup)
{
	char helper[BASE_PATH_MAX], note[ASSISTD_PATH_MAX];
	char *argv[] = { helper, (char *)"--run", note, (char *)"--ahead", NULL };

	assist_helper_path(helper, sizeof(helper));
	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, "", note);
	assistd_parked_add(package, cgroup, argv, environment_make(package, service, cgroup), true,
			   false);
}

int assistd_helper_spawn(struct assistd_package *package, u16 service, const char *cgroup,
			 const char *cmd)
{
	struct assistd_process *process = &package->service[service];
	char helper[BASE_PATH_MAX], note[ASSISTD_PATH_MAX];
	char *argv[] = { helper, (char *)"--run", note, NULL };
	char **envp = environment_make(package, service, cgroup);
	const struct assist_head *start = package->message;
	bool arrives = package->phase == ASSISTD_STARTING && start->number &&
		       !package->restarts[service];
	int fd = -1, err = 0;

	assist_helper_path(helper, sizeof(helper));
	assistd_notes_prepare(package);
	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, "", note);
	/* cmservice confines a command itself, after it has set the limits. */
	process->confined = false;
	if (arrives)
		assist_environment_add(&envp, ASSIST_MIGRATION_ATTEMPT "=%d", start->number);
	if (package->service_def[service].scripted)
		assist_environment_add(&envp, ASSIST_DETAIL "cmd=%s", cmd);
	if (!envp)
		return -ENOMEM;
	if (arrives)
		assistd_migrate_resume(package, start->number, note, envp);
	if ((package->phase == ASSISTD_UP && !assistd_amend_has(package, service)) ||
	    package->restarts[service])
		assistd_helper_coming_set(package, service, true);
	if (package->awaited == process)
		err = ready_watch(package, &fd);
	if (!err)
		err = assistd_process_spawn_with(process, cgroup, argv, envp, fd);
	if (fd >= 0)
		close(fd);
	assist_environment_free(envp);
	return err;
}

enum pkg_outcome assistd_helper_stop(struct assistd_package *package, u16 service)
{
	char note[ASSISTD_PATH_MAX];

	/* A kill before a restart is no part of this halt. */
	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_KILLED_SUFFIX, note);
	unlink(note);
	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, "", note);
	return assistd_helper_step(package, "--stop", note,
				   assistd_environment_make(package, PKG_NOBODY),
				   package->service[service].pidfd);
}

bool assistd_helper_spares(int status)
{
	return status == ASSIST_CAUSE_STATUS(ASSIST_CAUSE_MONITOR);
}

bool assistd_helper_stops_first(const struct assistd_package *package, u16 service)
{
	char note[ASSISTD_PATH_MAX];

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, "", note);
	return assist_step_detail(&package->def, package->service_def[service].word, "ocf_agent") &&
	       !access(note, F_OK);
}

int assistd_helper_status(struct assistd_package *package, u16 service, int status)
{
	const char *name = package->service_def[service].name;
	char path[ASSISTD_PATH_MAX], *text;
	ssize_t length;

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_WHY_SUFFIX, path);
	length = base_file_read(path, 1024, &text);
	if (length < 0)
		return status;
	unlink(path);
	assist_field_clean(text);
	if (length > 2 && assistd_amend_has(package, service)) {
		assistd_step_send(package, "service %s: %s", name, text + 2);
	} else if (length > 2 && text[0] > '0' && text[0] < '0' + ASSIST_CAUSES) {
		status = ASSIST_CAUSE_STATUS(text[0] - '0');
		assistd_record(package, "service-failed", "service=%s why=\"%.*s\"", name,
			       ASSIST_WHY_MAX, text + 2);
		if (package->phase == ASSISTD_STARTING)
			assistd_step_send(package, "service %s: %s", name, text + 2);
		else if (package->phase == ASSISTD_UP && text[0] == '0' + ASSIST_CAUSE_START)
			assistd_output_tail(package, ASSIST_OUTPUT_START);
	}
	free(text);
	return status;
}
