// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_stop.h"

#include <signal.h>
#include <sys/signalfd.h>

#include <base/base_notify.h>

#include "cmcld_log.h"

/* While it stops, the main thread goes round so often. */
#define ROUND_US	(10 * BASE_NS_PER_S / BASE_NS_PER_US)

static void leave_begin(struct cmcld_stop *stop)
{
	json_t *args = utf8_pack("{s:b}", "force", 1);

	cmcld_jobs_start(stop->jobs, "leave", args, NULL);
	json_decref(args);
}

/* A leave that was refused after a failed halt succeeds once this node is the last member. */
static void shutdown_follow(struct cmcld_stop *stop)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(stop->publisher);
	bool alone = snapshot && snapshot->view.count == 1;

	cmcld_snapshot_put(stop->publisher);
	if (!stop->machine_stops)
		return;
	cmcld_jobs_post_shutdown(stop->jobs);
	if (alone && stop->begun && !cmcld_jobs_own(stop->jobs))
		leave_begin(stop);
}

/* From await-leave: systemd stops cmcld because the machine is going down. */
static int on_shutdown(sd_event_source *source, const struct signalfd_siginfo *info, void *arg)
{
	struct cmcld_stop *stop = arg;

	stop->machine_stops = true;
	shutdown_follow(stop);
	return 0;
}

static int on_round(sd_event_source *source, uint64_t usec, void *arg)
{
	struct cmcld_stop *stop = arg;

	cmcld_keepalive_beat(stop->keepalive);
	shutdown_follow(stop);
	sd_event_source_set_time_relative(source, ROUND_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

/* A stop that was begun goes on for systemd until this process has ended. */
static void stop_begin(struct cmcld_stop *stop)
{
	if (stop->begun)
		return;
	stop->begun = true;
	cmcld_keepalive_stopping(stop->keepalive);
	sd_event_add_time_relative(stop->event, NULL, CLOCK_MONOTONIC, ROUND_US, 0, on_round, stop);
}

/* After a refusal the next signal tries again. */
static int on_signal(sd_event_source *source, const struct signalfd_siginfo *info, void *arg)
{
	struct cmcld_stop *stop = arg;

	if (cmcld_jobs_own(stop->jobs))
		return 0;
	cmcld_log(LOG_NOTICE, "Signal %u from process %u: this node leaves the cluster",
		  info->ssi_signo, info->ssi_pid);
	base_notify("STOPPING=1\nSTATUS=Halting packages and leaving the cluster");
	stop_begin(stop);
	leave_begin(stop);
	return 0;
}

int cmcld_stop_watch(struct cmcld_stop *stop)
{
	int err = sd_event_add_signal(stop->event, NULL, SIGTERM, on_signal, stop);

	if (err >= 0)
		err = sd_event_add_signal(stop->event, NULL, SIGINT, on_signal, stop);
	if (err >= 0)
		err = sd_event_add_signal(stop->event, NULL, SIGUSR1, on_shutdown, stop);
	return err < 0 ? err : 0;
}
