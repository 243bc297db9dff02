/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The nodes that take part in a check or an installation: all configured nodes, or at least all
 * members of a running cluster (membership.rst, rule 27). From jobs only.
 */
#ifndef CMCLCONFD_PARTY_H
#define CMCLCONFD_PARTY_H

#include "cmclconfd_peer.h"

/**
 * struct clconfd_party - arrays and bit masks go by a node's place in @conf
 * @conf: the new configuration; @old: the one before, or NULL
 * @kinds: of the step from the installed configuration, see conf_step_kinds()
 * @retimes: the step changes the times on which takeovers rely
 * @self: the place of this node; @count if it has none
 * @runs: cmcld runs there
 * @generation, @checksum: of what is installed there; 0: none, or it does not tell
 * @uploaded: the nodes that have @conf as the upload @id
 * @optional: the nodes without which the change may go on
 * @away: those of @optional that have failed, and are not asked again; @reasons: why, by name
 * @obstacle: why a node that does not answer is needed, and what to do; or ""
 */
struct clconfd_party {
	struct ipc_job *job;
	const char *id;
	const struct conf *conf, *old;
	u32 kinds;
	bool retimes;
	unsigned int count, self;
	struct clconfd_call call[CONF_NODES_MAX];
	bool runs[CONF_NODES_MAX];
	json_int_t generation[CONF_NODES_MAX];
	u64 checksum[CONF_NODES_MAX];
	u64 uploaded, optional, away;
	json_t *reasons;
	char obstacle[CLCONFD_TEXT_MAX];
};

/* For the configuration in @job's data. Return: NULL after failing @job. */
struct clconfd_party *clconfd_party_open(struct ipc_job *job);
void clconfd_party_close(struct clconfd_party *party);

/* The same request to all nodes that are not away. @args: taken over */
void clconfd_party_ask(struct clconfd_party *party, const char *op, json_t *args);

/* The same to those in @nodes; the others keep the outcome of their last call. */
void clconfd_party_ask_some(struct clconfd_party *party, u64 nodes, const char *op, json_t *args);

/* Renews @runs, @generation, @checksum and @uploaded. */
void clconfd_party_ping(struct clconfd_party *party);

/* The first ping. If the job's argument "members_suffice" is true, it also sets @optional. */
void clconfd_party_gather(struct clconfd_party *party);

bool clconfd_party_any_runs(const struct clconfd_party *party);

/* Return: the nodes whose last call has failed. */
u64 clconfd_party_failed(const struct clconfd_party *party);

/* After a step that all must pass. Return: false after failing the job. */
bool clconfd_party_passed(struct clconfd_party *party);

/* Return: the ids of the members as a new array; NULL if no node is away. */
json_t *clconfd_party_only(const struct clconfd_party *party);

#endif
