// SPDX-License-Identifier: GPL-2.0-or-later
/* Which changes become which traps, and in which order. */
#include "snmpd_world.h"
#include "cmsnmpd_speaker.h"

static void first_sight_tells_nothing(void **unused)
{
	assert_string_equal(news(BOTH_UP), "");
	assert_string_equal(web("up", "'n2'", 1, ""), "");
	assert_string_equal(status("{'self': 'n1', 'cluster': {'epoch': 5, 'generation': 2, "
				   "'quorum_server': {'status': 'down'}}}"), "");
}

/* cmsnmpd runs first: the configuration says which nodes and packages there are. */
static void cluster_forms_and_ends(void **unused)
{
	json_t *conf = json_of("{'cluster': {'name': 'demo'}, 'subnets': [], 'nodes': ["
			       "{'name': 'n1', 'status': 'unknown', 'state': 'unknown'}, "
			       "{'name': 'n2', 'status': 'unknown', 'state': 'unknown'}], "
			       "'packages': [{'name': 'web', 'status': 'unknown'}]}");

	assert_string_equal(becomes(snmpd_state_configured(state, conf)), "");
	json_decref(conf);
	assert_string_equal(becomes(snmpd_state_gone(state, true, 1)), "");
	assert_string_equal(news(N2_IS("unknown", "unknown")), "ClusterUp; NodeUp n1");
	assert_string_equal(news(BOTH_UP), "NodeUp n2");
	assert_string_equal(web("starting", "'n1'", 1, ""), "PkgStart web n1");
	assert_string_equal(web("up", "'n1'", 1, ""),
			    "IPAddrUp web 10.9.0.5 n1; PkgUp web n1");
	assert_string_equal(news(N2_IS("down", "halted")), "NodeHalted n2");
	assert_string_equal(becomes(snmpd_state_gone(state, true, 1)),
			    "NodeHalted n1; ClusterDown");
}

static void node_fails(void **unused)
{
	news(BOTH_UP);
	web("up", "'n2'", 5, "");
	status("{'self': 'n1', 'cluster': {'epoch': 5}}");
	/* Late heartbeats are no change. */
	assert_string_equal(news(N2_IS("up", "reforming")), "");
	assert_string_equal(news(N2_IS("down", "failed")), "NodeFailed n2");
	assert_string_equal(status("{'self': 'n1', 'cluster': {'epoch': 6}}"), "Reconfig");
	/* The steps between were not seen. */
	assert_string_equal(web("starting", "'n1'", 6, ""),
			    "IPAddrDown web 10.9.0.5 n2; PkgDown web n2; PkgStart web n1");
}

static void status_overtakes_the_news(void **unused)
{
	static const char lost[] = "{'self': 'n1', 'cluster': {'epoch': 6}, 'nodes': ["
		"{'name': 'n1', 'state': 'running'}, {'name': 'n2', 'state': 'failed'}]}";

	news(BOTH_UP);
	status("{'self': 'n1', 'cluster': {'epoch': 5}}");
	assert_string_equal(status(lost), "");
	assert_string_equal(news(N2_IS("down", "failed")), "NodeFailed n2");
	assert_string_equal(status(lost), "Reconfig");
}

static void service_fails(void **unused)
{
	news(BOTH_UP);
	web("up", "'n1'", 1, "");
	assert_string_equal(web("restarting", "'n1'", 1, ", 'services': [{'name': 'httpd', "
				"'restarts': 2, 'status': 'restarting'}]"), "SvcDown web httpd n1");
	assert_string_equal(web("failing", "'n1'", 1, ", 'services': [{'name': 'httpd', "
				"'restarts': 2, 'failed': true}]"),
			    "SvcDown web httpd n1; PkgHalt web n1");
	assert_string_equal(web("start_wait", "null", 1, ", 'services': [{'name': 'httpd', "
				"'restarts': 2, 'failed': true}]"),
			    "IPAddrDown web 10.9.0.5 n1; PkgDown web n1");
}

static void switching_changes(void **unused)
{
	web("up", "'n1'", 1, "");
	assert_string_equal(web("up", "'n1'", 1, ", 'auto_run': false"), "PkgFlags web n1");
	assert_string_equal(web("up", "'n1'", 1, ", 'auto_run': false, 'nodes': [{'name': 'n2', "
				"'switching': false}]"), "PkgFlags web n2");
}

static void address_is_lost(void **unused)
{
	web("up", "'n1'", 1, "");
	assert_string_equal(web("up", "'n1'", 1, ", 'addresses': [{'address': '10.9.0.5', "
				"'status': 'conflict', 'why': 'n2 has it, too'}]"),
			    "IPAddrDown web 10.9.0.5 n1");
}

/* Of n2's interface, while n1's is up. */
#define WIRE(state, word)								\
	"{'self': 'n1', 'nodes': [{'name': 'n1', 'state': 'running', 'interfaces': ["	\
	"{'name': 'eth1', 'address': '10.0.0.1', 'status': 'up'}]}, "			\
	"{'name': 'n2', 'state': '" state "', 'interfaces': ["				\
	"{'name': 'eth1', 'address': '10.0.0.2', 'status': '" word "'}]}]}"

static void subnet_and_quorum_server_are_told(void **unused)
{
	json_t *conf = json_of("{'subnets': [{'name': '10.0.0.0/24'}]}");

	becomes(snmpd_state_configured(state, conf));
	json_decref(conf);
	news(BOTH_UP);
	status(WIRE("running", "up"));
	assert_string_equal(status(WIRE("running", "down")), "SubnetDown 10.0.0.0/24 n2");
	assert_string_equal(status(WIRE("running", "unknown")), "");
	assert_string_equal(status(WIRE("running", "up")), "SubnetUp 10.0.0.0/24 n2");
	assert_string_equal(status(WIRE("running", "down', 'moved_to': 'eth3', "
					"'standby_status': 'up")), "LocalSwitch 10.0.0.2 n2");
	/* A node that is silent, and who has nobody left to hear, say nothing of wires. */
	assert_string_equal(status(WIRE("reforming", "down")), "");
	news(N2_IS("down", "failed"));
	assert_string_equal(status("{'self': 'n1', 'nodes': [{'name': 'n1', 'state': 'running', "
				   "'interfaces': [{'address': '10.0.0.1', 'status': 'down'}]}]}"),
			    "");
	/* The link itself is down. */
	assert_string_equal(status("{'self': 'n1', 'nodes': [{'name': 'n1', 'state': 'running', "
				   "'interfaces': [{'address': '10.0.0.1', 'status': 'down', "
				   "'subnet': '10.0.0.0'}]}]}"), "SubnetDown 10.0.0.0/24 n1");
	status("{'self': 'n1', 'cluster': {'quorum_server': {'name': 'qs', 'status': 'up'}}}");
	assert_string_equal(status("{'self': 'n1', 'cluster': {'quorum_server': {'name': 'qs', "
				   "'status': 'down'}}}"), "QuorumDown qs");
}

/* While cmcld is away nothing is known, and what is as before is no news afterwards. */
static void cmcld_restarts(void **unused)
{
	news(BOTH_UP);
	web("up", "'n2'", 1, "");
	assert_string_equal(becomes(snmpd_state_gone(state, false, 1)), "");
	assert_string_equal(snmpd_cluster_word(state), "unknown");
	assert_string_equal(news(BOTH_UP), "");
	assert_string_equal(web("up", "'n2'", 1, ""), "");
}

static void coordinator_speaks(void **unused)
{
	news(BOTH_UP);
	assert_false(snmpd_state_speaks(state));
	status("{'self': 'n1', 'cluster': {'coordinator': 'n2'}}");
	assert_false(snmpd_state_speaks(state));
	status("{'self': 'n1', 'cluster': {'coordinator': 'n1'}}");
	assert_true(snmpd_state_speaks(state));
	/* It leaves a cluster that goes on: the next coordinator says so. */
	becomes(snmpd_state_gone(state, true, 1));
	assert_false(snmpd_state_speaks(state));
	/* It was the last one. */
	news(N2_IS("down", "halted"));
	becomes(snmpd_state_gone(state, true, 1));
	assert_true(snmpd_state_speaks(state));
}

/* cmsnmpd lags behind its node, which has already left. */
static void leaving_coordinator_speaks_until_the_news_come(void **unused)
{
	news(BOTH_UP);
	status("{'self': 'n1', 'cluster': {'coordinator': 'n1'}}");
	status("{'self': 'n1', 'cluster': {'coordinator': 'n2'}, 'nodes': ["
	       "{'name': 'n1', 'state': 'halted'}, {'name': 'n2', 'state': 'running'}]}");
	assert_true(snmpd_state_speaks(state));
	news("{'nodes': [{'name': 'n1', 'status': 'down', 'state': 'halted'}, "
	     "{'name': 'n2', 'status': 'up', 'state': 'running'}]}");
	assert_false(snmpd_state_speaks(state));
}

static u64 seen_ns;

static void speaker_changes(const json_t *old, const json_t *new, snmpd_tell *tell, void *arg)
{
	static struct snmpd_speaker speaker;

	snmpd_speaker_changes(&speaker, old, new, seen_ns, tell, arg);
}

/* The coordinator n2 halts its package, and may be gone before its cmsnmpd has seen that. */
static void successor_tells_the_last_changes(void **unused)
{
	changes = speaker_changes;
	news(BOTH_UP);
	status("{'self': 'n1', 'cluster': {'coordinator': 'n2'}}");
	web("up", "'n2'", 1, "");
	assert_string_equal(web("halting", "'n2'", 1, ""), "");
	seen_ns += SNMPD_HANDOVER_NS + 1;
	assert_string_equal(web("starting", "'n1'", 2, ""), "");
	assert_string_equal(status("{'self': 'n1', 'cluster': {'coordinator': 'n1'}}"),
			    "IPAddrDown web 10.9.0.5 n2; PkgDown web n2; PkgStart web n1");
	assert_string_equal(web("up", "'n1'", 2, ""), "IPAddrUp web 10.9.0.5 n1; PkgUp web n1");
}

static void long_texts_are_cut_between_characters(void **unused)
{
	char out[4];

	snmpd_trap_text(out, sizeof(out), "abcd");
	assert_string_equal(out, "abc");
	snmpd_trap_text(out, sizeof(out), "ab\xc3\xa4");
	assert_string_equal(out, "ab");
	snmpd_trap_text(out, sizeof(out), "a\xc3\xa4");
	assert_string_equal(out, "a\xc3\xa4");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(first_sight_tells_nothing, setup, teardown),
		cmocka_unit_test_setup_teardown(cluster_forms_and_ends, setup, teardown),
		cmocka_unit_test_setup_teardown(node_fails, setup, teardown),
		cmocka_unit_test_setup_teardown(status_overtakes_the_news, setup, teardown),
		cmocka_unit_test_setup_teardown(service_fails, setup, teardown),
		cmocka_unit_test_setup_teardown(switching_changes, setup, teardown),
		cmocka_unit_test_setup_teardown(address_is_lost, setup, teardown),
		cmocka_unit_test_setup_teardown(subnet_and_quorum_server_are_told, setup, teardown),
		cmocka_unit_test_setup_teardown(cmcld_restarts, setup, teardown),
		cmocka_unit_test_setup_teardown(coordinator_speaks, setup, teardown),
		cmocka_unit_test_setup_teardown(leaving_coordinator_speaks_until_the_news_come,
						setup, teardown),
		cmocka_unit_test_setup_teardown(successor_tells_the_last_changes, setup, teardown),
		cmocka_unit_test(long_texts_are_cut_between_characters),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
