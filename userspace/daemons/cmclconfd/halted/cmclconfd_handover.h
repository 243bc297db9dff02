/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries out a handover (member/member_handover.h) over the network. From jobs only. */
#ifndef CMCLCONFD_HANDOVER_H
#define CMCLCONFD_HANDOVER_H

#include <member/member_handover.h>

#include "cmclconfd_peer.h"

/* One node, at its place in the configuration. @runs: its cmcld; @held: @disk is valid */
struct clconfd_voter {
	struct clconfd_call call;
	bool answers;
	bool runs;
	bool held;
	u64 generation;
	struct member_disk disk;
};

/* @conf: the installed configuration, owned; @configured: its nodes */
struct clconfd_handover {
	struct ipc_job *job;
	const struct conf *conf;
	struct member_ids configured;
	struct member_handover rule;
	struct clconfd_voter voter[CONF_NODES_MAX];
};

/* Return: NULL when no configuration is installed, or memory is short. */
struct clconfd_handover *clconfd_handover_open(struct ipc_job *job);
void clconfd_handover_close(struct clconfd_handover *handover);

/* Read the disks of @nodes, and begin @rule anew with those whose cmcld does not run. */
void clconfd_handover_read(struct clconfd_handover *handover, const struct member_ids *nodes);

/* The epoch of the newest view on the disks of the nodes that have answered @calls; 0: none. */
u64 clconfd_handover_epoch(struct ipc_job *job, const struct clconfd_call *calls,
			   unsigned int count);

/* Add what the quorum server knows to @census, if it answers. */
void clconfd_handover_query(const struct clconfd_handover *handover, struct member_census *census);

/* Spread the newest records, then step 3. Return: 0, or -errno with the reason in @why. */
int clconfd_handover_accept(struct clconfd_handover *handover, char why[CLCONFD_TEXT_MAX]);

/* Step 4. Return: as above, of the first node that failed. */
int clconfd_handover_commit(struct clconfd_handover *handover, char why[CLCONFD_TEXT_MAX]);

/* The configured nodes among the names in @names; the members of @view that are not in @but. */
struct member_ids clconfd_ids_named(const struct conf *conf, const json_t *names);
struct member_ids clconfd_ids_absent(const struct core_view *view, const struct member_ids *but);

/* Their names with @between. Return: @text. */
const char *clconfd_ids_print(const struct conf *conf, const struct member_ids *ids,
			      const char *between, char text[CLCONFD_TEXT_MAX]);

#endif
