// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmhealthd.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include <cmocka.h>

#include <assist/assist_health.h>
#include <assist/assist_role.h>
#include <base/child_start.h>

#define MB	(1 << 20)
#define REPLICA	.role = CONF_REPLICA_REPLICA, .live = true, .readable = true, .lag_max = MB

static const struct health primary = { .role = CONF_REPLICA_PRIMARY, .live = true },
	current = { REPLICA, .streaming = true, .synchronous = true, .settled = true },
	lagging = { REPLICA, .streaming = true, .lag = 2 * MB, .settled = true },
	cut_off = { REPLICA, .lag = HEALTH_NO_LIMIT, .settled = true },
	orphan = { REPLICA },
	changing = { .role = CONF_REPLICA_CHANGING, .live = true },
	unknown;

static union assist_listen address;
static int source;
static pid_t server;

static int serve(const void *unused)
{
	return !!health_serve(0, 1);
}

static int server_start(void **state)
{
	int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), ends[2];
	socklen_t size = sizeof(address);

	assert_true(assist_listen_read("127.0.0.1:1", &address));
	address.four.sin_port = 0;
	assert_false(bind(listener, &address.any, size) || listen(listener, SOMAXCONN) ||
		     getsockname(listener, &address.any, &size) ||
		     socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends));
	server = child_start(&(struct child_setup){ .fd_count = 2, .fd = { listener, ends[1] } },
			     serve, NULL);
	source = ends[0];
	return close(listener) || close(ends[1]);
}

static int server_stop(void **state)
{
	return close(source) || child_wait(server);
}

static int client_open(const char *text)
{
	int fd = socket(AF_INET, SOCK_STREAM, 0);

	assert_false(connect(fd, &address.any, sizeof(address)));
	assert_int_equal(write(fd, text, strlen(text)), strlen(text));
	return fd;
}

/* Gives the server @health if it asks. Return: all that it sends until it closes. */
static const char *answer_of(int fd, const struct health *health)
{
	struct pollfd ready[] = { { source, POLLIN, 0 }, { fd, POLLIN, 0 } };
	static char answer[1024];

	assert_true(poll(ready, 2, -1) > 0);
	if (ready[0].revents) {
		assert_int_equal(read(source, answer, 1), 1);
		assert_int_equal(write(source, health, sizeof(*health)), sizeof(*health));
	}
	memset(answer, 0, sizeof(answer));
	assert_true(recv(fd, answer, sizeof(answer) - 1, MSG_WAITALL) > 0);
	close(fd);
	return answer;
}

static int code_of(const struct health *health, const char *method, const char *path)
{
	const char *answer;
	char request[256];

	base_str_print(request, sizeof(request), "%s %s HTTP/1.0\r\n\r\n", method, path);
	answer = answer_of(client_open(request), health);
	assert_int_equal(!strcmp(method, "GET"), !!strchr(answer, '{'));
	return (int)strtoul(answer + strlen("HTTP/1.0 "), NULL, 10);
}

static void assert_bare_ok(const char *answer)
{
	assert_memory_equal(answer, "HTTP/1.0 200 OK\r\n", strlen("HTTP/1.0 200 OK\r\n"));
	assert_string_equal(strstr(answer, "\r\n\r\n"), "\r\n\r\n");
}

static void paths_have_patronis_codes(void **state)
{
	const struct health *nodes[] = {
		&primary, &current, &lagging, &cut_off, &changing, &unknown,
	};
	static const char *const rows[] = {
		"+----- /", "+----- /primary", "+----- /master", "+----- /leader?tag_a=b",
		"+----- /read-write", "------ /standby-leader", "-+++-- /replica",
		"-+---- /replica?lag=1MB", "-++--- /replica?lag=2097152", "-+---- /replica?lag=0",
		"-+---- /replica?a&lag=1.5%20MB&lag=1TB", "-+++-- /replica?lag=1mb",
		"-++--- /replica?replication_state=streaming", "------ /replica?tag_a=b",
		"++++-- /read-only", "++---- /read-only?lag=10kB", "++++-- /health",
		"-+---- /sync", "--++-- /asynchronous", "--+--- /async?lag=1GB",
		"++---- /read-only-sync", "------ /quorum", "+----- /read-only-quorum",
		"+++++- /liveness", "++---- /readiness", "+++--- /readiness?lag=2MB",
		"++++++ /patroni", "------ /other", "-+++-- http://primary/replicas",
		"-+---- /replica?lag=&lag=+1MB+",
	};

	for (size_t row = 0; row < sizeof(rows) / sizeof(rows[0]); row++) {
		for (size_t i = 0; rows[row][i] != ' '; i++) {
			const char *path = strchr(rows[row], ' ') + 1;
			int code = rows[row][i] == '+' ? 200 : 503;

			if (code_of(nodes[i], "GET", path) != code ||
			    code_of(nodes[i], "HEAD", path) != code ||
			    code_of(nodes[i], "OPTIONS", path) != code)
				fail_msg("column %zu of %s", i, rows[row]);
		}
	}
	assert_int_equal(code_of(&primary, "POST", "/primary"), 501);
	assert_int_equal(code_of(&primary, "GET", "/primary x"), 400);
}

static void the_address_moves_for_what_lasts(void **state)
{
	const struct {
		u64 second;
		const struct health *health;
		bool up;
	} steps[] = {
		{ 1, &current, true }, { 5, &lagging, true }, { 6, &current, true },
		{ 10, &lagging, true }, { 11, &lagging, false }, { 20, &current, false },
		{ 21, &current, true }, { 99, &orphan, true }, { 104, &cut_off, false },
		{ 200, &orphan, false }, { 201, &primary, true }, { 202, &changing, true },
		{ 203, &unknown, false },
	};
	struct health_resource resource = { 0 };

	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		health_resource_judge(&resource, steps[i].health, steps[i].second * BASE_NS_PER_S);
		if (resource.up != steps[i].up)
			fail_msg("step %zu", i);
	}
}

static void files_take(struct health *health, const struct assist_role *role, const char *report)
{
	assert_false(base_file_write("db.replica", role, sizeof(*role), 0600));
	assert_false(base_file_write("db.report", report, strlen(report), 0600));
	health_files_read(health, ".", "db");
	assert_false(unlink("db.replica") || unlink("db.report"));
}

static void files_count_only_for_a_sound_replica(void **state)
{
	struct assist_role role = { .role = CONF_REPLICA_REPLICA, .note = "." };
	char directory[] = "/dev/shm/tocsin-health-XXXXXX";
	struct health health = { .live = true };

	memcpy(role.magic, ASSIST_ROLE_MAGIC, sizeof(role.magic));
	assert_true(mkdtemp(directory) && !chdir(directory));
	files_take(&health, &role, "lag=70\nstate=streaming\nreadable=yes\n");
	files_take(&health, &role, "lag=9");
	assert_true(health.streaming && health.lag == 70);
	files_take(&health, &role, "state=waiting\nreadable=yes\n");
	assert_true(health.readable && !health.streaming && health.lag == 70);
	files_take(&health, &role, "state=copying\nreadable=no\n");
	assert_false(health.readable);
	role.role = CONF_REPLICA_PRIMARY;
	for (int fault = 0; fault < 4; fault++) {
		health.live = fault != 1;
		role.failed = fault == 2;
		role.note[0] = fault == 3 ? 'x' : '.';
		files_take(&health, &role, "state=streaming\nreadable=yes\n");
		assert_int_equal(code_of(&health, "GET", "/primary"), fault ? 503 : 200);
		assert_false(health.readable);
	}
	assert_false(chdir("/") || rmdir(directory));
}

static void each_form_of_a_check_is_answered(void **state)
{
	static const char *const requests[] = {
		"OPTIONS /primary HTTP/1.1\r\n\r\n", "HEAD /primary HTTP/1.0\n\n",
		"HEAD /primary HTTP/1.1\r\nHost: n1\r\nConnection: keep-alive\r\n\r\n",
		"OPTIONS /primary HTTP/1.0\r\ncontent-length: 0\r\n\r\n",
	};

	for (size_t i = 0; i < 2 * sizeof(requests) / sizeof(requests[0]); i++) {
		int fd = client_open(requests[i / 2]);

		assert_false(i % 2 && shutdown(fd, SHUT_WR));
		assert_bare_ok(answer_of(fd, &primary));
	}
}

/* A balancer's TCP checks take no place from a client that is still sending. */
static void bare_connects_leave_nothing(void **state)
{
	int slow = client_open("HEAD /primary HTTP/1.0\r\n");

	for (int i = 0; i < 300; i++) {
		close(client_open(""));
		assert_int_equal(code_of(&primary, "HEAD", "/"), 200);
	}
	assert_int_equal(write(slow, "\r\n", 2), 2);
	assert_bare_ok(answer_of(slow, &primary));
}

static void slow_clients_hold_up_nobody(void **state)
{
	int first = client_open("HEAD /pri"), fd = -1;
	char byte;

	for (int i = 0; i < 600; i++)
		fd = client_open("HEAD /pri");
	assert_true(dprintf(fd, "mary HTTP/1.1\r\nLong: %05000d\r\n\r\n", 0) > 0);
	assert_bare_ok(answer_of(fd, &primary));
	assert_int_equal(recv(first, &byte, 1, MSG_DONTWAIT), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(paths_have_patronis_codes),
		cmocka_unit_test(the_address_moves_for_what_lasts),
		cmocka_unit_test(files_count_only_for_a_sound_replica),
		cmocka_unit_test(each_form_of_a_check_is_answered),
		cmocka_unit_test(bare_connects_leave_nothing),
		cmocka_unit_test(slow_clients_hold_up_nobody),
	};

	cmocka_set_message_output(CM_OUTPUT_TAP);
	return cmocka_run_group_tests(tests, server_start, server_stop);
}
