// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_pet.h"

#include <inttypes.h>
#include <stdlib.h>

#include <member/member_pause.h>

#include "cmcld_feeder.h"
#include "cmcld_log.h"
#include "cmcld_publish.h"
#include "cmcld_realtime.h"
#include "cmcld_standin.h"
#include "cmcld_watchdog.h"

#define PETS_PER_TIMEOUT	16
#define PERIOD_NS_MAX		(500 * BASE_NS_PER_MS)
/* A driver that takes this part of the watchdog's time to be fed is worth a warning. */
#define SLOW_DIVISOR		4
/* Of one request to the kernel: after that it is cmcld that hangs. */
#define STANDIN_NS_MAX		(30 * BASE_NS_PER_S)

struct cmcld_pet {
	int timer;
	bool armed;
	u64 period_ns;
	u64 due_ns;
	u64 warn_ns;
	u64 late_max_ns;
	int feed_err;			/* the feeder's */
	bool watchdog_told;
	struct cmcld_standin *standin;
	struct cmcld_feeder *feeder;
};

/* Time for which the kernel kept it waiting has a line of its own, with its own remedy. */
static void late_check(struct cmcld *cmcld, u64 now_ns)
{
	struct cmcld_pet *pet = cmcld->pet;
	u64 due_ns = pet->due_ns + cmcld_kernel_waited_ns(cmcld->kernel);
	u64 late = now_ns > due_ns ? now_ns - due_ns : 0;

	if (late > pet->late_max_ns)
		pet->late_max_ns = late;
	if (late <= pet->warn_ns)
		return;
	cmcld_log(LOG_WARNING, "Warning: cmcld was unable to run for the last %" PRIu64
		  ".%" PRIu64 " seconds. MEMBER_TIMEOUT leaves little reserve for that; tocsin "
		  "check -v prints a value that fits. Look for a real-time process or an "
		  "overloaded host.",
		  (u64)(late / BASE_NS_PER_S),
		  (u64)(late % BASE_NS_PER_S / (100 * BASE_NS_PER_MS)));
	cmcld_event("late", "late_ns=%" PRIu64, late);
}

static void renew(struct cmcld *cmcld)
{
	int err = cmcld_kernel_pet(cmcld->kernel);

	if (err)
		cmcld_log(LOG_CRIT, "The safety lease was not renewed: %s", strerror(-err));
	else
		cmcld_feeder_renewed(cmcld->pet->feeder);
}

/*
 * In the thread of the stand-in, or between two requests.  What fails here is told when
 * the real-time thread renews by itself.
 */
static void renew_instead(void *arg)
{
	struct cmcld *cmcld = arg;

	if (!cmcld_kernel_renew(cmcld->kernel))
		cmcld_feeder_renewed(cmcld->pet->feeder);
}

static int standin_create(struct cmcld *cmcld)
{
	int err;

	/* Without the device it would wait, too. */
	if (cmcld_kernel_renew(cmcld->kernel) == -ENOENT)
		return 0;
	err = cmcld_standin_start(cmcld->pet->period_ns, STANDIN_NS_MAX, cmcld->priority,
				  renew_instead, cmcld, &cmcld->pet->standin);
	if (!err)
		cmcld_kernel_standin(cmcld->kernel, cmcld->pet->standin);
	return err;
}

/* ---- the hardware watchdog, in the thread of its feeder ---- */

/* It was tried when cmcld started.  The node is no worse than one without it. */
static int watchdog_start(void *arg)
{
	const struct cmcld *cmcld = arg;
	const char *path = cmcld->config->options.watchdog;
	int err = cmcld_watchdog_start(cmcld->watchdog);

	if (err)
		cmcld_log(LOG_ERR, "The hardware watchdog %s cannot be started: %s; this node "
			  "goes on without it", path, strerror(-err));
	else
		cmcld_log(LOG_NOTICE, "The hardware watchdog %s is running: %u seconds", path,
			  cmcld_watchdog_seconds(cmcld->watchdog));
	return err;
}

static int watchdog_feed(void *arg)
{
	const struct cmcld *cmcld = arg;
	unsigned int seconds = cmcld_watchdog_seconds(cmcld->watchdog);
	u64 begun_ns = base_clock_ns(), took_ns;
	int err = cmcld_watchdog_feed(cmcld->watchdog);

	took_ns = base_clock_ns() - begun_ns;
	if (took_ns > seconds * BASE_NS_PER_S / SLOW_DIVISOR)
		cmcld_log(LOG_WARNING, "It took %" PRIu64 " seconds to feed the hardware "
			  "watchdog; after %u it resets this node. Look for its driver: "
			  "journalctl -k", (u64)(took_ns / BASE_NS_PER_S), seconds);
	if (err && err != cmcld->pet->feed_err)
		cmcld_log(LOG_ERR, "The hardware watchdog was not fed: %s", strerror(-err));
	cmcld->pet->feed_err = err;
	return err;
}

static int watchdog_stop(void *arg)
{
	const struct cmcld *cmcld = arg;
	int err = cmcld_watchdog_stop(cmcld->watchdog);

	if (err)
		cmcld_log(LOG_ERR, "The hardware watchdog could not be stopped: %s; it may reset "
			  "this node in %u seconds", strerror(-err),
			  cmcld_watchdog_seconds(cmcld->watchdog));
	return err;
}

static const struct cmcld_feeder_ops watchdog_ops = {
	.start = watchdog_start,
	.feed = watchdog_feed,
	.stop = watchdog_stop,
};

static int feeder_create(struct cmcld *cmcld)
{
	if (!cmcld->watchdog)
		return 0;
	return cmcld_feeder_create(&watchdog_ops, cmcld, cmcld->pet->period_ns,
				   cmcld->priority - CMCLD_BELOW_FEEDER, &cmcld->pet->feeder);
}

/* ---- the real-time thread ---- */

static void watchdog_look(struct cmcld *cmcld)
{
	bool running = cmcld_feeder_running(cmcld->pet->feeder);

	if (running == cmcld->pet->watchdog_told)
		return;
	cmcld->pet->watchdog_told = running;
	cmcld_publish_mark(cmcld);
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_pet *pet = cmcld->pet;

	if (pet->armed)
		renew(cmcld);
	cmcld_standin_renewed(pet->standin);
	cmcld_publisher_beat(cmcld->publisher, pet->armed);
	watchdog_look(cmcld);
	late_check(cmcld, now_ns);
	pet->due_ns = base_clock_ns() + pet->period_ns;
	cmcld_loop_timer_set(cmcld->loop, pet->timer, pet->due_ns);
}

static u64 period_of(const struct conf *conf)
{
	u64 period_ns = conf->cluster.safety_timeout_ns / PETS_PER_TIMEOUT;

	return period_ns < PERIOD_NS_MAX ? period_ns : PERIOD_NS_MAX;
}

int cmcld_pet_check(const struct cmcld *cmcld, const struct conf *next,
		    char why[CMCLD_CONFIG_TEXT_MAX])
{
	u64 timeout_ns = next->cluster.safety_timeout_ns, late_ns = cmcld->pet->late_max_ns;
	unsigned int has_s = cmcld_watchdog_seconds(cmcld->watchdog);
	unsigned int least_s = cmcld_watchdog_least(timeout_ns + conf_takeover_margin_ns(next));
	const char *self = cmcld_node_name(cmcld, cmcld->self);

	if (timeout_ns < cmcld->config->options.on_detach_ns)
		base_str_print(why, CMCLD_CONFIG_TEXT_MAX, "SAFETY_TIMEOUT is below its "
			       "CMCLD_ON_DETACH_MS; lower that in its tocsin.conf, then run "
			       "tocsin stop -f %s and tocsin start %s", self, self);
	else if (has_s && has_s < least_s)
		base_str_print(why, CMCLD_CONFIG_TEXT_MAX, "its hardware watchdog would reset it "
			       "first, after %u s; set CMCLD_WATCHDOG_TIMEOUT_S=%u or more in its "
			       "tocsin.conf, then run tocsin stop -f %s and tocsin start %s",
			       has_s, least_s, self, self);
	else if (timeout_ns < cmcld->conf->cluster.safety_timeout_ns && timeout_ns < 2 * late_ns)
		base_str_print(why, CMCLD_CONFIG_TEXT_MAX, "its cmcld has been late by %" PRIu64
			       " ms since it started, so this SAFETY_TIMEOUT could reset the node; "
			       "choose more than twice that", (u64)(late_ns / BASE_NS_PER_MS + 1));
	else
		return 0;
	return -ERANGE;
}

/* The feeder keeps its period: the watchdog has time to spare for the longest. */
int cmcld_pet_retime(struct cmcld *cmcld, const struct conf *next)
{
	struct cmcld_pet *pet = cmcld->pet;
	int err = cmcld_kernel_safety(cmcld->kernel, next);

	if (err)
		return err;
	pet->period_ns = period_of(next);
	cmcld_standin_retime(pet->standin, pet->period_ns);
	on_timer(cmcld, base_clock_ns());
	return 0;
}

void cmcld_pet_configure(struct cmcld *cmcld)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	const struct member_pause timing = {
		.interval_ns = cluster->interval_ns,
		.timeout_ns = cluster->member_timeout_ns,
		.tie = cluster->node_count == 2,
		.isolation = cluster->isolation_timeout_ns,
	};

	cmcld->pet->warn_ns = member_pause_lateness_ns(&timing);
}

int cmcld_pet_create(struct cmcld *cmcld)
{
	struct cmcld_pet *pet = calloc(1, sizeof(*pet));
	int err;

	if (!pet)
		return -ENOMEM;
	cmcld->pet = pet;
	pet->period_ns = period_of(cmcld->conf);
	cmcld_pet_configure(cmcld);
	pet->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	err = pet->timer < 0 ? pet->timer : feeder_create(cmcld);
	return err ? err : standin_create(cmcld);
}

void cmcld_pet_start(struct cmcld *cmcld)
{
	struct cmcld_pet *pet = cmcld->pet;

	pet->due_ns = base_clock_ns() + pet->period_ns;
	cmcld_loop_timer_set(cmcld->loop, pet->timer, pet->due_ns);
}

void cmcld_pet_destroy(struct cmcld *cmcld)
{
	if (!cmcld->pet)
		return;
	cmcld_kernel_standin(cmcld->kernel, NULL);
	cmcld_standin_stop(cmcld->pet->standin);
	cmcld_feeder_destroy(cmcld->pet->feeder);
	free(cmcld->pet);
	cmcld->pet = NULL;
}

/* Until the kernel has answered that it has armed nobody knows whether it has. */
int cmcld_pet_arm(struct cmcld *cmcld)
{
	int err;

	cmcld_publisher_beat(cmcld->publisher, true);
	err = cmcld_kernel_arm(cmcld->kernel);
	if (err)
		return err;
	cmcld->pet->armed = true;
	cmcld_log(LOG_NOTICE, "Enabling safety time protection");
	cmcld_event("armed", "incarnation=%016" PRIx64, cmcld->incarnation);
	cmcld_feeder_begin(cmcld->pet->feeder);
	return 0;
}

void cmcld_pet_end(struct cmcld *cmcld)
{
	cmcld_feeder_end(cmcld->pet->feeder);
	cmcld->pet->armed = false;
	cmcld_log(LOG_NOTICE, "Safety time protection ended");
}

void cmcld_pet_toc(struct cmcld *cmcld, const char *why)
{
	cmcld_kernel_standin(cmcld->kernel, NULL);
	cmcld_kernel_toc(cmcld->kernel, why);
	cmcld->pet->armed = false;
}

bool cmcld_pet_armed(const struct cmcld *cmcld)
{
	return cmcld->pet->armed;
}

u64 cmcld_pet_late_max_ns(const struct cmcld *cmcld)
{
	return cmcld->pet->late_max_ns;
}

bool cmcld_pet_watchdog(const struct cmcld *cmcld)
{
	return cmcld_feeder_running(cmcld->pet->feeder);
}
