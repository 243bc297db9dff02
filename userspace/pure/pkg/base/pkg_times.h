/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long the package manager waits for what, nanoseconds. */
#ifndef PKG_TIMES_H
#define PKG_TIMES_H

#include "core_limits.h"

/* A report or request that has had no effect is repeated. */
#define PKG_REPEAT_NS		(500 * CORE_NS_PER_MS)
/* A coordinator that is busy with the package is asked again. */
#define PKG_RETRY_NS		(50 * CORE_NS_PER_MS)
/* A command may wait so long for a node's data before it brings the packages back. */
#define PKG_RETURN_NS		(600 * CORE_NS_PER_S)
/* A proposal that did not come back is proposed again. */
#define PKG_PROPOSE_NS		(1 * CORE_NS_PER_S)
/* A proposal that was refused is made again after so long. */
#define PKG_REFUSED_NS		(10 * CORE_NS_PER_MS)
/* How long a better node may take to say that it is able, after a view. */
#define PKG_STATUS_WAIT_NS	(1 * CORE_NS_PER_S)
/* How long a new cluster waits to learn whether a member's detached packages still run. */
#define PKG_ASSIST_WAIT_NS	(10 * CORE_NS_PER_S)
/* Each node repeats what it says of itself. */
#define PKG_STATUS_NS		(2 * CORE_NS_PER_S)
/* A node that refused a package is not asked again for so long. */
#define PKG_AVOID_NS		(2 * CORE_NS_PER_S)
/* And it is tried after the other nodes for so long. */
#define PKG_UNREADY_NS		(60 * CORE_NS_PER_S)
/* A start waits so long for the probes of a member. */
#define PKG_PROBE_WAIT_NS	(20 * CORE_NS_PER_S)
/* A start that nothing hinders has begun after this time, also on a busy host. */
#define PKG_START_DUE_NS	(3 * CORE_NS_PER_S)
/* What was found active is probed again that often; answers are repeated at the same rate. */
#define PKG_PROBE_AGAIN_NS	(2 * CORE_NS_PER_S)
/* Findings that nobody repeats are dropped: the message that ended them was lost. */
#define PKG_PROBE_KEEP_NS	(60 * CORE_NS_PER_S)
/* A package that has left a node in standby may wait so long for its start, as for a score. */
#define PKG_DRAIN_WAIT_NS	(10 * CORE_NS_PER_S)
/* A package moves its peers off an unfit node only when nothing has changed for so long. */
#define PKG_CALM_NS		(5 * CORE_NS_PER_S)
/* While packages start and halt, the plan is made again that often. */
#define PKG_REPLAN_NS		(1 * CORE_NS_PER_S)
/* The age of a reset is replicated that often: a later coordinator errs by less. */
#define PKG_AGE_NS		(300 * CORE_NS_PER_S)
/*
 * Pauses before a service is started again: none, then FIRST, then each twice the
 * one before.  A service with a limit of restarts waits little: its package is to move.
 */
#define PKG_PAUSE_FIRST_NS	(100 * CORE_NS_PER_MS)
#define PKG_PAUSE_LIMITED_NS	(1 * CORE_NS_PER_S)
#define PKG_PAUSE_MAX_NS	(60 * CORE_NS_PER_S)
/* A service that has run for so long is well: its next restart is a first one. */
#define PKG_WELL_NS		(10 * CORE_NS_PER_S)
/* So many restarts without being well between them: it is called failing. */
#define PKG_FAILING_RESTARTS	5
/* So is one with unlimited restarts after so many runs in a row that are shorter than this. */
#define PKG_FAILING_RELAPSES	3
#define PKG_STEADY_NS		(300 * CORE_NS_PER_S)
/* recovery_policy automatic: the pause before another attempt doubles from FIRST to MAX. */
#define PKG_RETRY_FIRST_NS	(10 * CORE_NS_PER_S)
#define PKG_RETRY_MAX_NS	(600 * CORE_NS_PER_S)
/* Before a reset, the node's other packages get so long to move, and its caches to be written. */
#define PKG_EVACUATE_NS		(60 * CORE_NS_PER_S)
#define PKG_SYNC_NS		(10 * CORE_NS_PER_S)
/* A failed stop is repeated after this pause before other packages move, and again afterwards. */
#define PKG_RECHECK_NS		(5 * CORE_NS_PER_S)
/* A package that has been up for so long has run with its definition. */
#define PKG_TRIED_NS		(2 * CORE_NS_PER_S)
/* The same for a command without a probe, which may load for a while before it reports an error. */
#define PKG_TRIED_UNPROBED_NS	(60 * CORE_NS_PER_S)
/* A reset that was refused is considered again that often. */
#define PKG_RECONSIDER_NS	(2 * CORE_NS_PER_S)

#endif
