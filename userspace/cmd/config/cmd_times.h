/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The timeouts that fit a cluster's machines and networks; see tuning.rst. */
#ifndef TOCSIN_CMD_TIMES_H
#define TOCSIN_CMD_TIMES_H

#include "cmd_cloud.h"

#include <base/jsontext.h>
#include <conf/conf.h>

/**
 * struct cmd_platform
 * @cloud: of the nodes' clouds the one with the longest pause, or NULL
 * @one_network: a node has only one interface for its heartbeats
 */
struct cmd_platform {
	const struct cmd_cloud *cloud;
	unsigned int nodes;
	bool is_virtual, one_network, isolation;
};

/* @usual_ns: what @timing.timeout_ns would be without a pause to outlast */
struct cmd_times {
	struct member_pause timing;
	u64 margin_ns, usual_ns;
};

/* Adds what a node's facts "platform" say. */
void cmd_platform_add(struct cmd_platform *platform, const json_t *facts);

/* @pause_s: the pause to outlast; negative: that of the cloud, if any */
struct cmd_times cmd_times_choose(const struct cmd_platform *platform, int pause_s);

/**
 * cmd_times_fill - choose the timeouts that the cluster file has left out
 * @answers: of the nodes to a survey of their platforms; NULL: they were not asked
 * @installed: or NULL; it keeps its timeouts unless all nodes have answered
 */
void cmd_times_fill(struct conf_cluster *cluster, const json_t *answers,
		    const struct conf_cluster *installed);

#endif
