// SPDX-License-Identifier: GPL-2.0-or-later
/* The network manager's decisions. */
#include "lan_world.h"

#include <assist/assist.h>

#define SAME	"10.0.0.2"
#define TARGET	"IP_MONITOR ON\nPOLLING_TARGET 10.0.0.254"
#define MEMBERS	"IP_MONITOR ON"

enum fault { WHOLE, NO_LINK, DEAF };

static void cable(int n, u8 i, enum fault fault)
{
	host[n].link[i].status = fault == NO_LINK ? LAN_NO_LINK : LAN_UP;
	host[n].deaf[i] = fault == DEAF;
}

static void cables(int n, enum fault fault)
{
	cable(n, PRIMARY, fault);
	cable(n, STANDBY, fault);
}

#define assert_at(after_ms, where) \
	do { pass(after_ms); assert_int_equal(host[0].state.at[PRIMARY], where); } while (0)

static void standby_of_the_same_lan_takes_over_and_gives_back(void **state)
{
	configure(SAME, "");
	begin(0);
	cable(0, PRIMARY, NO_LINK);
	assert_at(STEP_MS, STANDBY);
	assert_int_equal(lan_cluster_lacking(&host[0].cluster), 0);
	/* Neither a link that flaps, nor one whose port does not forward yet. */
	for (int i = 0; i < 10; i++) {
		cable(0, PRIMARY, i % 2 ? NO_LINK : WHOLE);
		assert_at(3000, STANDBY);
	}
	cable(0, PRIMARY, DEAF);
	assert_at(30000, STANDBY);
	cable(0, PRIMARY, WHOLE);
	assert_at(3000, PRIMARY);
	assert_int_equal(host[0].moves, 2);
	assert_false(host[0].gave_up);
}

static void without_auto_failback(void **state)
{
	configure(SAME, "NETWORK_AUTO_FAILBACK NO");
	for (int by_hand = 0; by_hand < 2; by_hand++) {
		begin(0);
		host[0].plan.disabled = 1 << PRIMARY;
		assert_at(STEP_MS, STANDBY);
		host[0].plan.disabled = 0;
		assert_at(30000, STANDBY);
		host[0].plan.back = PRIMARY;
		if (by_hand)
			host[0].plan.order++;
		else
			cable(0, STANDBY, NO_LINK);
		assert_at(STEP_MS, PRIMARY);
	}
}

static void standby_that_left_the_lan_is_not_used(void **state)
{
	configure(SAME, "");
	begin(0);
	cable(0, STANDBY, DEAF);
	pass(30000);
	cable(0, PRIMARY, NO_LINK);
	assert_at(6000, PRIMARY);
	assert_true(host[0].gave_up);
}

static void failed_move_is_retried_later(void **state)
{
	configure(SAME, "");
	begin(0);
	host[0].refuses = true;
	cable(0, PRIMARY, NO_LINK);
	assert_at(9000, PRIMARY);
	assert_int_equal(host[0].moves, 1);
	host[0].refuses = false;
	assert_at(2000, STANDBY);
}

static void silent_primary_is_replaced_on_its_node_only(void **state)
{
	for (u32 i = 0; i < 20; i++) {
		configure(SAME, i % 2 ? TARGET : MEMBERS);
		begin(i / 2 * 100);
		cable(0, PRIMARY, DEAF);
		assert_at(3000, PRIMARY);
		assert_at(3100, STANDBY);
		assert_at(20000, STANDBY);
		assert_int_equal(host[1].moves, 0);
		assert_false(host[0].gave_up || host[1].gave_up);
	}
}

static void loss_on_one_node_moves_the_package(void **state)
{
	static const struct {
		const char *monitor;
		enum fault fault;
		u32 within_ms;
	} cases[] = {
		{ "", NO_LINK, 5100 }, { TARGET, NO_LINK, 5100 }, { MEMBERS, NO_LINK, 5100 },
		{ TARGET, DEAF, 8100 },
	};

	for (u32 i = 0; i < 4 * 20; i++) {
		configure(SAME, cases[i % 4].monitor);
		begin(i / 4 * 350 % 1000);
		pass(i / 4 * 100);
		cables(0, cases[i % 4].fault);
		pass(cases[i % 4].within_ms);
		assert_true(host[0].gave_up);
		assert_false(host[1].gave_up);
	}
}

/* Each node by its link or by its polls, in any phase; they return up to 7 s apart. */
static void loss_everywhere_moves_nothing(void **state)
{
	configure(SAME, TARGET);
	for (u32 i = 0; i < 4 * 10 * 5; i++) {
		begin(i / 40 * 200);
		pass(i % 7 * 300);
		cables(0, i & 1 ? DEAF : NO_LINK);
		pass(i / 4 % 10 * 200);
		cables(1, i & 2 ? DEAF : NO_LINK);
		pass(10000);
		assert_int_equal(lan_cluster_lacking(&host[1].cluster), 1);
		assert_false(lan_cluster_better(&host[0].cluster, now_ms * MS, 2, 1, false));
		cables(i % 3 != 0, WHOLE);
		pass(i % 15 * 500);
		cables(i % 3 == 0, WHOLE);
		pass(12000);
		assert_false(host[0].gave_up || host[1].gave_up);
		assert_int_equal(host[0].moves + host[1].moves, 0);
	}
}

static void package_follows_the_only_node_that_recovers(void **state)
{
	configure(SAME, "");
	begin(0);
	cables(0, NO_LINK);
	cables(1, NO_LINK);
	pass(10000);
	cables(1, WHOLE);
	pass(14000);
	assert_true(host[0].gave_up);
}

static void old_report_halts_nothing(void **state)
{
	configure(SAME, "");
	begin(0);
	host[1].frozen = true;
	cables(0, NO_LINK);
	pass(30000);
	assert_false(host[0].gave_up);
	/* It is good enough for choosing where to start, while that node is a member. */
	assert_true(lan_cluster_better(&host[0].cluster, now_ms * MS, 2, 1, false));
	lan_cluster_member(&host[0].cluster, 2, false);
	assert_false(lan_cluster_better(&host[0].cluster, now_ms * MS, 2, 1, false));
}

static void node_that_lacks_another_subnet_is_no_better(void **state)
{
	configure(SAME, "");
	begin(0);
	monitored = 3;
	cables(0, NO_LINK);
	cable(1, HEARTBEAT, NO_LINK);
	cable(1, STRANGER, NO_LINK);
	pass(30000);
	assert_false(host[0].gave_up || host[1].gave_up);
}

static void partial_subnet_needs_a_substitute(void **state)
{
	configure("10.2.0.2", "");
	begin(0);
	cables(0, NO_LINK);
	pass(30000);
	assert_false(host[0].gave_up);
	monitored |= host[1].link[PRIMARY].has[PRIMARY];
	pass(STEP_MS);
	assert_true(host[0].gave_up);
}

static void default_route(int n, bool has)
{
	host[n].routes = (struct lan_routes){ .routed = has ? 3 : 0, .gateway = has };
}

static void default_route_lost_everywhere_moves_nothing(void **state)
{
	configure(SAME, "");
	begin(0);
	assert_int_equal(host[0].state.unrouted, 0);
	for (int step = 0; step < 8; step++) {
		default_route(step % 2, step % 4 < 2);
		pass(step % 2 ? 30000 : 5000);
	}
	assert_false(host[0].gave_up || host[1].gave_up);
	assert_int_equal(host[0].state.unrouted, 3);
	host[0].plan.order++;		/* cmmodnet -e */
	pass(STEP_MS);
	assert_int_equal(host[0].state.unrouted, 0);
}

static void default_route_counts_less_than_the_subnet(void **state)
{
	configure(SAME, "");
	begin(0);
	default_route(1, true);
	pass(15000);
	/* A route that it never had is only reported. */
	assert_true(host[0].state.unrouted && !lan_cluster_lacking(&host[0].cluster));
	default_route(0, true);
	pass(5000);
	assert_false(host[0].gave_up);
	default_route(0, false);
	pass(15000);
	assert_true(host[0].gave_up && !host[1].gave_up);
	host[1].routes.missing = 1;
	pass(1000);
	host[0].gave_up = false;
	pass(15000);
	assert_true(!host[0].gave_up && host[1].gave_up);
}

static void default_route_into_another_network_is_not_required(void **state)
{
	configure(SAME, "");
	begin(0);
	host[1].routes.routed = 3;
	pass(30000);
	assert_int_equal(lan_cluster_lacking(&host[0].cluster), 0);
}

static void node_gets_only_its_own_addresses(void **state)
{
	static const char text[] = "package_name p\n"
		"ip_subnet 10.0.0.0\nip_subnet_node n1\nip_address 10.0.0.80\n"
		"ip_subnet 10.2.0.0\nip_address 10.2.0.80\nip_subnet_node n2\n";
	static struct assist_package package;
	static struct conf_report report;
	unsigned int addresses = 0;
	char scratch[1000];

	configure("10.2.0.2", "");
	assert_int_equal(conf_parse_package(&conf, text, strlen(text), 1, &report), 0);
	assert_int_equal(conf_check(&conf, &report), 0);
	assert_int_equal(assist_package_fill(&package, &conf, 0, "n2", scratch, 1000), 0);
	for (u16 i = 0; i < package.word_count; i++) {
		if (strncmp(package.word[i], "address=", strlen("address=")))
			continue;
		assert_string_equal(package.word[i], "address=10.2.0.80/24");
		addresses++;
	}
	assert_int_equal(addresses, 1);
}

static void a_large_cluster_repeats_its_reports_in_turns(void **state)
{
	static struct lan_cluster lan = { .self = 1, .interval_ns = 1, .peer[1].layout = 1 };
	struct lan_state own = { .layout = 1 };
	unsigned int told[34] = { 0 };
	struct lan_report report;

	for (u16 id = 1; id <= 33; id++)
		lan_cluster_member(&lan, id, true);
	for (u64 round = 0; round <= 5; round++) {
		unsigned int count = 0;

		own.up = round == 5;
		lan_cluster_own(&lan, 1 + 5 * round, &own, 0);
		for (u16 id = 2; id <= 33; id++) {
			bool due = lan_cluster_report(&lan, id, &report);

			count += due;
			told[id] += due;
		}
		/* The first report and a change go to all. */
		assert_int_equal(count, round % 5 ? 8 : 32);
	}
	for (u16 id = 2; id <= 33; id++)
		assert_int_equal(told[id], 3);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_large_cluster_repeats_its_reports_in_turns),
		cmocka_unit_test(standby_of_the_same_lan_takes_over_and_gives_back),
		cmocka_unit_test(without_auto_failback),
		cmocka_unit_test(standby_that_left_the_lan_is_not_used),
		cmocka_unit_test(failed_move_is_retried_later),
		cmocka_unit_test(silent_primary_is_replaced_on_its_node_only),
		cmocka_unit_test(loss_on_one_node_moves_the_package),
		cmocka_unit_test(loss_everywhere_moves_nothing),
		cmocka_unit_test(package_follows_the_only_node_that_recovers),
		cmocka_unit_test(old_report_halts_nothing),
		cmocka_unit_test(node_that_lacks_another_subnet_is_no_better),
		cmocka_unit_test(partial_subnet_needs_a_substitute),
		cmocka_unit_test(default_route_lost_everywhere_moves_nothing),
		cmocka_unit_test(default_route_counts_less_than_the_subnet),
		cmocka_unit_test(default_route_into_another_network_is_not_required),
		cmocka_unit_test(node_gets_only_its_own_addresses),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
