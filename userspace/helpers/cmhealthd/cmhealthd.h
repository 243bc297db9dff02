/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Health checks and the read-only address (postgresql.rst, Load balancers and readers). */
#ifndef CMHEALTHD_H
#define CMHEALTHD_H

#include <base/base.h>
#include <conf/conf_replica.h>

#define HEALTH_NO_LIMIT		UINT64_MAX

/**
 * struct health - this node's replica; all zero: nothing is known
 * @live: the node is a member, or the package is detached on it
 * @role: none unless @live, and none after a failure
 * @readable: it is a replica that serves queries; @streaming and @lag hold only then
 * @synchronous: it may be promoted
 * @settled: there is a primary, and the replicas have had time to follow it
 * @lag: in bytes; the last that was known, or HEALTH_NO_LIMIT
 * @lag_max: the option --lag
 */
struct health {
	enum conf_replica_role role;
	bool live, readable, streaming, synchronous, settled;
	u64 lag, lag_max;
};

/* The parameters of a request, or NULL.  @tagged: it asks for a tag, and no node has any. */
struct health_query {
	const char *lag, *state;
	bool tagged;
};

/* Whether the read-only address may be here.  All zero at first. */
struct health_resource {
	bool known, up;
	u64 agreed_ns;
};

/* cmhealthd_answer.c */
/* Does the node have the role that @path asks for? */
bool health_passes(const struct health *health, const char *path, const struct health_query *query);
/* The JSON in the response to a GET. */
const char *health_body(const struct health *health);
void health_resource_judge(struct health_resource *resource, const struct health *health,
			   u64 now_ns);

/* cmhealthd_look.c */
/* Updates @health, whose @live is set, from the files of @package.  It never waits. */
void health_files_read(struct health *health, const char *directory, const char *package);
/* Starts the thread that asks cmcld, and sets @resource unless NULL.  Return: 0 or -errno. */
int health_watch(const char *package, const char *resource, u64 lag_max);
struct health health_look(void);

/* cmhealthd_http.c */
/* Serves until @source closes, which answers each byte with a struct health.  0 or -errno. */
int health_serve(int listener, int source);

#endif
