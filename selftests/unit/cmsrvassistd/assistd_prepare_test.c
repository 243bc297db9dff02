// SPDX-License-Identifier: GPL-2.0-or-later
/* A prepared start runs nothing before START, and leaves nothing behind without it. */
#include "assistd_netns.h"
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_cgroup.h"

#define ADDRESS	"10.7.0.100/24"

#define wait_until(condition) \
	for (int waited = 0; !(condition); waited += 10, poll(NULL, 0, 10)) \
		assert_true(waited < WAIT_MS)

static struct assist_message m;
static char cgroup[ASSISTD_PATH_MAX], log_path[160];

static void say(enum assist_type type)
{
	m.head.type = (u16)type;
	put(&m);
}

static void journal(enum base_log_level level, const char *line)
{
	FILE *file = fopen(path_in_top("journal"), "ae");

	if (!file)
		return;
	fprintf(file, "%s\n", line);
	fclose(file);
}

static int links(void)
{
	struct conf_address wanted = address(ADDRESS);
	u32 link[4];

	return assistd_address_links(&wanted, link, 4);
}

static bool text_has(const char *path, const char *wanted, int *number)
{
	char *text;
	bool has;

	assert_true(base_file_read(path, 4096, &text) > 0);
	has = strstr(text, wanted);
	*number = atoi(text);
	free(text);
	return has;
}

static void nothing_ran(void)
{
	assert_int_equal(links(), 0);
	assert_false(file_has("web.log", "ran "));
}

/* Return: the service's process, which sleeps. Without @script that is its shell. */
static pid_t prepare(const char *script)
{
	char path[2 * ASSISTD_PATH_MAX];
	int pid;

	world_need();
	ready(5);
	assert_int_equal(got.head.takes, PREVIOUS_TAKES_READY);
	package_init(&m, ASSIST_PREPARE, 2);
	base_str_print(log_path, sizeof(log_path), "%s", m.package.log_file);
	m.package.log_file = log_path;
	word_add(&m, "address=" ADDRESS);
	if (script) {
		script_write("script", script);
		word_add(&m, "external=%s", path_in_top("script"));
	}
	service_add(&m, "s", "[ -e /dev/fd/3 ] || echo ran $SG_RUN_ID$PEV_A as $$.; sleep 600", 0);
	say(ASSIST_PREPARE);
	wait_file("web.log", "what=prepared");
	base_str_print(cgroup, sizeof(cgroup), "%s/pkg-web", group);
	base_str_print(path, sizeof(path), "%s/svc-s.0/cgroup.procs", cgroup);
	assert_true(text_has(path, "\n", &pid));
	base_str_print(path, sizeof(path), "/proc/%d/stat", pid);
	wait_until(text_has(path, script ? "(cmparked) S" : "(sh) S", &pid));
	nothing_ran();
	return pid;
}

/* @pid 0: as any process. */
static void runs(const char *text, pid_t pid)
{
	char line[64];

	say(ASSIST_START);
	expect(ASSIST_STARTED, PKG_OK);
	snprintf(line, sizeof(line), "%s %d.", text, pid);
	wait_file("web.log", pid ? line : text);
	assert_int_equal(links(), 1);
	wait_file("journal", "what=start-end");
}

static void halts(void)
{
	say(ASSIST_HALT);
	expect(ASSIST_HALTED, PKG_OK);
	assert_true(assistd_cgroup_empty(cgroup));
}

static void nothing_is_left(void)
{
	wait_until(access(cgroup, F_OK));
	assert_int_equal(access(path_in_top("state/web.state"), F_OK), -1);
	nothing_ran();
}

static void the_parked_shell_becomes_the_service(void **state)
{
	pid_t pid = prepare(NULL);

	say(ASSIST_PREPARE);
	runs("ran 2 as", pid);
	say(ASSIST_UNPREPARE);
	say(ASSIST_PREPARE);
	hello(5);
	expect(ASSIST_FOUND, 1);
	daemon_kill();
	daemon_start();
	cmcld_connect();
	hello(5);
	expect(ASSIST_FOUND, 1);
	expect(ASSIST_READY, 0);
	halts();
}

static void a_script_runs_first_and_may_replace_the_log(void **state)
{
	pid_t pid = prepare("echo ran $1; mv $SG_SCRIPT_LOG_FILE $SG_SCRIPT_LOG_FILE.$1");

	runs("ran 2 as", pid);
	assert_true(file_has("web.log.start", "ran start"));
	kill(pid, SIGKILL);
	expect(ASSIST_SERVICE_EXIT, SIGKILL);
	halts();
}

static void a_failed_start_releases_no_service(void **state)
{
	prepare("[ $1 = stop ]");
	say(ASSIST_START);
	expect(ASSIST_STARTED, PKG_NO_RESTART);
	assert_true(got.head.clean && assistd_cgroup_empty(cgroup));
	nothing_ran();
}

static void another_definition_is_started_afresh(void **state)
{
	prepare(NULL);
	m.package.variable[m.package.variable_count++] = "PEV_A=new";
	runs("ran 2new as", 0);
	halts();
}

static void a_killed_process_is_replaced(void **state)
{
	pid_t pid = prepare(NULL);

	kill(pid, SIGKILL);
	wait_until(assistd_cgroup_empty(cgroup));
	runs("ran 2 as", 0);
	halts();
}

static void it_is_withdrawn(void **state)
{
	prepare("echo ran $1");
	say(ASSIST_UNPREPARE);
	nothing_is_left();
}

static void cmcld_goes_away(void **state)
{
	prepare(NULL);
	shutdown(cmcld, SHUT_RDWR);
	nothing_is_left();
}

static void the_daemon_dies(void **state)
{
	prepare(*state);
	daemon_kill();
	wait_until(assistd_cgroup_empty(cgroup));
	daemon_start();
	nothing_is_left();
}

#define TEST(name, script) \
	cmocka_unit_test_prestate_setup_teardown(name, world_up, world_down, (void *)script)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(the_parked_shell_becomes_the_service, NULL),
		TEST(a_script_runs_first_and_may_replace_the_log, NULL),
		TEST(a_failed_start_releases_no_service, NULL),
		TEST(another_definition_is_started_afresh, NULL),
		TEST(a_killed_process_is_replaced, NULL),
		TEST(it_is_withdrawn, NULL),
		TEST(cmcld_goes_away, NULL),
		TEST(the_daemon_dies, NULL),
		TEST(the_daemon_dies, "echo ran $1"),
	};

	unsetenv("JOURNAL_STREAM");
	daemon_log = journal;
	base_log_start("test", BASE_LOG_INFO);
	if (netns_up(NULL)) {
		printf("1..0 # SKIP no network namespace can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
