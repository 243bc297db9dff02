// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmhealthd.h"

#include <setjmp.h>
#include <stdarg.h>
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

static int code_of(const struct health *health, const char *method, const char *path)
{
	char line[256], answer[HEALTH_ANSWER_SIZE];

	base_str_print(line, sizeof(line), "%s %s HTTP/1.0", method, path);
	health_answer(health, line, answer);
	assert_int_equal(!strcmp(method, "GET"), !!strchr(answer, '{'));
	return (int)strtoul(answer + strlen("HTTP/1.0 "), NULL, 10);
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

static int serve(const void *unused)
{
	health_serve(0, 1);
	return 0;
}

static void slow_clients_hold_up_nobody(void **state)
{
	int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), ends[2], fd = -1;
	char answer[HEALTH_ANSWER_SIZE] = "", rest[5000] = "mary HTTP/1.1\r\nLong: ";
	union assist_listen address;
	socklen_t size = sizeof(address);
	pid_t pid;

	assert_true(assist_listen_read("127.0.0.1:1", &address));
	address.four.sin_port = 0;
	assert_false(bind(listener, &address.any, size) || listen(listener, SOMAXCONN) ||
		     getsockname(listener, &address.any, &size) ||
		     socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends));
	pid = child_start(&(struct child_setup){ .fd_count = 2, .fd = { listener, ends[1] } },
			  serve, NULL);
	for (int i = 0; i < 600; i++) {
		fd = socket(AF_INET, SOCK_STREAM, 0);
		assert_false(connect(fd, &address.any, size));
		assert_int_equal(write(fd, "HEAD /pri", 9), 9);
	}
	assert_int_equal(write(fd, rest, sizeof(rest)), sizeof(rest));
	assert_int_equal(read(ends[0], answer, 1), 1);
	assert_int_equal(write(ends[0], &primary, sizeof(primary)), sizeof(primary));
	assert_true(recv(fd, answer, sizeof(answer) - 1, MSG_WAITALL) > 0);
	assert_string_equal(answer, "HTTP/1.0 200 OK\r\n\r\n");
	close(ends[0]);
	assert_int_equal(child_wait(pid), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(paths_have_patronis_codes),
		cmocka_unit_test(the_address_moves_for_what_lasts),
		cmocka_unit_test(files_count_only_for_a_sound_replica),
		cmocka_unit_test(slow_clients_hold_up_nobody),
	};

	cmocka_set_message_output(CM_OUTPUT_TAP);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
