/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmclconfd gathers a node's facts, installs the binary configuration on all
 * nodes or on none, and carries requests between the nodes for the commands.
 *
 * One thread runs the event loop and alone touches the files below /etc/tocsin.
 * Whatever waits for other nodes or programs runs in a job, a thread of its own,
 * which reaches this node's files only by requests, as any other node does.
 * The files of tokens are the exception: cmom changes them too, so they have a lock.
 */
#ifndef CMCLCONFD_H
#define CMCLCONFD_H

#include <base/base_log.h>
#include <conf/conf_binary.h>
#include <installed/installed_upload.h>
#include <ipc/ipc_job.h>
#include <net/net_call.h>

#define CLCONFD_TEXT_MAX	512
#define CLCONFD_ID_MAX		40
#define CLCONFD_SHA256_HEX	64
#define CLCONFD_CHUNK		INSTALLED_CHUNK

/**
 * struct clconfd_options - fixed from start to end, read by all threads
 * @etc, @run: directories instead of /etc/tocsin and /run/tocsin
 * @disk: the file in which cmcld keeps its votes
 * @node: name of this node
 * @listen: address to listen on, when not started by a socket unit
 * @port: TCP port, own and of the others
 * @systemctl: program that starts and stops cmcld
 * @journal: directory of journal files instead of this machine's
 * @settle: only wait until nothing is unfinished
 * @deliver: only deliver one alert
 */
struct clconfd_options {
	const char *etc;
	const char *run;
	const char *disk;
	const char *node;
	const char *listen;
	u16 port;
	const char *systemctl;
	const char *journal;
	bool settle, deliver;
};

/* A configuration on its way here, in memory. */
struct clconfd_upload {
	char id[CLCONFD_ID_MAX];
	u8 *data;
	size_t size;
	size_t got;
	u64 used_ns;		/* when it was last touched */
};

#define CLCONFD_UPLOADS	16

struct clconfd_gather;

struct clconfd {
	struct clconfd_options options;
	sd_event *event;
	struct ipc_server *local;
	struct net_call_server *remote;
	struct net_listener *listener;
	struct ipc_jobs *jobs;
	struct clconfd_gather *gather;
	struct clconfd_upload upload[CLCONFD_UPLOADS];
	char active[CLCONFD_ID_MAX];	/* installation coordinated here, or "" */
	u64 prepared_ns;		/* when the staged one was prepared; 0: before start */
	bool resolving;
	bool completing;		/* this node acts as a deputy for the staged one */
	bool deputy_came;		/* since the others were asked for the outcome */
	u64 busy_ns;			/* last time a request came or a job ran */
};

/* Jobs have the daemon as their arg. */
static inline struct clconfd *clconfd_of(const struct ipc_job *job)
{
	return job->arg;
}

static inline int clconfd_job_start(const struct ipc_job *job)
{
	return ipc_job_start(clconfd_of(job)->jobs, job);
}

#define CLCONFD_LOOKERS_MAX	12

/* Users who only look must not keep root from working. */
static inline bool clconfd_jobs_room(const struct clconfd *daemon,
				     const struct ipc_request *request)
{
	return ipc_request_peer(request)->role >= IPC_ROLE_FULL_ADMIN ||
	       ipc_jobs_running(daemon->jobs) < CLCONFD_LOOKERS_MAX;
}

/* Path of a file below options.etc or options.run; valid until the fourth next
 * call in the same thread. */
const char *clconfd_etc(const struct clconfd *daemon, const char *name);
const char *clconfd_run(const struct clconfd *daemon, const char *name);

/* Read arguments as json_unpack(); on failure the request has got its error. */
bool clconfd_args(struct ipc_request *request, json_t *args, const char *format, ...);

#define CLCONFD_SAID_MAX	300

/**
 * clconfd_exec - run a program that people wrote or know; from jobs only
 * @said: the first line that it printed, on either of its outputs
 * Return: as child_exec(), whose arguments these are.
 */
int clconfd_exec(const char *const *argv, const char *const *env, u64 timeout_ns,
		 char said[CLCONFD_SAID_MAX]);

/* Operations for every node, and those for this node's commands only. */
extern const struct ipc_op clconfd_node_ops[];
extern const struct ipc_op clconfd_cluster_ops[];

#endif
