/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The step from one generation to the next while the cluster runs: which steps are safe, and
 * how a change is divided into safe ones (membership.rst, rules 12 to 14). Pure.
 */
#ifndef TOCSIN_CONF_STEP_H
#define TOCSIN_CONF_STEP_H

#include "conf.h"

/*
 * I, L, W, TOC_MARGIN and V. The takeover waits follow from W and V, which are above L and
 * TOC_MARGIN only during a change.
 */
struct conf_timing {
	u64 interval_ns;
	u64 timeout_ns;
	u64 wait_ns;
	u64 margin_ns;
	u64 wait_margin_ns;
};

struct conf_timing conf_timing_get(const struct conf *conf);
void conf_timing_set(struct conf *conf, struct conf_timing timing);
bool conf_timing_same(struct conf_timing a, struct conf_timing b);
/* May nodes with these two be members of one cluster? */
bool conf_timing_compatible(struct conf_timing a, struct conf_timing b);
/* A timing that is compatible with @from. Three such steps reach any @goal. */
struct conf_timing conf_timing_next(struct conf_timing from, struct conf_timing goal);
/* L', from W and V. */
u64 conf_takeover_wait_ns(const struct conf *conf);

enum conf_step_kind {
	CONF_STEP_TIMING	= 1 << 0,
	CONF_STEP_NODES		= 1 << 1,
	CONF_STEP_PATHS		= 1 << 2,	/* heartbeat networks */
	CONF_STEP_QS		= 1 << 3,
	CONF_STEP_INTERFACES	= 1 << 4,
	CONF_STEP_DELETION	= 1 << 5,	/* of a package */
	CONF_STEP_SAFETY	= 1 << 6,	/* SAFETY_TIMEOUT or TOC_MARGIN; with TIMING */
};

/* Changes that only members of a stable view take part in. */
#define CONF_STEP_MEMBERSHIP (CONF_STEP_TIMING | CONF_STEP_NODES | CONF_STEP_PATHS | CONF_STEP_QS)

/* The set of enum conf_step_kind. */
u32 conf_step_kinds(const struct conf *old, const struct conf *new);
/* The first of @kinds, which is not 0, for messages: "a change of the nodes". */
const char *conf_step_name(u32 kinds);
/* Why nodes with @old and nodes with @new cannot run together; NULL: they can. */
const char *conf_step_refusal(const struct conf *old, const struct conf *new);
/* Bit p: all nodes that stay keep their addresses on path p. */
u8 conf_step_paths_kept(const struct conf *old, const struct conf *new);
/* Reorder the subnets so that paths keep their numbers. Call conf_check() before and after. */
void conf_paths_keep(struct conf *conf, const struct conf *old);

/* The default of SAFETY_TIMEOUT. */
u64 conf_safety_timeout_ns(u64 member_timeout_ns);

/* Has @package, of the configuration before, another package_type in @new? */
bool conf_step_retypes(const struct conf_package *package, const struct conf *new);

#endif
