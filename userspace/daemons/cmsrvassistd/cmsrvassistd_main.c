// SPDX-License-Identifier: GPL-2.0-or-later
/* cmsrvassistd: options, directories, event loop. */
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_control.h"
#include "cmsrvassistd_freeze.h"
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_rotate.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd_watch.h"

#include <base/base_log.h>
#include <base/base_notify.h>
#include <base/base_option.h>
#include <base/base_pause.h>
#include <ipc/ipc.h>
#include <storage/mounts.h>

#include <signal.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <systemd/sd-daemon.h>

static const char usage[] =
	"usage: cmsrvassistd [--socket PATH] [--state-dir DIR] [--cgroup DIR]\n"
	"Runs package scripts and services for cmcld.\n"
	"  --socket PATH    where cmcld connects (default " ASSIST_SOCKET ")\n"
	"  --state-dir DIR  what survives a restart (default " ASSIST_STATE_DIR ")\n"
	"  --cgroup DIR     directory of the cgroup v2 tree (default: its own)\n"
	"Example: systemctl status tocsin-cmsrvassistd   # shows every service's tree\n";

/* Return: -1 to go on, else the exit code. */
static int options_take(struct assistd *assistd, int argc, char **argv)
{
	const char *socket = ASSIST_SOCKET, *state = ASSIST_STATE_DIR, *cgroup = "";
	const struct base_option known[] = {
		{ "socket", &socket, NULL },
		{ "state-dir", &state, NULL },
		{ "cgroup", &cgroup, NULL },
		{ }
	};
	int code = base_options_read(argc, argv, known, usage);

	if (code >= 0)
		return code;
	if (!base_str_copy(assistd->socket_path, ASSISTD_PATH_MAX, socket) &&
	    !base_str_copy(assistd->state_dir, ASSISTD_PATH_MAX, state) &&
	    !base_str_copy(assistd->cgroup, ASSISTD_PATH_MAX, cgroup))
		return -1;
	base_log(BASE_LOG_ERROR, "a path is longer than %d characters", ASSISTD_PATH_MAX - 1);
	return 2;
}

static int directory_make(const char *path)
{
	char part[ASSISTD_PATH_MAX];

	for (const char *at = strchr(path + 1, '/'); ; at = strchr(at + 1, '/')) {
		base_str_print(part, sizeof(part), "%.*s", at ? (int)(at - path) :
			       (int)strlen(path), path);
		if (mkdir(part, 0755) && errno != EEXIST)
			return -errno;
		if (!at)
			return 0;
	}
}

static int cgroups_find(struct assistd *assistd)
{
	char root[ASSISTD_PATH_MAX];
	int err;

	if (assistd->cgroup[0]) {
		base_str_print(assistd->limited_cgroup, ASSISTD_PATH_MAX, "%s/limited",
			       assistd->cgroup);
		return 0;
	}
	err = assistd_cgroup_mount(root, sizeof(root));
	if (err)
		return err;
	base_str_print(assistd->limited_cgroup, ASSISTD_PATH_MAX, "%s/tocsin", root);
	return assistd_cgroup_base(assistd->cgroup, sizeof(assistd->cgroup));
}

/* Confined scripts need shared mounts (assist_confine.h). A container's root may be private. */
static void mounts_share(void)
{
	const struct mount_entry *root;
	struct mounts mounts;

	if (sd_booted() <= 0 || mounts_read(&mounts, "/proc/self/mountinfo"))
		return;
	root = mounts_at(&mounts, "/");
	if (!root || !root->shared)
		mount(NULL, "/", NULL, MS_SHARED | MS_REC, NULL);
	mounts_free(&mounts);
}

static int prepare(struct assistd *assistd)
{
	int err = directory_make(assistd->state_dir);
	bool pauses = !base_pause_follow();

	if (err) {
		base_log(BASE_LOG_CRITICAL, "%s: %s", assistd->state_dir, strerror(-err));
		return err;
	}
	err = cgroups_find(assistd);
	if (err) {
		base_log(BASE_LOG_CRITICAL, "no cgroup v2 hierarchy: services could not be stopped "
			 "with all their processes; boot with systemd.unified_cgroup_hierarchy=1");
		return err;
	}
	err = sd_event_default(&assistd->event);
	if (err < 0)
		return err;
	assistd_barrier_inherit(assistd);
	mounts_share();
	assistd_state_load(assistd);
	assistd_sessions_recall(assistd);
	if (pauses)
		assistd_freeze_open(assistd);
	assistd_watch_open(assistd);
	assistd_monitor_open(assistd);
	err = assistd_rotate_start(assistd, ASSISTD_ROTATE_US);
	if (err < 0)
		return err;
	assistd_control_open(assistd);
	err = assistd_socket_open(assistd);
	if (err)
		base_log(BASE_LOG_CRITICAL, "%s: %s", assistd->socket_path, strerror(-err));
	return err;
}

/* Blocked signals end the loop; services go on, a new cmsrvassistd finds them. */
static int signals_take(struct assistd *assistd)
{
	sigset_t set;
	int err;

	sigemptyset(&set);
	sigaddset(&set, SIGTERM);
	sigaddset(&set, SIGINT);
	if (sigprocmask(SIG_BLOCK, &set, NULL))
		return -errno;
	err = sd_event_add_signal(assistd->event, NULL, SIGTERM, NULL, NULL);
	if (err >= 0)
		err = sd_event_add_signal(assistd->event, NULL, SIGINT, NULL, NULL);
	return err < 0 ? err : 0;
}

int main(int argc, char **argv)
{
	static struct assistd assistd = {
		.lvm_socket = IPC_SOCKET_CMLVMD,
		.tape_socket = IPC_SOCKET_CMTAPED,
		.listen_fd = -1,
		.client_fd = -1,
	};
	int err;

	base_files_raise();
	base_log_start("cmsrvassistd", BASE_LOG_INFO);
	err = options_take(&assistd, argc, argv);
	if (err >= 0)
		return err;
	signal(SIGPIPE, SIG_IGN);
	err = prepare(&assistd);
	if (!err)
		err = signals_take(&assistd);
	if (err)
		return 1;
	base_notify_watchdog(assistd.event);
	base_notify("READY=1\nSTATUS=Waiting for cmcld");
	err = sd_event_loop(assistd.event);
	assistd_barrier_bequeath(&assistd);
	assistd_journal_flush();
	assistd_socket_close(&assistd);
	return err < 0 ? 1 : 0;
}
