// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs the listeners, says what a halt waits for, and tells cmcld when it has waited too long. */
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_stall.h"
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_silence.h"
#include "cmsrvassistd_socket.h"

#include <base/base.h>
#include <base/base_log.h>
#include <conf/conf_item.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

#define SAY_S		3	/* a shorter silence is not reported */
#define REVIEW_US	(2ULL * 1000000)

/* @process must be first. @said: the log has the silence; @told: cmcld has the stall */
struct assistd_stall {
	struct assistd_process process;
	sd_event_source *source;
	int fd;
	u32 seconds;
	bool said;
	bool told;
	char cgroup[ASSISTD_PATH_MAX];
};

static sd_event_source *review_timer;

static bool going_down(const struct assistd_package *package)
{
	return package->phase == ASSISTD_HALTING || package->phase == ASSISTD_UNDOING;
}

bool assistd_stall_silent(const struct assistd_package *package)
{
	return package->down.stall && package->down.stall->seconds;
}

/* Without a failure before the halt, the storage may just be changing paths. */
static u64 limit_ms(const struct assistd_package *package)
{
	bool failed = going_down(package) && package->halt_reason == PKG_HALT_FAILURE;

	return assistd_setting(package, "storage_halt_timeout", CONF_STORAGE_HALT_MS) +
	       (failed ? 0 : assistd_setting(package, "storage_check_timeout",
					     CONF_STORAGE_TIMEOUT_NS / BASE_NS_PER_MS));
}

static void tell(struct assistd_package *package, enum assist_stall stalled)
{
	struct assist_message message = { .head = {
		.type = ASSIST_STALL, .slot = package->slot, .run = package->run,
		.number = stalled }, .package.name = package->def.name };

	if (stalled || package->down.stall->told)
		assistd_send(package->assistd, &message);
	package->down.stall->told = stalled;
}

/* A critical message makes journald write to its disk: a reset may follow. */
static void say(struct assistd_package *package, const char *what)
{
	char doing[sizeof(package->down.doing)];

	memcpy(doing, package->down.doing, sizeof(doing));
	package->down.stall->said = true;
	assistd_record(package, "storage-silent", "text=\"%.80s: %.140s does not answer\"", doing,
		       what);
	base_log(BASE_LOG_CRITICAL, "package %s: its halt hangs at \"%s\": %s does not answer",
		 package->def.name, doing, what);
	assistd_step_send(package, "%s: %s does not answer", doing, what);
	memcpy(package->down.doing, doing, sizeof(doing));
}

static void heard(struct assistd_package *package, const struct assistd_silence *silence)
{
	struct assistd_stall *stall = package->down.stall;
	bool stalled = silence->seconds * 1000ULL >= limit_ms(package);
	bool over = stall->seconds && !silence->seconds;

	stall->seconds = silence->seconds;
	if (going_down(package) && !stall->said && (stall->seconds >= SAY_S || stalled))
		say(package, silence->what);
	tell(package, stalled ? ASSIST_STALL_TOO_LONG :
		      stall->seconds >= SAY_S ? ASSIST_STALL_BEGUN : ASSIST_STALL_NONE);
	if (!over || !going_down(package))
		return;
	if (stall->said)
		assistd_record(package, "storage", "text=\"its storage answers again\"");
	stall->said = false;
	assistd_package_resume(package);
}

static int readable(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd_silence silence;

	if (read(fd, &silence, sizeof(silence)) == sizeof(silence))
		heard(data, &silence);
	else if (events & EPOLLHUP)
		sd_event_source_set_enabled(source, SD_EVENT_OFF);
	return 0;
}

void assistd_stall_end(struct assistd_package *package)
{
	struct assistd_stall *stall = package->down.stall;
	char all[ASSISTD_PATH_MAX];

	if (!stall)
		return;
	tell(package, ASSIST_STALL_NONE);
	package->down.stall = NULL;
	assistd_cgroup_kill(stall->cgroup);
	assistd_process_forget(&stall->process);
	sd_event_source_disable_unref(stall->source);
	close(stall->fd);
	free(stall);
	assistd_batch_path(package, all, sizeof(all));
	assist_cgroup_remove(all);
}

/* Somebody has killed it. The next review starts another. */
static void listener_ended(struct assistd_process *process, int status)
{
	struct assistd_package *package = process->package;

	assistd_stall_end(package);
	if (going_down(package))
		assistd_package_resume(package);
}

static void listener_start(struct assistd_package *package)
{
	struct assistd_stall *stall;
	int ends[2], err;

	if (package->down.stall || !assist_has_storage(&package->def, CONF_STORAGE_DATA))
		return;
	stall = calloc(1, sizeof(*stall));
	if (!stall || pipe2(ends, O_CLOEXEC | O_NONBLOCK)) {
		free(stall);
		return;
	}
	package->down.stall = stall;
	stall->fd = ends[0];
	stall->process = (struct assistd_process){
		.package = package, .service = PKG_NOBODY, .pidfd = -1, .ended = listener_ended };
	err = assistd_batch_call(&stall->process, stall->cgroup, assistd_silence_listen, package,
				 ends[1]);
	close(ends[1]);
	if (err || sd_event_add_io(package->assistd->event, &stall->source, stall->fd, EPOLLIN,
				   readable, package) < 0)
		assistd_stall_end(package);
}

/*
 * A slow halt may hang on the storage of a package that it needs, and that is still up for this
 * very reason. So all packages are listened to; cmcld knows which of them are to halt.
 */
static int review(sd_event_source *source, u64 usec, void *data)
{
	struct assistd *assistd = data;
	bool any = false;

	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		any |= going_down(p);
	for (struct assistd_package *p = assistd->packages; p; p = p->next) {
		char all[ASSISTD_PATH_MAX];

		if (any && (going_down(p) || p->phase == ASSISTD_UP)) {
			listener_start(p);
		} else if (p->down.stall) {
			assistd_stall_end(p);
		} else if (p->phase == ASSISTD_IDLE) {
			/* Its listener was still alive when the halt ended. */
			assistd_batch_path(p, all, sizeof(all));
			assist_cgroup_remove(all);
		}
	}
	if (!any || sd_event_source_set_time_relative(source, REVIEW_US) < 0 ||
	    sd_event_source_set_enabled(source, SD_EVENT_ONESHOT) < 0)
		review_timer = sd_event_source_disable_unref(review_timer);
	return 0;
}

void assistd_stall_begin(struct assistd_package *package)
{
	struct assistd *assistd = package->assistd;

	listener_start(package);
	if (!review_timer &&
	    sd_event_add_time_relative(assistd->event, &review_timer, CLOCK_BOOTTIME,
				       REVIEW_US, 1000, review, assistd) < 0)
		base_log(BASE_LOG_ERROR, "package %s: cannot set a timer", package->def.name);
}
