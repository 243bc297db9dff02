// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What pkg_preview.h says, and what then really happens: the same, in seeded worlds
 * with nodes that are dead or may not run a package, and packages on their way.
 */
#include "pkg_world_setup.h"

#include <pkg/pkg_preview.h>

#define SEEDS	400

static const char *const name[PACKAGES] = { "p0", "p1", "p2", "p3" };
static struct pkg_preview preview;
static u32 refusals, moves, downs, changes, races, joins;

static void look(const struct pkg_preview_ask *wish)
{
	const struct pkg *pkg = w.node[w.view.coordinator].pkg;
	static struct pkg_preview_room *room;
	static u8 *before;

	if (!room) {
		room = malloc(pkg_preview_size());
		before = malloc(pkg_size());
	}
	memcpy(before, pkg, pkg_size());
	pkg_preview_copy(room, pkg);
	assert_true(pkg_preview_able(room));
	pkg_preview_run(room, wish, &preview);
	assert_int_equal(memcmp(before, pkg, pkg_size()), 0);
}

struct outcome {
	u16 node[PACKAGES];
	bool auto_run[PACKAGES];
	u8 disabled[PACKAGES][CORE_NODE_ID_MAX / 8];
};

static void outcome_now(struct outcome *o)
{
	memset(o, 0, sizeof(*o));
	for (u16 p = 0; p < PACKAGES; p++) {
		struct pkg_status s = status(p);

		o->node[p] = s.node;
		o->auto_run[p] = s.auto_run;
		memcpy(o->disabled[p], s.disabled, sizeof(s.disabled));
	}
}

static void outcome_apply(struct outcome *o, const struct pkg_effect *e)
{
	bool on = e->type == PKG_EFFECT_ENABLE;
	u16 node = on ? e->to : e->from;
	u8 mask = (u8)(node ? 1U << (node - 1) % 8 : 0);

	switch (e->type) {
	case PKG_EFFECT_START: case PKG_EFFECT_MOVE:
		o->node[e->package] = e->to;
		break;
	case PKG_EFFECT_HALT: case PKG_EFFECT_STAYS_DOWN:
		o->node[e->package] = 0;
		break;
	default:
		if (!node)
			o->auto_run[e->package] = on;
		else if (on)
			o->disabled[e->package][(node - 1) / 8] &= (u8)~mask;
		else
			o->disabled[e->package][(node - 1) / 8] |= mask;
	}
	moves += e->type == PKG_EFFECT_MOVE;
	downs += e->type == PKG_EFFECT_STAYS_DOWN;
}

static u16 any_member(void)
{
	u16 n;

	do
		n = (u16)(1 + dice(w.nodes));
	while (!w.node[n].member || !w.node[n].alive);
	return n;
}

static void mishap(void)
{
	u16 n = any_member(), p = (u16)dice(PACKAGES);

	switch (dice(7)) {
	case 0:
		if (members_now() == 1U << n)
			return;
		node_die(n);
		world_notice();
		break;
	case 1:
		need(n, p, PKG_NEED_SUBNET, false);
		break;
	case 2:
		w.halt_outcome[p] = dice(3) ? PKG_OK : PKG_TIMEOUT;
		ask(n, PKG_OP_HALT, name[p], 0);
		w.halt_outcome[p] = PKG_OK;
		break;
	case 3: case 4:
		ask(n, PKG_OP_DISABLE, name[p], (u16)(1 + dice(w.nodes)));
		break;
	case 5:
		ask(n, PKG_OP_DISABLE, name[p], 0);
		break;
	default:
		service_exit(n, p, 0);
	}
}

static void world_configure(u32 seed)
{
	world_begin((u16)(2 + seed % 4), seed * 7919 + 1);
	for (u16 p = 0; p < PACKAGES; p++) {
		struct conf_package *package = package_add(name[p]);
		u16 at = (u16)dice(w.nodes), first = package->node[0].id;

		package->node[0].id = package->node[at].id;
		package->node[at].id = first;
		package->node_count -= (u16)dice(package->node_count);
		package->auto_run = dice(5) != 0;
		if (dice(6) == 0)
			package->failback_policy = CONF_FAILBACK_AUTOMATIC;
	}
}

static void world_make(u32 seed)
{
	world_configure(seed);
	world_form();
	for (u32 i = dice(6); i; i--)
		mishap();
}

/*
 * The truth: ask, and see what has come of it when nothing more happens.
 * @before: of a world at rest; NULL: what else changes is not the request's doing
 */
static void compare(u32 seed, const struct pkg_preview_ask *wish, u16 at,
		    const struct outcome *before)
{
	struct pkg_event event = { .type = PKG_ADMIN, .admin = { .id = 1, .op = wish->op,
		.force = wish->force, .node = wish->op == PKG_OP_LEAVE ? 0 : wish->node } };
	struct outcome expected, found;
	u32 results = w.results;

	snprintf(event.admin.package, sizeof(event.admin.package), "%s", wish->package);
	feed(at, &event);
	for (u32 i = 0; i < 100 && w.results == results; i++)
		world_run(50 * MS);
	/* What was on its way may arrive between the preview and the request. */
	if (w.result != preview.end.result && !before) {
		races++;
		return;
	}
	if (w.result != preview.end.result)
		fail_msg("seed %u, op %d: preview %s, found %s", seed, wish->op,
			 pkg_result_name(preview.end.result), pkg_result_name(w.result));
	if (w.result != PKG_DONE) {
		refusals++;
		assert_int_equal(preview.count, 0);
		assert_int_equal(w.result_node, preview.end.node);
		return;
	}
	world_run(3000 * MS);
	/* Nor can the coordinator foresee the refusal of a node whose report is on its way. */
	for (u16 p = 0; p < PACKAGES && !before; p++) {
		if (status(p).why == PKG_WHY_REFUSED) {
			races++;
			return;
		}
	}
	outcome_now(&found);
	expected = before ? *before : found;
	for (u16 i = 0; i < preview.count; i++)
		outcome_apply(&expected, &preview.effect[i]);
	changes += preview.count;
	if (memcmp(&expected, &found, sizeof(found)))
		fail_msg("seed %u, op %d, node %u: not as foreseen", seed, wish->op,
			 wish->node);
}

static void one(u32 seed)
{
	static const enum pkg_op ops[] = {
		PKG_OP_RUN, PKG_OP_HALT, PKG_OP_MOVE, PKG_OP_ENABLE, PKG_OP_DISABLE,
		PKG_OP_LEAVE, PKG_OP_LEAVE, PKG_OP_LEAVE, PKG_OP_HALT_CLUSTER,
	};
	struct pkg_preview_ask wish = { .package = "" };
	struct outcome before;
	bool rest;
	u16 at;

	world_make(seed);
	/* Half of them in the midst of it. */
	rest = dice(2);
	world_run(rest ? 5000 * MS : dice(20) * MS);
	at = any_member();
	wish.op = ops[dice(sizeof(ops) / sizeof(ops[0]))];
	wish.force = dice(4) != 0;
	if (wish.op < PKG_OP_LEAVE) {
		wish.package = name[dice(PACKAGES)];
		wish.node = (u16)dice(w.nodes + 1U);
	} else if (wish.op == PKG_OP_LEAVE) {
		wish.node = at;
	}
	/* cmmodpkg -e after a failed halt says that the node has been cleaned up. */
	for (u16 p = 0; p < PACKAGES && wish.op == PKG_OP_ENABLE && !wish.node; p++)
		if (wish.package == name[p] && status(p).state == PKG_HALT_FAILED)
			w.node[status(p).node].truth[p].is = NOTHING;
	outcome_now(&before);
	look(&wish);
	compare(seed, &wish, at, rest ? &before : NULL);
}

/* A node that is back takes what waits for it, or what fails back. */
static void one_join(u32 seed)
{
	struct pkg_preview_ask wish = { .join = true, .package = "" };
	struct outcome expected, found;
	u16 node = 1;

	world_make(seed);
	world_run(5000 * MS);
	while (node <= w.nodes && w.node[node].member)
		node++;
	if (node > w.nodes)
		return;
	wish.node = node;
	outcome_now(&expected);
	look(&wish);
	assert_int_equal(preview.end.result, PKG_DONE);
	node_boot(node);
	world_view(members_now() | 1U << node);
	world_run(5000 * MS);
	outcome_now(&found);
	for (u16 i = 0; i < preview.count; i++)
		outcome_apply(&expected, &preview.effect[i]);
	joins += preview.count != 0;
	if (memcmp(&expected, &found, sizeof(found)))
		fail_msg("seed %u, node %u joins: not as foreseen", seed, node);
}

static void joins_foreseen(void **state)
{
	const char *only = getenv("SEED");

	for (u32 seed = only ? (u32)strtoul(only, NULL, 0) : 1; seed <= SEEDS; seed++) {
		one_join(seed);
		if (only)
			return;
	}
	print_message("# %u joins that change something\n", joins);
	assert_true(joins > SEEDS / 50);
}

/* What starts when a cluster is formed by some of its nodes. */
static void forms_foreseen(void **state)
{
	const struct pkg_preview_ask wish = { .op = PKG_OP_OPEN_CLUSTER, .package = "" };
	struct pkg_preview_room *room = malloc(pkg_preview_size());
	u32 starts = 0;

	for (u32 seed = 1; seed <= SEEDS / 4; seed++) {
		struct outcome expected = { }, found;
		u16 nodes[NODES], count = 0;
		u32 members = 0;

		world_configure(seed);
		for (u16 n = 1; n <= w.nodes; n++)
			if (dice(3) || (n == w.nodes && !count))
				nodes[count++] = n;
		memset(room, 0x5a, pkg_preview_size());
		pkg_preview_form(room, conf, nodes, count);
		pkg_preview_run(room, &wish, &preview);
		assert_int_equal(preview.end.result, PKG_DONE);
		for (u16 i = 0; i < preview.count; i++)
			outcome_apply(&expected, &preview.effect[i]);
		for (u16 i = 0; i < count; i++) {
			node_boot(nodes[i]);
			members |= 1U << nodes[i];
		}
		world_view(members);
		world_run(5000 * MS);
		outcome_now(&found);
		assert_memory_equal(expected.node, found.node, sizeof(found.node));
		for (u16 i = 0; i < preview.count; i++)
			starts += preview.effect[i].type == PKG_EFFECT_START;
	}
	print_message("# %u starts\n", starts);
	assert_true(starts > SEEDS / 4);
	free(room);
}

static void foreseen(void **state)
{
	const char *only = getenv("SEED");

	for (u32 seed = only ? (u32)strtoul(only, NULL, 0) : 1; seed <= SEEDS; seed++) {
		one(seed);
		if (only)
			return;
	}
	print_message("# %u effects, %u moves, %u stay down, %u refused, %u raced\n", changes,
		      moves, downs, refusals, races);
	assert_true(races < SEEDS / 50);
	assert_true(moves > SEEDS / 20 && downs > SEEDS / 50 && refusals > SEEDS / 20);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(foreseen), cmocka_unit_test(joins_foreseen),
		cmocka_unit_test(forms_foreseen),
	};

	return cmocka_run_group_tests_name("previews come true", tests, NULL, NULL);
}
