/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Short words for tests of recovery_policy automatic, which the package web has. */
#ifndef PKG_WORLD_RECOVERY_H
#define PKG_WORLD_RECOVERY_H

#include "pkg_world_setup.h"

enum { WEB, NEIGHBOUR };

WORLD void begin(u16 nodes)
{
	world_begin(nodes, 7);
	nodes_configure();
	package_add("web")->recovery_policy = CONF_RECOVERY_AUTOMATIC;
	package_add("neighbour");
}

WORLD void pass(u32 seconds)
{
	for (u32 i = 0; i < 10 * seconds; i++) {
		world_run(100 * MS);
		for (u16 n = 1; n <= w.nodes; n++)
			if (w.node[n].member && !w.node[n].alive && members_now())
				world_notice();
	}
}

/* Afterwards the packages have run with their definitions. */
WORLD void form(void)
{
	world_form();
	pass(3);
}

/* With both pauses, and the takeover if the node is reset. */
WORLD void crash_with_broken_stop(u16 node)
{
	w.halts_end[node][WEB] = PKG_NO_RESTART;
	service_exit(node, WEB, 0);
	pass(14);
}

WORLD void next_start_cannot_be_undone(u16 node)
{
	w.start_outcome[WEB] = w.halts_end[node][WEB] = PKG_NO_RESTART;
	w.start_dirty[WEB] = true;
}

WORLD void rejoin(u16 node)
{
	node_boot(node);
	world_view(members_now() | 1U << node);
	pass(2);
}

WORLD void needs(u16 package, u16 other)
{
	conf->package[package].placement.dependency_count = 1;
	conf->package[package].placement.dependency[0].package = other;
}

#define assert_runs(package, on) \
	assert_int_equal(status(package).state == PKG_RUNNING ? status(package).node : 0, on)
#define assert_waits(on, because) \
	do { \
		assert_true(w.node[on].alive); \
		assert_int_equal(status(WEB).state, PKG_HALT_FAILED); \
		assert_int_equal(status(WEB).recovery, because); \
	} while (0)

#endif
