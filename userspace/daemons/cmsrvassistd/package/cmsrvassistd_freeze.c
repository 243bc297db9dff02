// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The gates alone keep the data safe. Freezing keeps applications from giving up meanwhile, so a
 * process that it misses does no harm to other nodes.
 */
#include "cmsrvassistd_freeze.h"
#include "cmsrvassistd_again.h"
#include "cmsrvassistd_announce.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_purge.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_watch.h"

#include <assist/assist_frozen.h>
#include <assist/assist_tag.h>
#include <assist/assist_unit.h>
#include <base/base_log.h>
#include <base/base_notify.h>
#include <base/base_pause.h>

#include <glob.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define PATTERNS_MAX	(1 << 20)
#define GLANCE_MS	20
#define GLANCES_PER_PET	50
/* After a start in a pause cmcld must get its answer first, or it gives the packages up. */
#define HELLO_US	(2 * 1000000)

/* How far the packages' clock was behind when the timers were last postponed. */
static u64 behind_ns;

/* @again: all were listed before, so a cgroup that is frozen already needs nothing */
struct order {
	const struct assistd *assistd;
	const char *package;
	bool frozen, again;
};

static bool one_freeze(const char *cgroup, void *arg)
{
	const struct order *order = arg;
	char by[BASE_PATH_MAX];

	if (order->again && order->frozen && assist_frozen_by(cgroup, by))
		return true;
	if (order->frozen && !access(cgroup, F_OK))
		assist_frozen_add(order->assistd->state_dir, order->package, cgroup);
	assistd_cgroup_freeze(cgroup, order->frozen);
	return true;
}

static void listed_thaw(const char *package, const char *cgroup, void *remains)
{
	char by[BASE_PATH_MAX];

	assistd_cgroup_freeze(cgroup, false);
	*(bool *)remains |= assist_frozen_by(cgroup, by);
}

/* The list stays while something in it is frozen, so that cmcld reports that. */
static void list_thaw(const struct assistd *assistd)
{
	bool remains = false;

	assist_frozen_visit(assistd->state_dir, listed_thaw, &remains);
	if (!remains)
		assist_frozen_clear(assistd->state_dir);
}

/* Return: NULL, or a text that the caller frees. */
static char *patterns_read(const struct assistd_package *package, u16 service)
{
	char path[ASSISTD_PATH_MAX], *text;

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_FREEZE_SUFFIX, path);
	return base_file_read(path, PATTERNS_MAX, &text) < 0 ? NULL : text;
}

static void patterns_visit(char *text, bool (*visit)(const char *cgroup, void *arg), void *arg)
{
	char path[ASSISTD_PATH_MAX];

	for (const char *line; (line = strsep(&text, "\n")); ) {
		glob_t found = { 0 };

		base_str_print(path, sizeof(path), "%s%s", assist_cgroup_root(), line);
		if (strlen(line) > 1)
			glob(path, GLOB_BRACE | GLOB_NOESCAPE | GLOB_NOSORT, NULL, &found);
		for (size_t i = 0; i < found.gl_pathc; i++)
			visit(found.gl_pathv[i], arg);
		globfree(&found);
	}
}

void assistd_unit_cgroups(const struct assistd_package *package, u16 service,
			  bool (*visit)(const char *cgroup, void *arg), void *arg)
{
	char *text = patterns_read(package, service);

	patterns_visit(text, visit, arg);
	free(text);
}

static void unit_freeze(const struct assistd_package *package, u16 service, struct order order)
{
	char *text = patterns_read(package, service);

	order.frozen &= text && *text != ASSIST_THAW_ONLY;
	patterns_visit(text, one_freeze, &order);
	free(text);
}

/* systemd's timers go on in an isolation. */
static void new_jobs_freeze(const struct assistd *assistd)
{
	for (const struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; p->phase != ASSISTD_IDLE && i < p->service_count; i++)
			unit_freeze(p, i, (struct order){ assistd, p->def.name, true, true });
}

static void packages_freeze(const struct assistd *assistd, bool frozen)
{
	struct order order = { assistd, "", frozen, false };
	char path[ASSISTD_PATH_MAX];

	/* It would find all paths dead behind the gates, and fail writes after no_path_retry. */
	base_str_print(path, sizeof(path), "%s/system.slice/multipathd.service",
		       assist_cgroup_root());
	one_freeze(path, &order);
	for (const struct assistd_package *p = assistd->packages; p; p = p->next) {
		if (frozen && p->phase == ASSISTD_IDLE)
			continue;
		order.package = p->def.name;
		assistd_cgroup_path(p, NULL, path, sizeof(path));
		one_freeze(path, &order);
		assistd_batch_path(p, path, sizeof(path));
		one_freeze(path, &order);
		for (u16 i = 0; i < p->service_count; i++)
			unit_freeze(p, i, order);
	}
	if (!frozen)
		list_thaw(assistd);
}

static void postpone(sd_event_source *timer, u64 by_us)
{
	u64 due_us;

	if (timer && sd_event_source_get_time(timer, &due_us) >= 0 && due_us < UINT64_MAX - by_us)
		sd_event_source_set_time(timer, due_us + by_us);
}

/* A switch that has restarted has forgotten where the addresses are. */
static void package_resume(struct assistd_package *package, u64 paused_us)
{
	postpone(package->timer, paused_us);
	postpone(package->term_timer, paused_us);
	for (u16 i = 0; package->batch && i < package->batch->count; i++)
		postpone(package->batch->job[i].deadline, paused_us);
	for (u16 i = 0; i < package->service_count; i++)
		postpone(assistd_again_timer(&package->service[i]), paused_us);
	for (u16 i = 0; i < package->address_count; i++)
		if (assistd_address_due(package, i))
			assistd_announce_start(package, i);
}

static u64 behind_now_ns(void)
{
	u64 now_ns = base_pause_clock_ns();

	return base_clock_machine_ns() - now_ns;
}

static bool is_told_to_end(void)
{
	sigset_t pending;

	return !sigpending(&pending) && sigismember(&pending, SIGTERM);
}

/* A killed process runs no instruction of its own, so the thaw only serves the stops. */
static void pause_end_by_purge(struct assistd *assistd)
{
	behind_ns = behind_now_ns();
	if (base_purge_state() != BASE_PURGE_ASKED || assistd->purges)
		return;
	assistd_socket_disown(assistd);
	if (!assistd_purge_kill(assistd))
		return;
	base_log(BASE_LOG_NOTICE, "this node is excluded: its packages are killed");
	packages_freeze(assistd, false);
	assistd_purge_begin(assistd);
}

/* The loop does not run meanwhile: a step or a package's log could block on a shut disk. */
static int pause_follow(sd_event_source *source, u64 usec, void *data)
{
	struct assistd *assistd = data;
	u64 before_ns = behind_ns;

	if (base_pause_holds()) {
		packages_freeze(assistd, true);
		base_log(BASE_LOG_NOTICE, "this node is isolated: its packages are frozen");
		for (unsigned int i = 0; base_pause_holds(); i++) {
			/* The packages stay frozen, and the next daemon thaws them. */
			if (is_told_to_end())
				return sd_event_exit(assistd->event, 0);
			if (!(i % GLANCES_PER_PET)) {
				base_notify("WATCHDOG=1");
				new_jobs_freeze(assistd);
			}
			poll(NULL, 0, GLANCE_MS);
		}
		if (!base_purge_state())
			base_log(BASE_LOG_NOTICE, "the isolation is over: the packages go on");
	}
	if (base_purge_state()) {
		pause_end_by_purge(assistd);
		return 0;
	}
	packages_freeze(assistd, false);
	behind_ns = behind_now_ns();
	if (behind_ns < before_ns + BASE_NS_PER_MS)
		return 0;
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		package_resume(p, (behind_ns - before_ns) / BASE_NS_PER_US);
	return 0;
}

static int on_change(sd_event_source *source, const struct inotify_event *event, void *data)
{
	return pause_follow(source, 0, data);
}

void assistd_freeze_open(struct assistd *assistd)
{
	static sd_event_source *watch;
	int err = sd_event_add_inotify(assistd->event, &watch, BASE_PAUSE_FILE, IN_ATTRIB,
				       on_change, assistd);

	behind_ns = behind_now_ns();
	if (err >= 0)
		err = sd_event_source_set_priority(watch, SD_EVENT_PRIORITY_IMPORTANT);
	if (base_purge_state() == BASE_PURGE_ASKED)
		base_purge_set(BASE_PURGE_FAILED, "cmsrvassistd has restarted meanwhile");
	/* The daemon before may have been killed in a pause. */
	packages_freeze(assistd, (err >= 0 && base_pause_holds()) ||
			base_purge_state() == BASE_PURGE_FAILED);
	if (err >= 0 && base_pause_holds())
		err = sd_event_add_time_relative(assistd->event, NULL, CLOCK_BOOTTIME, HELLO_US,
						 1000, pause_follow, assistd);
	if (err < 0)
		base_log(BASE_LOG_WARNING, BASE_PAUSE_FILE ": %s: packages are not frozen while "
			 "this node is isolated", strerror(-err));
}
