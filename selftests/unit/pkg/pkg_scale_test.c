// SPDX-License-Identifier: GPL-2.0-or-later
/* 1000 packages with dependencies on 64 nodes. Processor times are printed, not asserted. */
#include "pkg_world.h"

#include <time.h>

#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_failover.h>

#include "../conf_by_hand.h"

#define CHAIN	5

static struct pkg *pkg;
static double longest_ms;

static double cpu_ms(void)
{
	struct timespec now;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
	return (double)now.tv_sec * 1e3 + (double)now.tv_nsec / 1e6;
}

static void depend(u16 from, int to, enum conf_location location)
{
	struct conf_package_placement *own = &conf->package[from].placement;

	own->dependency[own->dependency_count++] = (struct conf_dependency){
		.package = (u16)to, .location = (u8)location };
}

/*
 * All need package 0, which is multi-node.  The others form chains on one node, in which the
 * last has the highest priority.  Each chain needs the first chain on another node.
 */
static void configure(void)
{
	conf = calloc(1, sizeof(*conf));
	conf->cluster.node_count = CONF_NODES_MAX;
	conf->cluster.placement.capacities.count = 1;
	conf->package_count = CONF_PACKAGES_MAX;
	for (u16 n = 0; n < CONF_NODES_MAX; n++) {
		conf->cluster.node[n].id = n + 1;
		conf->cluster.node[n].placement.capacity[0] = 4 * CHAIN + 1;
	}
	for (u16 p = 0; p < CONF_PACKAGES_MAX; p++) {
		struct conf_package *package = package_by_hand(conf, p);

		snprintf(package->name, sizeof(package->name), "p%u", p);
		package->auto_run = true;
		package->placement.weight[0] = 1;
		for (u16 n = 1; n <= CONF_NODES_MAX; n++)
			package->node[package->node_count++].id = n;
		if (!p) {
			package->type = CONF_MULTI_NODE;
			continue;
		}
		package->priority = (u16)(p + CHAIN - 2 * (p % CHAIN));
		package->failover_policy = p % 2 ? CONF_MIN_PACKAGE_NODE : CONF_CONFIGURED_NODE;
		depend(p, 0, CONF_SAME_NODE);
		if (p > 1)
			depend(p, p % CHAIN ? p - 1 : 1,
			       p % CHAIN ? CONF_SAME_NODE : CONF_DIFFERENT_NODE);
	}
}

static void step(const struct pkg_event *event)
{
	double took_ms = -cpu_ms();

	pkg_step(pkg, 1, event);
	took_ms += cpu_ms();
	longest_ms = took_ms > longest_ms ? took_ms : longest_ms;
}

static void hear(u16 from, const struct pkg_message *message)
{
	u8 data[PKG_MESSAGE_MAX];
	u16 length = (u16)pkg_message_encode(message, data);

	step(&(struct pkg_event){ PKG_MESSAGE, .message = { from, data, length } });
}

/* Node 1 coordinates. Every proposal is committed, and every start succeeds. */
static void settle(void)
{
	struct pkg_action a;

	while (pkg_next(pkg, 1, &a)) {
		assert_int_not_equal(a.state, PKG_HALTING);
		if (a.type == PKG_PROPOSE)
			step(&(struct pkg_event){ PKG_COMMITTED,
						  .committed = { a.key, a.data, a.length } });
		else if (a.type == PKG_START)
			step(&(struct pkg_event){ PKG_START_DONE,
						  .done = { .package = a.package, .run = a.run } });
		else if (a.type == PKG_CHANGED && a.state == PKG_STARTING && a.node != 1)
			hear(a.node, &(struct pkg_message){ PKG_MSG_REPORT, .report = {
				.kind = PKG_REPORT_STARTED, .slot = (u16)(a.key - PKG_KEY_FIRST),
				.run = a.run, .incarnation = a.node } });
	}
}

static void check_all_run(void)
{
	u16 count[CONF_NODES_MAX + 1] = { 0 }, before = 0;
	struct pkg_status status;

	for (u16 p = 1; p < CONF_PACKAGES_MAX; p++) {
		pkg_status_get(pkg, p, &status);
		assert_int_equal(status.status, PKG_STATUS_UP);
		assert_in_range(++count[status.node], 1, 4 * CHAIN);
		assert_int_equal(status.node == 1, p < CHAIN);
		if (p > 1 && p % CHAIN)
			assert_int_equal(status.node, before);
		before = status.node;
	}
}

static void view_without(u16 lost)
{
	struct core_view view = { .epoch = 1U + lost, .coordinator = 1 };
	double begin_ms, placed_ms, told_ms;
	struct pkg_status status;

	for (u16 n = 1; n <= CONF_NODES_MAX; n++)
		if (n != lost)
			view.member[view.count++] = (struct core_member){ .id = n,
									  .incarnation = n };
	view.hash = core_view_hash(&view);
	longest_ms = 0;
	begin_ms = cpu_ms();
	step(&(struct pkg_event){ PKG_VIEW, .no_waits = true, .view = &view });
	placed_ms = cpu_ms();
	for (u16 p = 0; p < CONF_PACKAGES_MAX; p++)
		assert_true(pkg->plan.goal[p].at);
	step(&(struct pkg_event){ PKG_SAFE, .safe = { lost, lost, 0 } });
	settle();
	told_ms = cpu_ms();
	for (u16 p = 0; p < CONF_PACKAGES_MAX; p++)
		pkg_status_get(pkg, p, &status);
	print_message("# %s: 1000 packages placed in %.1f ms; longest step %.1f ms; all steps "
		      "until they run %.0f ms; all statuses %.1f ms\n",
		      lost ? "node lost" : "formation", placed_ms - begin_ms, longest_ms,
		      told_ms - begin_ms, cpu_ms() - told_ms);
	check_all_run();
}

static void boot(void)
{
	pkg_init(pkg, 1, 1, WAIT_NS);
	pkg_configure(pkg, conf);
	step(&(struct pkg_event){ .type = PKG_ASSIST_READY });
	for (u16 n = 2; n <= CONF_NODES_MAX; n++)
		hear(n, &(struct pkg_message){ PKG_MSG_STATUS,
					       .status = { .incarnation = n, .able = true } });
}

static void all_are_placed(void **state)
{
	configure();
	pkg = malloc(pkg_size());
	boot();
	view_without(0);
	view_without(2);
}

static void all_can_fail_over(void **state)
{
	static struct pkg_failover_facts facts[CONF_PACKAGES_MAX];
	static struct pkg_failover_answer answer[CONF_PACKAGES_MAX];
	struct pkg_failover_members members;
	struct pkg *work = malloc(pkg_size());
	double begin_ms = cpu_ms(), taken_ms;

	pkg_failover_take(pkg, &members, facts);
	taken_ms = cpu_ms();
	pkg_failover_find(work, conf, &members, facts, answer);
	print_message("# failover: facts taken in %.1f ms; answers found in %.0f ms\n",
		      taken_ms - begin_ms, cpu_ms() - taken_ms);
	for (u16 p = 0; p < CONF_PACKAGES_MAX; p++)
		assert_int_equal(answer[p].verdict, PKG_FAILOVER_READY);
	free(work);
}

/* The worst case: most packages try every node twice, and have to say why they wait. */
static void most_do_not_fit(void **state)
{
	const struct core_view view = pkg->view;
	struct pkg_status status;
	double begin_ms;
	u16 up = 0;

	for (u16 n = 0; n < CONF_NODES_MAX; n++)
		conf->cluster.node[n].placement.capacity[0] = CHAIN + 1;
	boot();
	longest_ms = 0;
	step(&(struct pkg_event){ PKG_VIEW, .no_waits = true, .view = &view });
	settle();
	begin_ms = cpu_ms();
	for (u16 p = 1; p < CONF_PACKAGES_MAX; p++) {
		pkg_status_get(pkg, p, &status);
		assert_int_equal(status.state == PKG_RUNNING, p < view.count * CHAIN);
		up += status.state == PKG_RUNNING;
	}
	print_message("# room for %u: longest step %.1f ms; all statuses %.1f ms\n", up, longest_ms,
		      cpu_ms() - begin_ms);
}

/* With up to 300 packages it has the 49 bytes of the first release. */
static void status_has_every_slot(void **state)
{
	for (u16 n = 0; n < PKG_SLOTS; n++) {
		struct pkg_message in = { PKG_MSG_STATUS, .status.incarnation = 1 }, out;
		u8 data[PKG_MESSAGE_MAX];
		int length;

		pkg_bit_set(in.status.unfit, n, true);
		length = pkg_message_encode(&in, data);
		assert_true(n >= 300 || length == 49);
		assert_true(pkg_message_decode(&out, data, (u16)length));
		assert_memory_equal(in.status.unfit, out.status.unfit, PKG_SLOT_BYTES);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_are_placed),
		cmocka_unit_test(all_can_fail_over),
		cmocka_unit_test(most_do_not_fit),
		cmocka_unit_test(status_has_every_slot),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
