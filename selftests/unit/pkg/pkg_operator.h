/* SPDX-License-Identifier: GPL-2.0-or-later */
/* For the world in pkg_world.h: random commands, configurations, detaching and restarts. */
#ifndef PKG_OPERATOR_H
#define PKG_OPERATOR_H

#include <pkg/pkg_amend.h>
#include <pkg/pkg_kept.h>

#include "pkg_world_setup.h"

#define SAVED_MAX	(PACKAGES * (NODES + 1))

static const char *const names[PACKAGES] = { "p0", "p1", "p2", "p3" };
static u32 asked;
/* The file of each node, and whether the node is still to take the configuration. */
static struct {
	struct pkg_kept kept;
	struct pkg_saved saved[SAVED_MAX];	/* the detached ones of these */
	u16 count;
	bool behind;
} disk[NODES + 1];

static u16 any_member(void)
{
	u16 n;

	do
		n = (u16)(1 + dice(w.nodes));
	while (!w.node[n].member || !w.node[n].alive);
	return n;
}

static void run_ms(u32 ms)
{
	for (u32 step; ms; ms -= step) {
		step = ms < 20 ? ms : 20;
		world_run(step * MS);
		for (u16 n = 1; n <= w.nodes; n++) {
			if (!(members_now() >> n & 1))
				continue;
			pkg_told(w.node[n].pkg, w.node[n].applied);
			if (pkg_kept_save(w.node[n].pkg, 1, &disk[n].kept))
				disk[n].count = pkg_kept_detached(&disk[n].kept, disk[n].saved);
		}
	}
}

static bool is_saved(u16 n, u16 package)
{
	return pkg_saved_has(disk[n].saved, disk[n].count, names[package], n,
			     w.node[n].truth[package].run);
}

/* What cmcld has saved of a run whose definition was changed. */
static void run_recall(u16 n, u16 package)
{
	const struct truth *truth = &w.node[n].truth[package];
	static struct conf_service services[CONF_SERVICES_MAX];
	static struct conf_package former = { .service = services };

	former.service_count = (u8)__builtin_popcount(truth->all);
	for (u8 s = 0; s < former.service_count; s++)
		former.service[s].fail_fast = truth->fail_fast >> s & 1;
	pkg_run_recall(w.node[n].pkg, package, truth->run, &former);
}

/* cmcld starts anew; cmsrvassistd keeps what the node's file names. */
static void restart(u16 n)
{
	struct node *node = &w.node[n];
	bool outdated[PACKAGES];

	for (u16 p = 0; p < PACKAGES; p++)
		outdated[p] = pkg_run_outdated(node->pkg, p);
	node->member = false;
	node->applied = 0;
	node->alive = true;
	node->dies_ns = 0;
	node->incarnation = ++w.incarnations;
	disk[n].behind = false;
	pkg_init(node->pkg, n, node->incarnation, WAIT_NS);
	pkg_configure(node->pkg, conf);
	pkg_kept_recall(node->pkg, &disk[n].kept);
	for (u16 p = 0; p < PACKAGES; p++)
		if (!is_saved(n, p))
			node->truth[p].is = NOTHING;
		else if (outdated[p] && node->truth[p].is == UP)
			run_recall(n, p);
	assist_up(n);
}

static void form_anew(u32 members)
{
	w.log_count = 0;
	w.open_count = 0;
	w.leader = (u16)__builtin_ctz(members);
	world_view(members);
}

static void request(u16 at, enum pkg_op op, u16 package, u16 node, bool maintenance)
{
	struct pkg_event event = { .type = PKG_ADMIN, .admin = {
		.id = ++asked, .op = op, .node = node, .force = true,
		.manual.maintenance = maintenance } };
	struct pkg_status seen;

	if (!pkg_admin_room(w.node[at].pkg))
		return;
	/* Before --abandon the administrator clears away what a failed halt has left. */
	pkg_status_on(w.node[at].pkg, package, node, &seen);
	event.admin.manual.abandon = op == PKG_OP_HALT && seen.state == PKG_HALT_FAILED && dice(2);
	if (event.admin.manual.abandon)
		w.node[seen.node].truth[package].is = NOTHING;
	snprintf(event.admin.package, sizeof(event.admin.package), "%s", names[package]);
	feed(at, &event);
}

static void services_draw(struct conf_package *p)
{
	u32 first = dice(3);

	p->service_count = (u8)(1 + dice(3));
	for (u8 s = 0; s < p->service_count; s++) {
		snprintf(p->service[s].name, sizeof(p->service[s].name), "s%u", (first + s) % 3);
		p->service[s].restart = dice(3);
		p->service[s].fail_fast = !dice(4);
	}
}

/* Only what cmcheckconf accepts. */
static void package_draw(u16 index)
{
	struct conf_package *p = &conf->package[index];
	u32 first = dice(w.nodes);

	if (dice(2))
		p->type = dice(3) ? CONF_FAILOVER : CONF_MULTI_NODE;
	p->node_count = (u16)(1 + dice(w.nodes));
	for (u16 k = 0; k < p->node_count; k++)
		p->node[k].id = (u16)((first + k) % w.nodes + 1);
	p->failback_policy = p->type == CONF_FAILOVER && !dice(4);
	p->priority = p->type == CONF_FAILOVER && dice(2) ? 1 + index : 0;
	services_draw(p);
	p->placement.dependency_count = index && !dice(2);
	p->placement.dependency[0] = (struct conf_dependency){
		.package = (u16)dice(index), .location = CONF_SAME_NODE };
	for (p = conf->package; p < conf->package + PACKAGES; p++)
		if (p->type != CONF_FAILOVER &&
		    conf->package[p->placement.dependency[0].package].type == CONF_FAILOVER)
			p->placement.dependency_count = 0;
}

static void service_add(u16 index)
{
	struct conf_package *p = &conf->package[index];

	if (p->service_count == 3)
		return;
	p->service[p->service_count] = (struct conf_service){ .restart = dice(3) };
	snprintf(p->service[p->service_count].name, CONF_NAME_MAX, "added%u", p->service_count);
	p->service_count++;
}

static void catch_up(u16 n)
{
	if (!disk[n].behind || !w.node[n].alive)
		return;
	disk[n].behind = false;
	pkg_configure(w.node[n].pkg, conf);
	feed(n, &(struct pkg_event){ .type = PKG_TIMER });
}

/* cmapplyconf needs all nodes, and none of them detached. They take the change one by one. */
static void reconfigure(u16 package, void (*edit)(u16 package))
{
	for (u16 n = 1; n <= w.nodes; n++)
		if (!w.node[n].alive || disk[n].behind ||
		    pkg_saved_digest(disk[n].saved, disk[n].count, w.node[n].incarnation))
			return;
	for (u16 n = 1; n <= w.nodes; n++)
		for (u16 p = 0; p < PACKAGES; p++)
			if (is_saved(n, p))
				return;
	edit(package);
	for (u16 n = 1; n <= w.nodes; n++)
		disk[n].behind = true;
	for (u16 n = 1; n <= w.nodes; n++) {
		run_ms(dice(15));
		if (dice(4))
			catch_up(n);
	}
}

static void stage(u16 n, enum pkg_detach to)
{
	pkg_detach_set(w.node[n].pkg, to);
	feed(n, &(struct pkg_event){ .type = PKG_TIMER });
}

/* Are this node's packages marked as detached, and saved on all nodes? */
static bool may_leave(u16 n)
{
	u64 incarnation = w.node[n].incarnation;
	u64 digest = pkg_saved_digest(disk[n].saved, disk[n].count, incarnation);

	if (pkg_kept_recalling(w.node[n].pkg) || pkg_detach_pending(w.node[n].pkg) != PKG_NOBODY)
		return false;
	for (u16 i = 1; digest && i <= w.nodes; i++)
		if (pkg_saved_digest(disk[i].saved, disk[i].count, incarnation) != digest)
			return false;
	return true;
}

#endif
