// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * No service runs twice: services that make cgroups of their own, as container
 * managers do, and what is left of a service when its first process has ended.
 */
#include "assistd_world_files.h"
#include "cmsrvassistd_cgroup.h"

#include <fcntl.h>
#include <base/base_pidfd.h>

#define SECOND_NS	1000000000ULL

static char command[2000];

/* The service's own cgroup, as the shell of the service names it. */
#define OWN		"own=%s/pkg-web/svc-web.a.$SG_SERVICE_RESTARTS; "

static void start(u32 run, u64 halt_ns)
{
	struct assist_message m;

	package_init(&m, ASSIST_START, run);
	service_add(&m, "web.a", command, halt_ns);
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
}

static void halt(u32 run)
{
	struct assist_message m;

	package_init(&m, ASSIST_HALT, run);
	put(&m);
	expect(ASSIST_HALTED, PKG_OK);
}

static void service_again(u32 restarts)
{
	struct assist_message m = { .head = {
		.type = ASSIST_SERVICE_START, .slot = 7, .run = 1, .number = (s32)restarts },
		.package.name = "web" };

	put(&m);
}

static void restart_daemon(void)
{
	daemon_kill();
	daemon_start();
	cmcld_connect();
	hello(5);
}

static pid_t pid_in(const char *name)
{
	char *text;
	u64 pid;

	wait_file(name, "\n");
	assert_true(base_file_read(path_in_top(name), 100, &text) > 0);
	assert_int_equal(base_str_u64(base_str_trim(text), 1, INT32_MAX, &pid), 0);
	free(text);
	return (pid_t)pid;
}

/* A process of the test's in a cgroup of the service's. */
static pid_t guest_start(const char *cgroup)
{
	char path[ASSISTD_PATH_MAX + 64];
	pid_t pid = fork();
	int fd;

	if (!pid) {
		pause();
		_exit(0);
	}
	snprintf(path, sizeof(path), "%s/pkg-web/%s/cgroup.procs", group, cgroup);
	fd = open(path, O_WRONLY);
	assert_true(fd >= 0 && dprintf(fd, "%d", pid) > 0);
	close(fd);
	return pid;
}

/* What is left of the cgroups of one run must not kill the next at birth. */
static void cgroups_below(void **state)
{
	char line[16];

	world_need();
	ready(5);
	snprintf(command, sizeof(command), OWN "mkdir -p $own/a/b/c $own/.hidden; "
		 "echo run $SG_RUN_ID >> %s/up; exec sleep 1000", group, top);
	for (u32 run = 1; run <= 3; run++) {
		start(run, 0);
		snprintf(line, sizeof(line), "run %u\n", run);
		wait_file("up", line);
		halt(run);
	}
}

/* The first process is the service, in whichever cgroup below its own. */
static void moved_below(void **state)
{
	world_need();
	ready(5);
	snprintf(command, sizeof(command), OWN "mkdir $own/manager; "
		 "echo $$ > $own/manager/cgroup.procs; echo $$ > %s/first; exec sleep 1000",
		 group, top);
	start(1, 0);
	pid_in("first");
	restart_daemon();
	expect(ASSIST_FOUND, 1);
	expect(ASSIST_READY, 0);
	halt(1);
}

/* The first process ended while nobody looked: failed, and the rest is ended. */
static void left_over(void **state)
{
	struct pollfd ended = { .events = POLLIN };
	pid_t first;

	world_need();
	ready(5);
	snprintf(command, sizeof(command), OWN "ls %s/pkg-web > %s/groups.$SG_SERVICE_RESTARTS; "
		 "mkdir $own/rest; sleep 1000 & echo $! > $own/rest/cgroup.procs; "
		 "echo $$ > %s/first; exec sleep 1000", group, group, top, top);
	start(1, 0);
	first = pid_in("first");
	ended.fd = pidfd_open(first, 0);
	assert_true(ended.fd >= 0);
	daemon_kill();
	kill(first, SIGKILL);
	assert_int_equal(poll(&ended, 1, WAIT_MS), 1);
	close(ended.fd);
	daemon_start();
	cmcld_connect();
	hello(5);
	expect(ASSIST_FOUND, 0);
	expect(ASSIST_READY, 0);
	service_again(1);
	wait_file("groups.1", "svc-web.a.1\n");
	assert_false(file_has("groups.1", "svc-web.a.0\n"));
	wait_file("web.log", "what=service-exit service=web.a exit=-1");
	wait_file("web.log", "what=left-over-killed");
}

/* Whatever lives in the cgroup of the last start delays the next one. */
static void again_waits(void **state)
{
	pid_t guest;

	world_need();
	ready(5);
	snprintf(command, sizeof(command), "echo $SG_SERVICE_RESTARTS >> %s/up; "
		 "[ $SG_SERVICE_RESTARTS = 0 ] || exec sleep 1000", top);
	start(1, 0);
	expect(ASSIST_SERVICE_EXIT, 0);
	guest = guest_start("svc-web.a.0");
	service_again(1);
	wait_file("up", "0\n1\n");
	/* Had it been alive when the service started, it would be now. */
	assert_int_equal(waitpid(guest, NULL, WNOHANG), guest);
	halt(1);
}

static void sigterm_below(void **state)
{
	world_need();
	ready(5);
	snprintf(command, sizeof(command), OWN "mkdir -p $own/a/b; "
		 "echo $$ > $own/a/b/cgroup.procs; trap 'echo term > %s/term; exit 0' TERM; "
		 "echo $$ > %s/first; while :; do sleep 0.1; done", group, top, top);
	start(1, 100 * SECOND_NS);
	pid_in("first");
	halt(1);
	assert_true(file_has("term", "term"));
	assert_false(file_has("web.log", "service-kill"));
}

/*
 * As "systemd-run --scope" does: the service's process is moved to a scope of its
 * own, and what it starts is born there.
 */
static void moved_to_scope(bool whole)
{
	snprintf(command, sizeof(command), "echo 'mkdir -p %s/session-1.scope; "
		 "echo $$ > %s/session-1.scope/cgroup.procs; sleep 1000 & "
		 "echo $$ > %s/first; wait' > %s/su; %s sh %s/su%s",
		 group, group, top, top, whole ? "exec" : "", top, whole ? "" : "; true");
	start(1, 100 * SECOND_NS);
	pid_in("first");
}

static void scope_is_ended(void **state)
{
	for (u32 whole = 0; whole < 2; whole++) {
		if (whole)
			world_up(state);
		world_need();
		ready(5);
		moved_to_scope(whole);
		halt(1);
		assert_true(assistd_cgroup_empty(group));
		if (!whole)
			world_down(state);
	}
}

/* Not in its cgroup, but of the same age: it is not started beside itself. */
static void scope_is_found(void **state)
{
	pid_t first;

	world_need();
	ready(5);
	moved_to_scope(true);
	first = pid_in("first");
	restart_daemon();
	expect(ASSIST_FOUND, 1);
	expect(ASSIST_READY, 0);
	/* Its end is the end of all. */
	kill(first, SIGKILL);
	expect(ASSIST_SERVICE_EXIT, -1);
	halt(1);
}

static void scope_ends_with_service(void **state)
{
	world_need();
	ready(5);
	moved_to_scope(true);
	kill(pid_in("first"), SIGKILL);
	expect(ASSIST_SERVICE_EXIT, W_EXITCODE(0, SIGKILL));
	halt(1);
	assert_true(assistd_cgroup_empty(group));
}

/* READY says that nothing of the former incarnation lives: notes lost, ... */
static void notes_lost(void **state)
{
	world_need();
	ready(5);
	snprintf(command, sizeof(command), "exec sleep 1000");
	start(1, 0);
	daemon_kill();
	assert_int_equal(unlink(path_in_top("state/web.state")), 0);
	daemon_start();
	cmcld_connect();
	ready(5);
	assert_true(assistd_cgroup_empty(group));
}

/* ... or one package of many has nothing to end, ... */
static void ended_at_once(void **state)
{
	struct assist_message m;

	world_need();
	ready(5);
	package_init(&m, ASSIST_START, 1);
	m.package.name = "first";
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	snprintf(command, sizeof(command), "exec sleep 1000");
	start(1, 0);
	package_init(&m, ASSIST_START, 1);
	m.package.name = "last";
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	ready(6);
	assert_true(assistd_cgroup_empty(group));
}

/* ... or half started, and killed, and not gone yet. */
static void half_started(void **state)
{
	struct assist_message m;
	char path[ASSISTD_PATH_MAX + 64];

	world_need();
	ready(5);
	script_write("ctl.sh", "#!/bin/sh\necho runs > $(dirname $0)/order\nsleep 1000\n");
	package_init(&m, ASSIST_START, 1);
	word_add(&m, "run_script=%s/ctl.sh", top);
	put(&m);
	wait_file("order", "runs");
	daemon_kill();
	daemon_start();
	cmcld_connect();
	snprintf(path, sizeof(path), "%s/pkg-web/late", group);
	assert_int_equal(mkdir(path, 0755), 0);
	guest_start("late");
	ready(6);
	assert_true(assistd_cgroup_empty(group));
}

/* As the first release wrote it: format TSA1, cgroup svc-<service>.<restarts>. */
static void first_release(void **state)
{
	struct {
		u32 magic, phase;
		u64 incarnation;
		u32 run, slot;
		s32 pid[30];
		u32 restarts[30];
		u8 message[4096];
	} old = { .magic = 0x54534131, .phase = 2, .incarnation = 5, .run = 6, .slot = 7 };
	char path[ASSISTD_PATH_MAX + 64];
	struct assist_message m;
	int length;

	world_need();
	daemon_kill();
	snprintf(path, sizeof(path), "%s/pkg-web/svc-web.a.2", group);
	assert_int_equal(assistd_cgroup_make(path), 0);
	old.restarts[0] = 2;
	old.pid[0] = guest_start("svc-web.a.2");
	package_init(&m, ASSIST_START, 6);
	service_add(&m, "web.a", "exec sleep 1000", 0);
	length = assist_encode(&m, old.message, sizeof(old.message));
	assert_true(length > 0);
	length += (int)offsetof(__typeof__(old), message);
	assert_int_equal(base_file_write(path_in_top("state/web.state"), &old, (size_t)length,
					 0600), 0);
	daemon_start();
	cmcld_connect();
	hello(5);
	expect(ASSIST_FOUND, 1);
	assert_int_equal(got.head.run, 6);
	expect(ASSIST_READY, 0);
	kill(old.pid[0], SIGKILL);
	waitpid(old.pid[0], NULL, 0);
	expect(ASSIST_SERVICE_EXIT, -1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(cgroups_below, world_up, world_down),
		cmocka_unit_test_setup_teardown(moved_below, world_up, world_down),
		cmocka_unit_test_setup_teardown(left_over, world_up, world_down),
		cmocka_unit_test_setup_teardown(again_waits, world_up, world_down),
		cmocka_unit_test_setup_teardown(sigterm_below, world_up, world_down),
		cmocka_unit_test_setup_teardown(scope_is_ended, world_up, world_down),
		cmocka_unit_test_setup_teardown(scope_is_found, world_up, world_down),
		cmocka_unit_test_setup_teardown(scope_ends_with_service, world_up, world_down),
		cmocka_unit_test_setup_teardown(notes_lost, world_up, world_down),
		cmocka_unit_test_setup_teardown(ended_at_once, world_up, world_down),
		cmocka_unit_test_setup_teardown(half_started, world_up, world_down),
		cmocka_unit_test_setup_teardown(first_release, world_up, world_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
