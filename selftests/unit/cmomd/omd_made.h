/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The made-up cluster, as cmcld would describe it; the test says how large and how well. */
#ifndef OMD_MADE_H
#define OMD_MADE_H

#include <base/base.h>

#include <base/jsontext.h>
#include <stdio.h>

/**
 * struct fakes - what the test and all processes share
 * @down: number of the package that is down; 0: none
 * @hung: number of the node whose cmclconfd does not answer; 0: none
 * @elsewhere: cmcld runs on the other nodes; @joining: n1 is no member
 * @asked: for the status; @gathered: node-calls that came; @changes: requests that change
 *	something, the last one of which is @op with @args
 */
struct fakes {
	int nodes, packages;
	int down;
	int hung;
	bool elsewhere;
	bool joining;
	int asked;
	int gathered;
	int changes;
	char op[40];
	char args[400];
};

static struct fakes *fakes;

static json_t *fake_paths(int node)
{
	return node == 1 ? json_array() :
	       json_pack("[{s:s,s:i,s:s,s:s,s:s,s:i,s:i,s:i}]", "peer", "", "path", 0, "local",
			 "192.0.2.1", "remote", "192.0.2.9", "state", "up", "rtt_ns", 150000,
			 "last_heard_ns", 12000000, "lost", 3);
}

static json_t *fake_node(int number)
{
	char name[16], address[32];

	snprintf(name, sizeof(name), "n%d", number);
	snprintf(address, sizeof(address), "192.0.2.%d", number);
	return json_pack("{s:s,s:i,s:s,s:s,s:s,s:b,s:b,s:[{s:s,s:s,s:s,s:b}],s:o}", "name", name,
			 "id", number, "status", "up", "state", "running", "incarnation",
			 "00000000000000ff", "connected", 1, "safe_waiting", 0, "interfaces",
			 "name", "eth0", "address", address, "status", "up", "heartbeat", 1,
			 "paths", fake_paths(number));
}

static json_t *fake_package(int number)
{
	bool down = number == fakes->down;
	char name[16], node[16];

	snprintf(name, sizeof(name), "p%d", number);
	snprintf(node, sizeof(node), "n%d", number % fakes->nodes + 1);
	return json_pack("{s:s,s:s,s:s,s:b,s:s?,s:s,s:s,s:s,s:s,s:s,s:i,s:n,"
			 "s:[{s:s,s:s,s:i,s:i}],s:[{s:s,s:s,s:s}],s:[],s:[{s:s,s:i,s:b,s:b}],s:s}",
			 "name", name, "status", down ? "down" : "up", "state",
			 down ? "failed" : "running", "auto_run", 1, "node", down ? NULL : node,
			 "type", "failover", "failover_policy", "configured_node",
			 "failback_policy", "manual", "reason", "started", "why",
			 "started: it is its first choice", "run", number, "last_halt_failed",
			 "services", "name", "httpd", "status", down ? "down" : "up",
			 "max_restarts", 3, "restarts", 1, "addresses", "subnet", "192.0.2.0",
			 "address", "192.0.2.200", "status", down ? "down" : "up", "storage",
			 "nodes", "name", node, "order", 0, "switching", 1, "current", !down,
			 "description", "made \"up\"");
}

static json_t *fake_list(json_t *(*make)(int number), int count)
{
	json_t *list = json_array();

	for (int i = 1; i <= count; i++)
		json_array_append_new(list, make(i));
	return list;
}

static json_t *fake_status_make(const char *self)
{
	return json_pack(
		"{s:{s:s,s:s,s:s,s:i,s:i,s:s,s:{s:s,s:s,s:s}},s:s,s:i,s:i,s:b,s:i,s:b,s:i,s:i,"
		"s:{s:i,s:i,s:i,s:i,s:i,s:i,s:[{s:i,s:i},{s:n,s:i}],s:{s:i}},s:o,s:o,s:[]}",
		"cluster", "name", "demo", "status", "up", "phase", "member", "generation", 7,
		"epoch", 12, "coordinator", "n1", "quorum_server", "name", "qs1", "status", "up",
		"state", "running", "self", self, "t_ns", 1000, "change", 5, "armed", 1,
		"watchdog_s", 0, "cmsrvassistd", 1, "late_max_ns", 250000, "dropped", 0,
		"heartbeat", "sent", 100, "received", 99, "send_errors", 0, "late_max_ns", 90000,
		"check_late_max_ns", 3000000, "toc_margin_ns", 100000000, "late", "below_ns",
		64000, "count", 700, "below_ns", "count", 3, "refused", "bad_key", 2, "nodes",
		fake_list(fake_node, fakes->nodes), "packages",
		fake_list(fake_package, fakes->packages), "holds");
}

#endif
