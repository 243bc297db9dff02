/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files about systemd units share. */
#ifndef CMSERVICE_UNIT_H
#define CMSERVICE_UNIT_H

#include "cmservice_bus.h"

/* Beside the drop-in of a run: the unit may start. It is removed when the stop begins. */
#define UNIT_PERMIT	"package-runs-here"
#define UNIT_UNGUARDED	ASSIST_STATE_DIR ASSIST_UNGUARDED
/* dpkg has this file while it installs or removes packages. */
#define DPKG_JOURNAL	"/var/lib/dpkg/updates/tmp.i"
/* Signals end a wait at once; this only bounds it. */
#define UNIT_POLL_NS	(250 * BASE_NS_PER_MS)

/* cmservice_unit.c; as service_fail(), with the unit's state and result */
bool service_unit_failed(struct service *service, enum assist_cause cause,
			 const struct unit_state *state);

/* cmservice_watch.c */
/* The unit was started, and is in @state. */
void service_unit_watch_begin(const struct unit_state *state);
bool service_unit_watch(struct service *service, u64 until_ns);

#endif
