/* SPDX-License-Identifier: GPL-2.0-or-later */
/* systemd stops cmcld with a signal: packages are halted or moved, then this node leaves. */
#ifndef CMCLD_STOP_H
#define CMCLD_STOP_H

#include <systemd/sd-event.h>

#include "cmcld_job.h"
#include "cmcld_keepalive.h"

/*
 * The caller sets the first four.
 * @machine_stops: the machine is powering off or rebooting
 */
struct cmcld_stop {
	sd_event *event;
	struct cmcld_jobs *jobs;
	struct cmcld_keepalive *keepalive;
	struct cmcld_publisher *publisher;
	bool begun, machine_stops;
};

/* Takes the signals, which cmcld_main.c blocks in all threads.  @stop must outlast the loop. */
int cmcld_stop_watch(struct cmcld_stop *stop);

#endif
