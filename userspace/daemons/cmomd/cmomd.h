/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmomd, the object manager: answers clients' questions about the cluster's objects over
 * HTTP, and passes on to cmcld what they want done.
 *
 * One event loop serves all clients and waits for nothing.  What other daemons are asked,
 * threads wait for (cmomd_ask.c); a question that many clients have at a time is asked once.
 */
#ifndef CMOMD_H
#define CMOMD_H

#include <base/base.h>
#include <base/base_log.h>
#include <ipc/ipc.h>
#include <ipc/ipc_job.h>

#define OMD_SOCKET	"cmomd.sock"
#define OMD_PORT	5303
#define OMD_TEXT_MAX	1024

/**
 * struct omd_options - fixed from start to end
 * @etc, @run: directories instead of /etc/tocsin and /run/tocsin
 * @page: directory of the page's files
 * @log: file of all requests; NULL: none
 * @node: name of this node
 * @names: comma-separated, by which browsers may also call this host
 * @deadline_ns: answers that take longer are missing
 * @idle_ns: it ends after so long without a client; 0: never
 * @tcp: also listen on this port of all addresses; 0: no
 * @connection: serve this connected socket, then end; -1: no
 */
struct omd_options {
	const char *etc;
	const char *run;
	const char *page;
	const char *log;
	const char *node;
	const char *names;
	u64 deadline_ns;
	u64 idle_ns;
	u16 tcp;
	int connection;
};

struct omd_http;
struct omd_clients;
struct omd_asks;
struct omd_pages;
struct omd_streams;

struct omd {
	struct omd_options options;
	sd_event *event;
	struct ipc_jobs *jobs;
	struct omd_http *http;
	struct omd_clients *clients;
	struct omd_asks *asks;
	struct omd_pages *pages;
	struct omd_streams *streams;
	u64 busy_ns;			/* when somebody was last served */
};

/* Serve until SIGTERM, or until nobody needs it. Return: 0 or -errno, logged. */
int omd_run(const struct omd_options *options);

/* The file of all requests: a line with the time; does not go to the journal. */
int omd_log_open(const char *path);
void omd_log_line(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* A message for people: to the journal and to that file. */
void omd_log(enum base_log_level level, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

#endif
