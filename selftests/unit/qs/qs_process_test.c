// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A real quorum server process, real TLS clients: promises outlive kill -9,
 * strangers are refused and counted, clusters do not see each other.
 */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "qs_world_ask.h"

static void it_decides_once(void **state)
{
	connect_peer(0, PROD, "prod", prod_key);
	connect_peer(1, PROD, "prod", prod_key);
	run_until(peer[0].status.state == NET_QS_UP && peer[1].status.state == NET_QS_UP);
	assert_true(peer[0].status.arbiter != 0);
	assert_true(peer[0].status.arbiter == peer[1].status.arbiter);
	assert_true(prepare(0, 5, 10));
	assert_true(accept_view(0, 5, 10));
	/* The other half comes late: a lower ballot is refused ... */
	assert_false(prepare(1, 5, 9));
	/* ... a higher one learns what was accepted. */
	assert_true(prepare(1, 5, 11));
	assert_true(peer[1].answer.arbiter_answer.has_accepted);
	assert_int_equal(peer[1].answer.arbiter_answer.accepted.view.member[0].id, 1);
	assert_false(accept_view(0, 5, 10));
	/* Older epochs are refused. */
	assert_false(prepare(0, 4, 99));
	assert_true(log_has("accepted epoch 5 with nodes 1"));
}

static void promises_outlive_kill(void **state)
{
	u64 epoch = 1, identity = 0, counter = 1;
	unsigned int round;

	connect_peer(0, PROD, "prod", prod_key);
	connect_peer(1, PROD, "prod", prod_key);
	for (round = 0; round < 25; round++) {
		bool promised_only = base_random_u64() % 2;

		run_until(peer[0].status.state == NET_QS_UP);
		epoch += base_random_u64() % 2;
		counter += 2;
		assert_true(prepare(0, epoch, counter));
		if (!promised_only)
			assert_true(accept_view(0, epoch, counter));
		/* At once after the answer, or with a request in flight. */
		if (base_random_u64() % 2) {
			struct member_message m;

			request(&m, 1, PROD, MEMBER_MESSAGE_ARBITER_QUERY);
			net_qs_send(peer[1].qs, &m);
		}
		stop_server(SIGKILL);
		start_server();
		/* Both have noticed: only the new process answers from here on. */
		run_until(peer[0].status.state != NET_QS_UP && peer[1].status.state != NET_QS_UP);
		run_until(peer[1].status.state == NET_QS_UP);
		if (!identity)
			identity = peer[1].status.arbiter;
		assert_true(peer[1].status.arbiter == identity);
		/* Lower ballots and older epochs stay refused. */
		assert_false(prepare(1, epoch, counter - 1));
		if (epoch > 1)
			assert_false(prepare(1, epoch - 1, counter + 1000));
		if (!promised_only) {
			struct member_message m;

			request(&m, 1, PROD, MEMBER_MESSAGE_ARBITER_QUERY);
			ask(1, &m);
			assert_true(peer[1].answer.arbiter_answer.has_accepted);
			assert_true(peer[1].answer.arbiter_answer.accepted.view.epoch == epoch);
			assert_true(peer[1].answer.arbiter_answer.accepted.ballot.counter ==
				    counter);
		}
	}
}

static void strangers_are_refused(void **state)
{
	unsigned int i;
	struct net_address address;

	connect_peer(0, PROD, "prod", test_key);		/* another's key */
	connect_peer(1, 0x3333, "unknown", prod_key);
	run_until(peer[0].status.state == NET_QS_DENIED &&
		  peer[1].status.state == NET_QS_DENIED);
	run_until(log_has("wrong key for cluster prod, node n1") ||
		  log_has("cluster \"unknown\", id 0000000000003333, node \"n2\""));
	/* Slow and noisy ones do not keep an honest one out. */
	assert_int_equal(net_address_parse("127.0.0.1", port, &address), 0);
	for (i = 0; i < 50; i++) {
		int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
		u8 noise[500];

		assert_int_equal(connect(fd, (struct sockaddr *)&address.storage, address.size), 0);
		base_random(noise, sizeof(noise));
		noise[0] = 0x16;
		noise[1] = 0x03;
		if (write(fd, noise, i % 2 ? sizeof(noise) : 3) < 0)
			assert_true(errno == EPIPE || errno == ECONNRESET);
	}
	connect_peer(2, PROD, "prod", prod_key);
	run_until(peer[2].status.state == NET_QS_UP);
	assert_true(prepare(2, 1, 1));
}

static void clusters_do_not_see_each_other(void **state)
{
	struct member_message m;

	connect_peer(0, PROD, "prod", prod_key);
	connect_peer(1, TEST, "test", test_key);
	/* A second cluster with prod's line but another id: its own state. */
	connect_peer(2, 0x4444, "prod", prod_key);
	run_until(peer[0].status.state == NET_QS_UP && peer[1].status.state == NET_QS_UP &&
		  peer[2].status.state == NET_QS_UP);
	assert_true(peer[0].status.arbiter != peer[1].status.arbiter);
	assert_true(peer[0].status.arbiter != peer[2].status.arbiter);
	assert_true(prepare(0, 9, 9));
	request(&m, 1, TEST, MEMBER_MESSAGE_ARBITER_QUERY);
	ask(1, &m);
	assert_true(peer[1].answer.arbiter_answer.newest_epoch == 0);
	/* A request for another cluster costs the connection. */
	request(&m, 1, PROD, MEMBER_MESSAGE_ARBITER_QUERY);
	assert_int_equal(net_qs_send(peer[1].qs, &m), 0);
	run_until(peer[1].status.state == NET_QS_DOWN);
	run_until(peer[1].status.state == NET_QS_UP);
}

static void hangup_reads_the_file_again(void **state)
{
	struct qs_options options = { .auth_file = auth_file,
				      .state_directory = state_directory };
	unsigned int changes;

	connect_peer(0, PROD, "prod", prod_key);
	connect_peer(1, TEST, "test", test_key);
	run_until(peer[0].status.state == NET_QS_UP && peer[1].status.state == NET_QS_UP);
	changes = peer[1].changes;
	/* A file with a fault changes nothing. */
	write_auth("prod nonsense\n");
	assert_int_equal(qs_update(&options), -EINVAL);
	assert_int_equal(kill(server, SIGHUP), 0);
	run_until(log_has("the previous authorisations stay in force"));
	assert_true(prepare(0, 2, 1));
	{
		char test[65], text[200];

		base_hex_write(test, test_key, sizeof(test_key));
		snprintf(text, sizeof(text), "test %s\n", test);
		write_auth(text);
	}
	assert_int_equal(qs_update(&options), 0);
	run_until(peer[0].status.state == NET_QS_DENIED);
	write_auth_both();
	assert_int_equal(qs_update(&options), 0);
	run_until(peer[0].status.state == NET_QS_UP);
	assert_false(prepare(0, 1, 1));
	assert_true(peer[1].changes >= changes);
	stop_server(SIGTERM);
	assert_int_equal(qs_update(&options), -ESRCH);
}

/* Known by name only, then moved: as cmcld's lookups tell. */
static void another_address_is_taken(void **state)
{
	struct net_qs_config config = {
		.event = loop, .node_id = 1, .identity = { PROD, "n1", "prod" },
		.status = on_status, .message = on_message, .arg = &peer[0],
	};
	struct net_address there[2], elsewhere;
	unsigned int changes;

	memcpy(config.key, prod_key, BASE_KEY_SIZE);
	assert_int_equal(net_address_parse("127.0.0.1", port, &there[1]), 0);
	assert_int_equal(net_address_parse("127.0.0.2", port, &there[0]), 0);
	assert_int_equal(net_address_parse("127.0.0.3", port, &elsewhere), 0);
	assert_int_equal(net_qs_create(&config, &peer[0].qs), 0);
	run_until(peer[0].changes > 0);
	assert_non_null(strstr(peer[0].status.why, "name server"));
	net_qs_readdress(peer[0].qs, &there[1], 1);
	run_until(peer[0].status.state == NET_QS_UP);
	/* One more address is no reason to hang up; another one is. */
	changes = peer[0].changes;
	net_qs_readdress(peer[0].qs, there, 2);
	assert_true(prepare(0, 1, 1));
	run_until(strstr(peer[0].status.address_down, "127.0.0.2"));
	assert_int_equal(peer[0].changes, changes + 1);
	net_qs_readdress(peer[0].qs, &elsewhere, 1);
	run_until(peer[0].status.state == NET_QS_DOWN);
}

static void two_servers_do_not_share_a_directory(void **state)
{
	pid_t first = server;
	int status;

	start_server();
	assert_int_equal(waitpid(server, &status, 0), server);
	server = first;
	assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 1);
	assert_true(log_has("another quorum server uses this directory"));
	connect_peer(0, PROD, "prod", prod_key);
	run_until(peer[0].status.state == NET_QS_UP);
	status = stop_server(SIGTERM);
	assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
	run_until(peer[0].status.state == NET_QS_DOWN);
}

static void hanging_server_is_noticed(void **state)
{
	struct member_message m;

	connect_peer(0, PROD, "prod", prod_key);
	run_until(peer[0].status.state == NET_QS_UP);
	assert_int_equal(kill(server, SIGSTOP), 0);
	request(&m, 0, PROD, MEMBER_MESSAGE_ARBITER_QUERY);
	assert_int_equal(net_qs_send(peer[0].qs, &m), 0);
	run_until(peer[0].status.state == NET_QS_DOWN);
	assert_int_equal(net_qs_send(peer[0].qs, &m), -ENOTCONN);
	assert_int_equal(kill(server, SIGCONT), 0);
	run_until(peer[0].status.state == NET_QS_UP);
	assert_true(prepare(0, 1, 1));
}

/* The floor of the product line: 150 clusters, 300 nodes. */
static void it_serves_many(void **state)
{
	struct qs_options options = { .auth_file = auth_file,
				      .state_directory = state_directory };
	static struct peer many[300];
	char text[150 * 100], hex[65];
	struct member_message m;
	size_t at = 0;
	unsigned int i, up = 0;

	base_hex_write(hex, prod_key, sizeof(prod_key));
	for (i = 0; i < 150; i++)
		at += (size_t)snprintf(text + at, sizeof(text) - at, "c%u %s\n", i, hex);
	write_auth(text);
	assert_int_equal(qs_update(&options), 0);
	run_until(log_has("150 clusters authorised"));
	for (i = 0; i < 300; i++) {
		struct net_qs_config config = {
			.event = loop, .node_id = (u16)(1 + i % 2), .count = 1,
			.identity = { .cluster_id = 1 + i / 2, .node = "n" },
			.poll_ns = 20 * BASE_NS_PER_S, .status = on_status,
			.message = on_message, .arg = &many[i],
		};

		memcpy(config.key, prod_key, BASE_KEY_SIZE);
		snprintf(config.identity.cluster, NET_NAME_MAX, "c%u", i / 2);
		assert_int_equal(net_address_parse("127.0.0.1", port, &config.addresses[0]), 0);
		memset(&many[i], 0, sizeof(many[i]));
		assert_int_equal(net_qs_create(&config, &many[i].qs), 0);
	}
	while (up < 300) {
		run_until(many[up].status.state == NET_QS_UP);
		up++;
	}
	for (i = 0; i < 300; i++) {
		request(&m, i % 2, 1 + i / 2, MEMBER_MESSAGE_ARBITER_PREPARE);
		m.arbiter_prepare.epoch = 1 + i;
		m.arbiter_prepare.ballot = (struct member_ballot){ 1, m.from };
		run_until(net_qs_send(many[i].qs, &m) == 0);
		run_until(many[i].answers > 0);
		assert_true(many[i].answer.arbiter_answer.newest_epoch == 1 + i);
	}
	for (i = 0; i < 300; i++)
		net_qs_destroy(many[i].qs);
}

static void retry_replaces_a_pending_connection(void **state)
{
	struct net_qs_config config = {
		.event = loop, .node_id = 1, .identity = { PROD, "n1", "prod" }, .count = 1,
		.timeout_ns = 10 * PATIENCE_NS,
	};
	struct sockaddr_in mute = { AF_INET, 0, { htonl(INADDR_LOOPBACK) }, { 0 } };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), first, second;

	assert_false(bind(fd, (void *)&mute, sizeof(mute)) || listen(fd, 2) ||
		     getsockname(fd, (void *)&mute, &(socklen_t){ sizeof(mute) }));
	assert_int_equal(net_address_parse("127.0.0.1", ntohs(mute.sin_port), config.addresses), 0);
	assert_int_equal(net_qs_create(&config, &peer[0].qs), 0);
	run_until((first = accept(fd, NULL, NULL)) >= 0);
	net_qs_retry(peer[0].qs);
	run_until((second = accept(fd, NULL, NULL)) >= 0);
	close(first);
	close(second);
	close(fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define T(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
		T(it_decides_once),
		T(promises_outlive_kill),
		T(strangers_are_refused),
		T(clusters_do_not_see_each_other),
		T(hangup_reads_the_file_again),
		T(another_address_is_taken),
		T(two_servers_do_not_share_a_directory),
		T(hanging_server_is_noticed),
		T(it_serves_many),
		T(retry_replaces_a_pending_connection),
	};

	return cmocka_run_group_tests_name("qs_process", tests, NULL, NULL);
}
