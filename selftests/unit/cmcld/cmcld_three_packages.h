/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Package managers of three nodes, whose packages run: what a real-time thread has.
 * n1 coordinates.  web runs on n1 and may run on all, db on n2 alone.
 */
#ifndef CMCLD_THREE_PACKAGES_H
#define CMCLD_THREE_PACKAGES_H

#include <stdlib.h>

#include <pkg/pkg.h>

#include "../conf_by_hand.h"

#define THREE		3
#define THREE_WAIT_NS	(1000 * CORE_NS_PER_MS)

struct three {
	struct pkg *pkg[THREE + 1];
	u64 now_ns;
};

static inline void three_conf(struct conf *conf)
{
	static const char *const nodes[] = { "n1", "n2", "n3" };
	u16 i;

	conf_init(conf);
	conf->cluster.node_count = THREE;
	conf->package_count = 2;
	memcpy(package_by_hand(conf, 0)->name, "web", 4);
	memcpy(package_by_hand(conf, 1)->name, "db", 3);
	for (i = 0; i < THREE; i++) {
		conf->cluster.node[i].id = (u16)(i + 1);
		memcpy(conf->cluster.node[i].name, nodes[i], 3);
		conf->package[0].node[i].id = (u16)(i + 1);
		memcpy(conf->package[0].node[i].name, nodes[i], 3);
	}
	conf->package[0].node_count = THREE;
	conf->package[0].auto_run = true;
	conf->package[1].node[0] = conf->package[0].node[1];
	conf->package[1].node_count = 1;
	conf->package[1].auto_run = true;
}

static inline void three_give(struct three *three, int to, const struct pkg_event *event);

static inline void three_do(struct three *three, int at, const struct pkg_action *action)
{
	struct pkg_event event = { .type = PKG_COMMITTED };

	if (action->type == PKG_PROPOSE) {
		event.committed.key = action->key;
		event.committed.data = action->data;
		event.committed.length = action->length;
		for (int i = 1; i <= THREE; i++)
			pkg_step(three->pkg[i], three->now_ns, &event);
	} else if (action->type == PKG_SEND) {
		event.type = PKG_MESSAGE;
		event.message.from = (u16)at;
		event.message.data = action->data;
		event.message.length = action->length;
		pkg_step(three->pkg[action->node], three->now_ns, &event);
	} else if (action->type == PKG_START) {
		event = (struct pkg_event){ .type = PKG_START_DONE };
		event.done.package = action->package;
		event.done.run = action->run;
		pkg_step(three->pkg[at], three->now_ns, &event);
	}
}

static inline void three_give(struct three *three, int to, const struct pkg_event *event)
{
	struct pkg_action action;
	bool any = true;
	int i;

	pkg_step(three->pkg[to], three->now_ns, event);
	while (any) {
		any = false;
		for (i = 1; i <= THREE; i++) {
			while (pkg_next(three->pkg[i], three->now_ns, &action)) {
				three_do(three, i, &action);
				any = true;
			}
		}
	}
}

static inline void three_begin(struct three *three, const struct conf *conf)
{
	const struct pkg_event ready = { .type = PKG_ASSIST_READY };
	struct core_view view = { .epoch = 1, .count = THREE, .coordinator = 1 };
	struct pkg_event event = { .type = PKG_VIEW, .no_waits = true, .view = &view };
	u16 i;

	three->now_ns = CORE_NS_PER_S;
	for (i = 1; i <= THREE; i++) {
		view.member[i - 1].id = i;
		view.member[i - 1].incarnation = i;
		three->pkg[i] = calloc(1, pkg_size());
		pkg_init(three->pkg[i], i, i, THREE_WAIT_NS);
		pkg_configure(three->pkg[i], conf);
	}
	view.hash = core_view_hash(&view);
	for (i = 1; i <= THREE; i++) {
		three_give(three, i, &ready);
		three_give(three, i, &event);
	}
	event.type = PKG_TIMER;
	for (i = 0; i < 3 * THREE; i++) {
		three->now_ns += CORE_NS_PER_S;
		three_give(three, 1 + i % THREE, &event);
	}
}

static inline void three_end(struct three *three)
{
	int i;

	for (i = 1; i <= THREE; i++)
		free(three->pkg[i]);
}

#endif
