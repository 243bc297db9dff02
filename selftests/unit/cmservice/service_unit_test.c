// SPDX-License-Identifier: GPL-2.0-or-later
/* Which units belong to a service, when they have failed, and when their stop counts as clean. */
#include "cmservice_copy.h"
#include "service_systemd.h"

#include <sched.h>
#include <setjmp.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#define GROUP	"'Type':'oneshot','RemainAfterExit':'yes','ExecStart':'/bin/true'"
#define BOX	"'Type':'oneshot','RemainAfterExit':'yes','ExecStop':'/opt/stop'"
#define FORKING	"'Type':'forking','ExecStop':'/opt/stop'"
#define INIT	FORKING ",'RemainAfterExit':'yes'"
#define USUAL	"'Requires':'sysinit.target'"
#define NOTE	"/run/note"
#define CONTROL	"/run/systemd/system.control"
#define S_US	1000000

static struct service service;

/* Each test has an empty /run of its own. */
static int setup(void **state)
{
	json_decref(systemd);
	systemd = json_object();
	return unshare(CLONE_NEWNS) || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) ||
	       mount("run", "/run", "tmpfs", 0, NULL) || mkdir("/run/systemd", 0755) ||
	       mkdir(UNIT_RUN_DIR, 0755);
}

static void define(const char *unit, const char *properties)
{
	char text[400];

	base_str_print(text, sizeof(text), "{%s}", properties);
	for (char *at = text; (at = strchr(at, '\'')); )
		*at = '"';
	assert_int_equal(json_object_set_new(systemd, unit, json_loads(text, 0, NULL)), 0);
}

static void load(const char *path)
{
	assert_int_equal(service_load(&service, path), 0);
	service.note = NOTE;
}

static bool start(const char *unit)
{
	char text[200];
	int length = snprintf(text, sizeof(text), "SG_PACKAGE=unit-test%cSG_SERVICE_NAME=s%c"
			      ASSIST_DETAIL "service_unit=%s", 0, 0, unit);

	assert_int_equal(base_file_write("/run/definition", text, (size_t)length + 1, 0600), 0);
	load("/run/definition");
	return service.type->start(&service);
}

/* As a new process, which has only the note. */
static bool stop(void)
{
	load(NOTE);
	return service.type->stop(&service);
}

static bool is_well(void)
{
	return service.type->watch(&service, 0);
}

static void assert_why(const char *part)
{
	if (!strstr(service.why, part))
		fail_msg("\"%s\" lacks \"%s\"", service.why, part);
}

static void assert_units(json_t *units, const char *expected)
{
	char text[400] = "";

	each_unit(units, name)
		base_str_print(text + strlen(text), sizeof(text) - strlen(text), "%s%.*s",
			       *text ? " " : "", (int)strcspn(name, "."), name);
	assert_string_equal(text, expected);
}

static void assert_family(const char *head, const char *members, const char *others)
{
	struct family family;

	assert_true(service_family_read(&family, head, NULL));
	assert_units(family.members, members);
	assert_units(family.others, others);
	service_family_free(&family);
}

static void groups_have_one_rule(void **state)
{
	define("app.target", "'Wants':'a.service ssh.service'");
	define("app.service", GROUP ",'Wants':'a.service ssh.service'");
	define("outer.target", "'Wants':'app.service'");
	define("a.service", "'Requires':'db.service'");
	define("db.service", "'Wants':'cache.service'");
	define("cache.service", "");
	define("ssh.service", "'WantedBy':'multi-user.target'");
	assert_family("app.target", "a", "ssh");
	assert_family("app.service", "a", "ssh");
	assert_family("outer.target", "app a", "ssh");
}

static void daemon_has_what_stops_with_it(void **state)
{
	define("a.service", "'Wants':'bound.service db.service','ConsistsOf':'part.service',"
	       "'BoundBy':'bound.service client.service'");
	define("part.service", "");
	define("bound.service", "");
	define("client.service", "");
	define("db.service", "");
	assert_family("a.service", "part bound", "");
}

static void daemon_has_its_own_triggers_even_if_enabled(void **state)
{
	define("a.service", "'Requires':'own.socket','ConsistsOf':'part.path',"
	       "'TriggeredBy':'own.socket part.path loose.timer'");
	define("own.socket", "'WantedBy':'multi-user.target','Accept':'no','Triggers':'a.service'");
	define("part.path", "'WantedBy':'multi-user.target','Triggers':'a.service'");
	define("loose.timer", "'Triggers':'a.service'");
	assert_family("a.service", "own part", "");
}

static void start_needs_a_daemon(void **state)
{
	define("app.service", GROUP ",'Wants':'prepare.service a.service b.service'");
	define("prepare.service", "'Type':'oneshot','RemainAfterExit':'yes','ExecStart':'/opt/p'");
	define("a.service", "'skipped':true");
	assert_false(start("app.service"));
	assert_why("a.service is skipped by a Condition");
	define("a.service", "'LoadState':'masked'");
	assert_false(start("app.service"));
	assert_why("a.service is masked");
	define("b.service", "");
	assert_true(start("app.service"));
}

static void target_of_jobs_needs_no_daemon(void **state)
{
	define("app.target", "'Wants':'job.service missing.service'");
	define("job.service", "'Type':'oneshot'");
	assert_true(start("app.target"));
	text_set("job.service", "ActiveState", "failed");
	assert_true(is_well());
}

static void end_of_last_daemon_is_a_failure(void **state)
{
	define("app.target", "'Wants':'a.service b.service'");
	define("a.service", "");
	define("b.service", "");
	assert_true(start("app.target"));
	job_stop("a.service");
	assert_true(is_well());
	job_stop("b.service");
	assert_false(is_well());
	assert_why("no daemon of app.target runs");
}

/* Return: after how many runs of the daemon the service has failed; 0: not after ten. */
static int runs_until_failure(json_int_t run_s, json_int_t pause_s, const char *result)
{
	define("app.target", "'Wants':'a.service'");
	define("a.service", "'SubState':'auto-restart'");
	assert_true(start("app.target"));
	text_set("a.service", "ActiveState", "activating");
	text_set("a.service", "Result", result);
	for (int run = 1; run <= 10; run++) {
		number_set("a.service", "NRestarts", run - 1);
		number_set("a.service", "active_since", run * (run_s + pause_s) * S_US);
		number_set("a.service", "active_until", (run * (run_s + pause_s) + run_s) * S_US);
		for (int look = 0; look < 3; look++)
			if (!is_well())
				return run;
	}
	return 0;
}

static void crash_loop_is_a_failure(void **state)
{
	assert_int_equal(runs_until_failure(0, 3, "exit-code"), 5);
	assert_why("a.service of app.target fails again and again");
	assert_int_equal(runs_until_failure(0, 60, "exit-code"), 3);
	assert_int_equal(runs_until_failure(31, 3, "signal"), 0);
	assert_int_equal(runs_until_failure(1, 1, "success"), 0);
}

/* The tests from here on run with a.service, and with a group of it, as the named unit. */
static void start_with(void **head, const char *properties)
{
	define("app.target", "'Wants':'a.service'");
	define("app.service", GROUP ",'Wants':'a.service'");
	define("a.service", properties);
	assert_true(start(*head));
}

static void assert_stop_must_succeed(void)
{
	for (u64 stops = 1; stops <= 3; stops++) {
		assert_false(stop());
		assert_why("the stop of a.service failed");
		assert_int_equal(service_bus_number("a.service", "stops"), stops);
	}
	number_set("a.service", "stop_exit", 0);
	assert_true(stop());
	assert_int_equal(rmdir(UNIT_RUN_DIR), 0);
}

static void failed_stop_is_repeated(void **head)
{
	start_with(head, BOX ",'stop_exit':1");
	assert_stop_must_succeed();
}

static void living_daemon_is_ended_by_systemd(void **head)
{
	start_with(head, FORKING ",'stop_exit':1");
	assert_true(stop());
}

static void client_of_container_is_not_excused(void **head)
{
	start_with(head, FORKING ",'After':'docker.service','stop_exit':1");
	assert_stop_must_succeed();
}

static void init_script_without_daemon_is_not_excused(void **head)
{
	start_with(head, INIT ",'stop_exit':1");
	assert_stop_must_succeed();
}

static void init_script_that_has_not_come_up_is_excused(void **head)
{
	start_with(head, INIT ",'stop_exit':1,'inactive_until':1");
	text_set("a.service", "ActiveState", "failed");
	assert_true(stop());
}

static void pulled_units_stop_unless_needed(void **head)
{
	static const char *const stopped[] = { "one.service", "two.service" };
	static const char *const spared[] = { "ssh.service", "early.service", "docker.service",
					      "common.service", "below.service" };

	define("one.service", USUAL ",'Wants':'two.service','WantedBy':'a.service two.service'");
	define("two.service", USUAL ",'WantedBy':'one.service idle.service'");
	define("ssh.service", USUAL ",'WantedBy':'multi-user.target'");
	define("multi-user.target", "'Documentation':'man:systemd.special(7)'");
	define("early.service", "");
	define("docker.service", USUAL ",'Before':'tocsin-cmcld.service'");
	define("common.service", USUAL ",'Wants':'below.service','RequiredBy':'other.service'");
	define("below.service", USUAL ",'WantedBy':'common.service'");
	define("other.service", "'ActiveState':'active'");
	define("app.target", "'Wants':'a.service'");
	define("app.service", GROUP ",'Wants':'a.service'");
	define("a.service", "'Wants':'one.service ssh.service early.service docker.service "
	       "common.service'");
	assert_true(start(*head));
	text_set("two.service", "Wants", "one.service");
	assert_true(stop());
	for (size_t i = 0; i < sizeof(stopped) / sizeof(stopped[0]); i++)
		assert_string_equal(service_bus_property(stopped[i], "ActiveState"), "inactive");
	for (size_t i = 0; i < sizeof(spared) / sizeof(spared[0]); i++)
		assert_string_equal(service_bus_property(spared[i], "ActiveState"), "active");
	assert_int_equal(rmdir(UNIT_RUN_DIR), 0);
}

static void crash_without_main_process_is_excused(void **head)
{
	start_with(head, FORKING);
	assert_true(start(*head));
	number_set("a.service", "stop_exit", 1);
	job_stop("a.service");
	assert_false(is_well());
	assert_true(stop());
}

static void unknown_stop_is_never_clean(void **head)
{
	start_with(head, BOX);
	define("a.service", "'LoadState':'masked','ActiveState':'active'");
	assert_false(stop());
	assert_false(stop());
	assert_why("a.service is masked, so its ExecStop is not known");
	define("a.service", BOX);
	assert_true(stop());
	assert_int_equal(service_bus_number("a.service", "stops"), 1);
}

static void copy_is_loaded_only_for_the_stop(void **head)
{
	assert_int_equal(base_file_write("/run/a.service", "", 0, 0644), 0);
	assert_int_equal(base_file_write("/run/site.conf", "", 0, 0644), 0);
	start_with(head, BOX ",'FragmentPath':'/run/a.service','DropInPaths':'/run/site.conf'");
	assert_false(service_copy_load(&service, "a.service"));
	unlink("/run/a.service");
	assert_true(service_copy_load(&service, "a.service"));
	assert_int_equal(access(CONTROL "/a.service", F_OK), 0);
	assert_int_equal(access(CONTROL "/a.service.d/site.conf", F_OK), 0);
	assert_true(stop());
	assert_int_equal(rmdir(CONTROL), 0);
	assert_int_equal(rmdir(UNIT_RUN_DIR), 0);
}

#define TEST_WITH(test, head)	{ #test ", " head, test, setup, NULL, head }
#define TEST_HEADS(test) \
	TEST_WITH(test, "a.service"), TEST_WITH(test, "app.service"), TEST_WITH(test, "app.target")

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(groups_have_one_rule, setup),
		cmocka_unit_test_setup(daemon_has_what_stops_with_it, setup),
		cmocka_unit_test_setup(daemon_has_its_own_triggers_even_if_enabled, setup),
		cmocka_unit_test_setup(start_needs_a_daemon, setup),
		cmocka_unit_test_setup(target_of_jobs_needs_no_daemon, setup),
		cmocka_unit_test_setup(end_of_last_daemon_is_a_failure, setup),
		cmocka_unit_test_setup(crash_loop_is_a_failure, setup),
		TEST_HEADS(failed_stop_is_repeated),
		TEST_HEADS(living_daemon_is_ended_by_systemd),
		TEST_HEADS(client_of_container_is_not_excused),
		TEST_HEADS(init_script_without_daemon_is_not_excused),
		TEST_HEADS(init_script_that_has_not_come_up_is_excused),
		TEST_HEADS(pulled_units_stop_unless_needed),
		TEST_HEADS(crash_without_main_process_is_excused),
		TEST_HEADS(unknown_stop_is_never_clean),
		TEST_HEADS(copy_is_loaded_only_for_the_stop),
	};

	/* service_load() clears the environment. */
	if (getenv("CMOCKA_MESSAGE_OUTPUT"))
		cmocka_set_message_output(CM_OUTPUT_TAP);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
