/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This node's isolation, as readers see it: part of the snapshot. */
#ifndef CMCLD_ISOLATED_H
#define CMCLD_ISOLATED_H

#include <gates/gates.h>

#include "core_isolation.h"
#include "names.h"

/**
 * struct cmcld_isolated
 * @kernel: as the module last reported it
 * @now: it is isolated, and its lease has ended; or it purges
 * @purging: it is excluded, and ends its packages
 * @regroups: it has lacked a quorum in this view, and has a lease again
 * @count, @total_ns: of the outages that have outlasted a lease, and have ended
 * @last_ns, @ended_ns, @epoch: the length and the end of the last one, and the view at its start
 * @obstacle: why it would be reset instead, unless it is idle; or empty
 * @purge_obstacle: why it would be reset if it were excluded, unless it is idle; or empty
 * @doubtful_adapter: the loss of its link may keep the gates from shutting; or empty
 */
struct cmcld_isolated {
	struct core_isolation kernel;
	bool now, purging, regroups;
	u64 count, total_ns;
	u64 last_ns, ended_ns, epoch;
	char obstacle[GATES_WHY_MAX], purge_obstacle[GATES_WHY_MAX];
	char doubtful_adapter[CORE_GATE_NAME_SIZE];
};

/* The mode for the status and the events. They tell of a purge in fields of its own. */
static inline const char *cmcld_isolated_mode(const struct cmcld_isolated *isolated)
{
	return core_mode_name(isolated->kernel.mode == CORE_MODE_PURGE ? CORE_MODE_GATES :
			      isolated->kernel.mode);
}

#endif
