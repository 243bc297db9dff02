// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each package with storage has a watch while it is up, or has left something behind; a standby
 * has one while it answers an ASSIST_CHECK.  A watch begins a round of checks each interval, and
 * is surveyed again when a check ends or the mount table changes.
 */
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_survey.h"
#include "cmsrvassistd_table.h"

#include <base/base_log.h>
#include <base/base_pause.h>
#include <conf/conf_item.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <time.h>

/* Events within this time share one survey. */
#define GATHER_NS	(20 * BASE_NS_PER_MS)
/* The interval while storage is down, and how often the deadlines of checks are looked at. */
#define URGENT_NS	BASE_NS_PER_S
/* The highest latency is reported until this period and the next have ended. */
#define PEAK_NS		(24 * 3600 * BASE_NS_PER_S)
/* A silence is reported after this time. */
#define SILENT_NS	(5 * BASE_NS_PER_S)
/* The failure of a service waits so long for a round of checks. NFS needs SILENT_NS twice. */
#define DOUBT_NS	(15 * BASE_NS_PER_S)
/* Services get so long to recover when their storage has returned. */
#define RECOVER_NS	(15 * BASE_NS_PER_S)

/**
 * struct watch
 * @package: NULL: a standby's; then @def points into @bytes
 * @begun_ns: of the present round; results count for it from @since_ns on
 * @surveyed_ns, @due_ns: of the last survey, and of the next
 * @broken_ns: when the storage was found broken; 0: it is not
 * @early: as @survey, but with SILENT_NS as the timeout; @away_ns: when it last found a loss
 * @doubt_ns: a service has failed then, and waits for this round; @judged_ns: the last such wait
 *	ended then
 * @hurts: a service has failed in this outage
 * @held: the services whose end, with @status, waits for this round
 * @peak_ms, @gate_peak_ms: the highest latency since @peak_ns, and in the period before
 * @told: cmcld has @told_state and @told_report; @told_ns: the round that they are of
 */
struct watch {
	struct watch *next;
	struct assistd_package *package;
	const struct assist_package *def;
	void *bytes;
	u32 run;
	u64 begun_ns;
	u64 since_ns;
	u64 surveyed_ns;
	u64 due_ns;
	u64 broken_ns;
	struct assistd_survey survey;
	struct assistd_survey early;
	u64 away_ns;
	u64 doubt_ns;
	u64 judged_ns;
	bool hurts;
	u32 held;
	int status[CONF_SERVICES_MAX];
	u32 peak_ms[2], gate_peak_ms[2];
	u64 peak_ns;
	bool told;
	u64 told_ns;
	enum pkg_storage told_state;
	struct assist_storage told_report;
	struct assist_writes told_writes;
};

struct assistd_monitor {
	struct diskcheck *checks;
	sd_event_source *timer;
	u64 timer_ns;
	struct watch *watches;
};

static u64 setting_ns(const struct assist_package *def, const char *name, u64 usual_ns)
{
	const char *text = assist_setting(def, name);
	u64 ms;

	return text && !base_str_u64(text, 0, UINT32_MAX, &ms) ? ms * BASE_NS_PER_MS : usual_ns;
}

static u64 interval_ns(const struct assist_package *def)
{
	return setting_ns(def, "storage_check_interval", CONF_STORAGE_INTERVAL_NS);
}

bool assistd_monitor_enabled(const struct assist_package *def)
{
	return interval_ns(def) != 0;
}

static void prefix_print(const char *package, char *out, size_t size)
{
	base_str_print(out, size, "pkg %s ", package);
}

static void wake(struct assistd_monitor *monitor, struct watch *watch, u64 at_ns)
{
	u64 now_ns = base_clock_ns();

	if (at_ns < watch->due_ns)
		watch->due_ns = at_ns;
	if (at_ns >= monitor->timer_ns)
		return;
	monitor->timer_ns = at_ns;
	if (sd_event_source_set_time_relative(monitor->timer, at_ns > now_ns ?
					      (at_ns - now_ns) / BASE_NS_PER_US + 1 : 0) < 0 ||
	    sd_event_source_set_enabled(monitor->timer, SD_EVENT_ONESHOT) < 0)
		base_log(BASE_LOG_ERROR, "cannot set the timer for the checks of storage");
}

/* ---- reports ---- */

static void send_report(struct assistd *assistd, const char *name, u32 run, enum pkg_storage state,
			const struct assist_storage *report, const struct assist_writes *writes)
{
	struct assist_message message = {
		.head = { .type = ASSIST_STORAGE, .run = run, .number = (s32)state },
		.package.name = name, .storage = *report,
	};

	if (writes)
		message.writes = *writes;
	if (!assistd->ready_due)
		assistd_send(assistd, &message);
}

static u32 peak_update(u32 peak[2], u32 ms, bool new_period)
{
	if (new_period) {
		peak[1] = peak[0];
		peak[0] = 0;
	}
	if (ms > peak[0])
		peak[0] = ms;
	return peak[0] > peak[1] ? peak[0] : peak[1];
}

static struct assist_writes writes_update(struct watch *watch)
{
	struct assist_writes writes = watch->survey.writes;
	bool new_period = watch->surveyed_ns >= watch->peak_ns + PEAK_NS;

	if (new_period)
		watch->peak_ns = watch->surveyed_ns;
	writes.latency_ms = peak_update(watch->peak_ms, writes.latency_ms, new_period);
	writes.gate_ms = peak_update(watch->gate_peak_ms, writes.gate_ms, new_period);
	if (!watch->survey.writes.gate_ms || watch->package->phase != ASSISTD_UP)
		writes.gate_ms = 0;
	if (writes.reserved || watch->package->phase != ASSISTD_UP)
		writes.latency_ms = 0;
	return writes;
}

/* cmcld needs each round's result while the disks are lost. */
static void tell(struct assistd *assistd, struct watch *watch, enum pkg_storage state,
		 const struct assist_storage *report)
{
	const struct assist_writes writes = writes_update(watch);
	bool news = strcmp(report->why, watch->told_report.why);

	if (watch->told && state == watch->told_state && !news &&
	    writes.reserved == watch->told_writes.reserved &&
	    writes.latency_ms == watch->told_writes.latency_ms &&
	    writes.gate_ms == watch->told_writes.gate_ms &&
	    !memcmp(report->up, watch->told_report.up, sizeof(report->up)) &&
	    (state != PKG_STORAGE_LOST || watch->told_ns == watch->begun_ns))
		return;
	/* Otherwise cmcld logs it. */
	if (news && !assistd->hello)
		base_log(report->why[0] ? BASE_LOG_ERROR : BASE_LOG_NOTICE, "package %s: %s",
			 watch->def->name, report->why[0] ? report->why : "its storage is back");
	watch->told = true;
	watch->told_ns = watch->begun_ns;
	watch->told_state = state;
	watch->told_report = *report;
	watch->told_writes = writes;
	send_report(assistd, watch->def->name, watch->run, state, report, &writes);
}

/* ---- surveys ---- */

/* Both surveys share the checks, so they differ only when one takes long. Return: it is away. */
static bool survey_early(struct watch *watch, struct assistd_look look, bool was_pending)
{
	if (was_pending && watch->survey.pending && watch->survey.state != PKG_STORAGE_LOST &&
	    look.round.timeout_ns > SILENT_NS) {
		look.round.timeout_ns = SILENT_NS;
		assistd_survey_run(&watch->early, &look);
	} else {
		watch->early = watch->survey;
	}
	return watch->early.state == PKG_STORAGE_LOST;
}

static void doubt_end(struct watch *watch)
{
	watch->doubt_ns = 0;
	watch->judged_ns = watch->surveyed_ns;
	for (; watch->held; watch->held &= watch->held - 1) {
		u16 service = (u16)__builtin_ctz(watch->held);

		assistd_service_exit_release(watch->package, service, watch->status[service]);
	}
}

/* A file system often fails because its disks have: they are read before it is called broken. */
static void survey_run(struct assistd *assistd, struct watch *watch, struct assistd_look *look)
{
	struct assistd_survey *survey = &watch->survey;
	bool was_pending = survey->pending, away;
	enum pkg_storage state;

	assistd_survey_run(survey, look);
	if (survey->state == PKG_STORAGE_BROKEN && !watch->broken_ns) {
		watch->broken_ns = watch->since_ns = look->round.since_ns = base_clock_ns();
		assistd_survey_run(survey, look);
	}
	state = survey->state;
	if (state != PKG_STORAGE_BROKEN)
		watch->broken_ns = 0;
	else if (survey->disks_pending && watch->told_state != PKG_STORAGE_BROKEN)
		state = PKG_STORAGE_UNKNOWN;
	away = survey_early(watch, *look, was_pending);
	watch->hurts = away && (watch->hurts || watch->doubt_ns);
	if (away)
		watch->away_ns = watch->surveyed_ns;
	if (away && state != PKG_STORAGE_LOST)
		state = watch->hurts ? PKG_STORAGE_LOST : PKG_STORAGE_SILENT;
	tell(assistd, watch, state, away ? &watch->early.report : &survey->report);
	if (watch->doubt_ns && (away || !watch->early.pending ||
				watch->surveyed_ns >= watch->doubt_ns + DOUBT_NS))
		doubt_end(watch);
}

/* Return: does the watch go on? */
static bool survey_package(struct assistd *assistd, struct watch *watch, struct assistd_look *look)
{
	static const struct assist_storage none;
	const struct assistd_package *package = watch->package;

	watch->run = package->run;
	if (package->phase == ASSISTD_STARTING)
		return true;
	if (package->phase == ASSISTD_UP && assistd_monitor_enabled(watch->def)) {
		survey_run(assistd, watch, look);
		return true;
	}
	if (package->phase == ASSISTD_UP || (package->phase == ASSISTD_IDLE && package->clean)) {
		send_report(assistd, watch->def->name, watch->run, package->phase == ASSISTD_UP ?
			    PKG_STORAGE_OK : PKG_STORAGE_UNKNOWN, &none, NULL);
		return false;
	}
	/* What was silent stays down. */
	if (watch->early.state == PKG_STORAGE_LOST)
		watch->survey = watch->early;
	watch->early.state = PKG_STORAGE_UNKNOWN;
	assistd_survey_remains(&watch->survey, look);
	tell(assistd, watch, PKG_STORAGE_UNKNOWN, &watch->survey.report);
	return package->phase != ASSISTD_IDLE || watch->survey.pending ||
	       memcmp(watch->survey.report.up, none.up, sizeof(none.up));
}

static bool survey_standby(struct assistd *assistd, struct watch *watch, struct assistd_look *look)
{
	const struct assistd_package *package = assistd_package_find(assistd, watch->def->name);

	assistd_survey_standby(&watch->survey, look, !package || package->phase == ASSISTD_IDLE);
	if (watch->survey.pending && watch->survey.state != PKG_STORAGE_LOST)
		return true;
	send_report(assistd, watch->def->name, 0, watch->survey.state, &watch->survey.report, NULL);
	return false;
}

/* A standby's checks must all end in one round, and each may take longer than an interval. */
static u64 round_ns(const struct watch *watch)
{
	u64 usual_ns = interval_ns(watch->def) ?: CONF_STORAGE_INTERVAL_NS;
	bool down = watch->early.state == PKG_STORAGE_LOST ||
		    watch->survey.state == PKG_STORAGE_BROKEN;

	if (!watch->package)
		return CONF_STORAGE_TIMEOUT_NS;
	return down && usual_ns > URGENT_NS ? URGENT_NS : usual_ns;
}

static bool watch_survey(struct assistd *assistd, struct watch *watch, const struct mounts *mounts)
{
	struct assistd_look look = { .assistd = assistd, .def = watch->def, .mounts = mounts };
	u64 now_ns = base_clock_ns();
	bool goes_on;

	/* Results that no survey has seen yet count for the new round. */
	if (now_ns >= watch->begun_ns + round_ns(watch)) {
		watch->begun_ns = now_ns;
		watch->since_ns = watch->survey.pending ? watch->surveyed_ns : now_ns;
	}
	watch->surveyed_ns = now_ns;
	look.round = (struct diskcheck_round){ assistd->monitor->checks, watch->since_ns,
		setting_ns(watch->def, "storage_check_timeout", CONF_STORAGE_TIMEOUT_NS),
		NULL, NULL };
	prefix_print(watch->def->name, look.prefix, sizeof(look.prefix));
	goes_on = watch->package ? survey_package(assistd, watch, &look) :
				   survey_standby(assistd, watch, &look);
	watch->due_ns = watch->begun_ns + round_ns(watch);
	if (watch->survey.pending && watch->due_ns > now_ns + URGENT_NS)
		watch->due_ns = now_ns + URGENT_NS;
	return goes_on;
}

static void watch_remove(struct watch **link)
{
	struct watch *watch = *link;

	*link = watch->next;
	if (!watch->package)
		free((void *)watch->def);
	free(watch->bytes);
	free(watch);
}

static int on_timer(sd_event_source *source, u64 usec, void *data)
{
	struct assistd *assistd = data;
	struct assistd_monitor *monitor = assistd->monitor;
	u64 now_ns = base_clock_ns();
	struct mounts mounts;
	int err = mounts_read(&mounts, "/proc/self/mountinfo");

	monitor->timer_ns = UINT64_MAX;
	diskcheck_collect(monitor->checks);
	for (struct watch **link = &monitor->watches, *watch; (watch = *link); ) {
		if (watch->due_ns <= now_ns && err) {
			watch->due_ns = now_ns + URGENT_NS;
		} else if (watch->due_ns <= now_ns && watch->package && base_pause_recovers()) {
			/* A check that has met the shut gates must not count. */
			watch->since_ns = watch->surveyed_ns = now_ns;
			watch->due_ns = now_ns + URGENT_NS;
		} else if (watch->due_ns <= now_ns && !watch_survey(assistd, watch, &mounts)) {
			watch_remove(link);
			continue;
		}
		wake(monitor, watch, watch->due_ns);
		link = &watch->next;
	}
	mounts_free(&mounts);
	return 0;
}

static int on_check_end(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd_monitor *monitor = data;

	diskcheck_collect(monitor->checks);
	for (struct watch *watch = monitor->watches; watch; watch = watch->next)
		if (watch->survey.pending || watch->survey.report.why[0])
			wake(monitor, watch, base_clock_ns() + GATHER_NS);
	return 0;
}

static int on_mount_change(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd_monitor *monitor = data;

	for (struct watch *watch = monitor->watches; watch; watch = watch->next)
		wake(monitor, watch, base_clock_ns() + GATHER_NS);
	return 0;
}

/* ---- watches ---- */

static void watch_drop(struct assistd_monitor *monitor, const char *name, bool standby)
{
	for (struct watch **link = &monitor->watches; *link; link = &(*link)->next)
		if (standby == !(*link)->package && !strcmp((*link)->def->name, name)) {
			watch_remove(link);
			return;
		}
}

/* @delay_ns: until the first survey. */
static struct watch *watch_add(struct assistd_monitor *monitor, const struct assist_package *def,
			       u64 delay_ns)
{
	struct watch *watch = calloc(1, sizeof(*watch));

	if (!watch) {
		base_log(BASE_LOG_ERROR, "package %s: no memory to check its storage", def->name);
		return NULL;
	}
	watch->def = def;
	watch->begun_ns = watch->since_ns = base_clock_ns();
	watch->due_ns = UINT64_MAX;
	watch->next = monitor->watches;
	monitor->watches = watch;
	wake(monitor, watch, watch->since_ns + delay_ns);
	return watch;
}

static struct watch *watch_of(const struct assistd_package *package)
{
	struct watch *watch = package->assistd->monitor ? package->assistd->monitor->watches : NULL;

	while (watch && watch->package != package)
		watch = watch->next;
	return watch;
}

static void package_watch(struct assistd_package *package)
{
	struct assistd_monitor *monitor = package->assistd->monitor;
	const struct assist_package *def = assistd_amend_watched(package);
	struct watch *watch;

	if (!monitor || !assistd_survey_wanted(def))
		return;
	watch = watch_of(package);
	if (watch)
		wake(monitor, watch, base_clock_ns() + GATHER_NS);
	else if ((watch = watch_add(monitor, def, GATHER_NS)))
		watch->package = package;
}

void assistd_monitor_check(struct assistd *assistd, const struct assist_message *message,
			   const void *bytes, size_t length)
{
	static const struct assist_storage none;
	static struct assist_message copy;
	struct assist_package *def = malloc(sizeof(*def));
	void *own = malloc(length);
	struct watch *watch = NULL;
	const char *why;

	if (assistd->monitor)
		watch_drop(assistd->monitor, message->package.name, true);
	if (assistd->monitor && def && own && assistd_monitor_enabled(&message->package) &&
	    !assist_decode(&copy, memcpy(own, bytes, length), length, &why)) {
		*def = copy.package;
		watch = watch_add(assistd->monitor, def, 0);
	}
	if (watch) {
		watch->bytes = own;
		return;
	}
	free(def);
	free(own);
	send_report(assistd, message->package.name, 0, PKG_STORAGE_UNKNOWN, &none, NULL);
}

void assistd_monitor_tell_all(struct assistd *assistd)
{
	for (struct watch *watch = assistd->monitor ? assistd->monitor->watches : NULL; watch;
	     watch = watch->next) {
		watch->told = false;
		wake(assistd->monitor, watch, base_clock_ns());
	}
}

/* ---- services that fail ---- */

static struct watch *watch_of_run(const struct assistd_package *package)
{
	return package->phase == ASSISTD_UP && assistd_monitor_enabled(&package->def) ?
	       watch_of(package) : NULL;
}

static void doubt_begin(struct watch *watch)
{
	if (watch->doubt_ns)
		return;
	watch->doubt_ns = base_clock_ns();
	/* During an outage the rounds are short, and a new one would drop the news of its end. */
	if (watch->early.state != PKG_STORAGE_LOST)
		watch->begun_ns = watch->since_ns = watch->doubt_ns;
	wake(watch->package->assistd->monitor, watch, watch->doubt_ns);
}

enum assistd_verdict assistd_monitor_judge(const struct assistd_package *package, u64 failed_ns)
{
	struct watch *watch = watch_of_run(package);

	if (watch && watch->judged_ns < failed_ns) {
		doubt_begin(watch);
		return ASSISTD_VERDICT_PENDING;
	}
	return watch && watch->away_ns && failed_ns < watch->away_ns + RECOVER_NS ?
	       ASSISTD_STORAGE_AWAY : ASSISTD_STORAGE_THERE;
}

bool assistd_monitor_hold(const struct assistd_package *package, u16 service, int status)
{
	struct watch *watch = watch_of_run(package);

	if (!watch)
		return false;
	watch->held |= 1U << service;
	watch->status[service] = status;
	doubt_begin(watch);
	return true;
}

u32 assistd_monitor_held(const struct assistd_package *package)
{
	const struct watch *watch = watch_of_run(package);

	return watch ? watch->held : 0;
}

/* ---- the module ---- */

/* No check may keep a mount busy, or unseal a mount point of the next run. */
static void checks_cancel(const struct assistd_package *package)
{
	char prefix[CONF_NAME_MAX + 8];

	prefix_print(package->def.name, prefix, sizeof(prefix));
	diskcheck_cancel(package->assistd->monitor->checks, prefix);
}

static enum pkg_outcome watch_renew(struct assistd_package *package,
				    const struct assistd_step *step)
{
	if (!package->assistd->monitor)
		return PKG_OK;
	checks_cancel(package);
	watch_drop(package->assistd->monitor, package->def.name, false);
	if (package->phase != ASSISTD_IDLE)
		package_watch(package);
	return PKG_OK;
}

void assistd_monitor_renew(struct assistd_package *package)
{
	struct watch *watch = watch_of(package);

	if (watch)
		doubt_end(watch);
	watch_renew(package, NULL);
}

static enum pkg_outcome watch_down(struct assistd_package *package, const struct assistd_step *step)
{
	if (!package->assistd->monitor)
		return PKG_OK;
	checks_cancel(package);
	package_watch(package);
	return PKG_OK;
}

const struct assistd_module assistd_module_monitor = {
	.type = "", .lasting = true, .up = watch_renew, .down = watch_down,
};

static int sources_add(struct assistd *assistd, struct assistd_monitor *monitor)
{
	int fd = open("/proc/self/mountinfo", O_RDONLY | O_CLOEXEC), err = fd < 0 ? -errno : 0;

	if (!err)
		err = sd_event_add_time(assistd->event, &monitor->timer, CLOCK_BOOTTIME, UINT64_MAX,
					1000, on_timer, assistd);
	if (err >= 0)
		err = sd_event_add_io(assistd->event, NULL, diskcheck_fd(monitor->checks), EPOLLIN,
				      on_check_end, monitor);
	if (err >= 0)
		err = sd_event_add_io(assistd->event, NULL, fd, EPOLLPRI, on_mount_change, monitor);
	return err < 0 ? err : 0;
}

int assistd_monitor_open(struct assistd *assistd)
{
	static struct assistd_monitor monitor;
	int err;

	monitor = (struct assistd_monitor){ .checks = diskcheck_create("/sys", "/dev"),
					    .timer_ns = UINT64_MAX };
	err = monitor.checks ? sources_add(assistd, &monitor) : -errno;
	if (err) {
		base_log(BASE_LOG_ERROR, "storage cannot be watched: %s", strerror(-err));
		return err;
	}
	assistd->monitor = &monitor;
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		package_watch(p);
	return 0;
}
