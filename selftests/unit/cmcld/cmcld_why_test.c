// SPDX-License-Identifier: GPL-2.0-or-later
/* Why a package is as it is: what the journal and cmviewcl say. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <pkg/pkg_cause.h>

#include "cmcld_demo_conf.h"
#include "cmcld_why.h"

#include <conf/conf_storage_kind.h>

static const char *const packages[] = {
	"package_name web\nservice_name httpd\nservice_cmd /bin/httpd\n",
	"package_name db\nscript_log_file /var/log/db\nexternal_script /opt/s1\n"
	"fs_name /dev/sdb\nfs_directory /srv/db\nfs_type ext4\n", NULL
};

static struct conf *conf;

static void says(u16 package, const struct pkg_status *status, const char *wanted)
{
	char text[CMCLD_WHY_MAX];

	cmcld_why_print(conf, package, status, text);
	assert_string_equal(text, wanted);
}

static void ends_of_a_service(void **state)
{
	struct pkg_status s = { .state = PKG_HALTED, .why = PKG_WHY_SERVICE };

	s.fact = (struct pkg_fact){ .service = 1, .ran_ms = 430 };
	says(0, &s, "service failed: httpd ended with status 0 after 0.4 s; "
	     "it must stay in the foreground");
	s.fact.ran_ms = 2 * 3600 * 1000;
	says(0, &s, "service failed: httpd ended with status 0 after 2 h");
	s.fact.ran_ms = PKG_RAN_HOURS + 87600;
	says(0, &s, "service failed: httpd ended with status 0 after 87600 h");
	s.fact.ran_ms = PKG_RAN_LONG;
	says(0, &s, "service failed: httpd ended with status 0 after more than 1193 h");
	s.fact = (struct pkg_fact){ .service = 1, .status = 3 << 8, .ran_ms = 61000 };
	says(0, &s, "service failed: httpd ended with status 3 after 1 min");
	s.fact = (struct pkg_fact){ .service = 1, .status = 9, .ran_ms = 0 };
	says(0, &s, "service failed: httpd ended by signal 9 after 0.0 s");
	s.fact = (struct pkg_fact){ .service = 1, .status = PKG_EXIT_UNKNOWN,
				    .ran_ms = PKG_RAN_UNKNOWN };
	says(0, &s, "service failed: httpd ended");
	/* From a node of an earlier release; of a service that is configured no more. */
	s.fact = (struct pkg_fact){ 0 };
	says(0, &s, "service failed");
	s.fact.service = 2;
	says(0, &s, "service failed");
}

static void resets_of_nodes(void **state)
{
	struct pkg_status s = { .state = PKG_RUNNING, .why = PKG_WHY_NODE_LOST };

	says(1, &s, "node failed");
	s.fact.node = 2;
	says(1, &s, "node failed: n2");
	s.fact.by = 1;
	says(1, &s, "node failed: package web had n2 reset");
	s.why = PKG_WHY_RUN_TIMEOUT;
	says(0, &s, "an earlier start timed out; n2 was reset for it");
	s.reset = PKG_RESET_LAST;
	s.resets = 2;
	says(0, &s, "an earlier start timed out; n2 was reset for it; disabled after 2 resets "
	     "within 1 h: fix the cause, then run tocsin start web");
	s.resets = 0;
	says(0, &s, "an earlier start timed out; n2 was reset for it; disabled by its "
	     "fail_fast_limit: fix the cause, then run tocsin start web");
	s.resets = 1;
	conf->package[0].fail_fast_period_ns = 5400 * CORE_NS_PER_S;
	says(0, &s, "an earlier start timed out; n2 was reset for it; disabled after 1 reset "
	     "within 90 min: fix the cause, then run tocsin start web");
	s.auto_run = true;
	says(0, &s, "an earlier start timed out; n2 was reset for it");
	s.reset = PKG_RESET_DENIED;
	s.fact = (struct pkg_fact){ 0 };
	says(0, &s, "an earlier start timed out; its node was not reset: the quorum or other "
	     "packages need it");
	s.why = PKG_WHY_ADMIN;
	says(0, &s, "an administrator started or moved it");
}

static void service_that_keeps_failing(void **state)
{
	struct pkg_status s = { .state = PKG_RUNNING, .why = PKG_WHY_CLUSTER_START, .failing = 1 };

	s.fact = (struct pkg_fact){ .service = 1, .status = 1 << 8 };
	says(0, &s, "a service is being restarted: "
	     "httpd ended with status 1 after 0.0 s");
	s.failing = 0;
	says(0, &s, "cluster started");
}

static void halts_that_fail_or_hang(void **state)
{
	struct pkg_status s = { .state = PKG_HALT_FAILED, .why = PKG_WHY_HALT_SCRIPT, .node = 1 };

	says(1, &s, "halt failed");
	s.fact.step_name = pkg_name_digest("/opt/s1");
	says(1, &s, "halt script failed");
	s.fact.step = conf_storage_first(CONF_STORAGE_FS)->step;
	s.fact.step_name = pkg_name_digest("/srv/db");
	says(1, &s, "halt failed: file system /srv/db could not be unmounted");
	says(0, &s, "halt failed: a file system could not be unmounted");
	s = (struct pkg_status){ .state = PKG_HALTING, .why = PKG_WHY_SERVICE, .node = 1,
				 .stall = PKG_STALL_DISABLED };
	says(1, &s, "service failed; its halt waits for storage that does not answer; n1 is not "
	     "reset because AUTO_RUN is disabled: run tocsin start --enable db");
	s = (struct pkg_status){ .state = PKG_RUNNING, .why = PKG_WHY_SERVICE, .node = 2,
				 .stall = PKG_STALL_RESET, .fact.node = 1 };
	says(1, &s, "service failed; its halt hung on storage that did not answer, so n1 was "
	     "reset");
}

static void starts_that_fail(void **state)
{
	struct pkg_status s = { .state = PKG_HALTED, .why = PKG_WHY_RUN_RESTART };

	says(1, &s, "start failed");
	s.fact.step_name = pkg_name_digest("/opt/s1");
	says(1, &s, "run script failed (exit 2)");
	says(0, &s, "start failed");
	s.fact.step = conf_storage_first(CONF_STORAGE_FS)->step;
	s.fact.step_name = pkg_name_digest("/srv/db");
	says(1, &s, "start failed at file system /srv/db");
	s.why = PKG_WHY_RUN_TIMEOUT;
	s.fact.step = PKG_STEP_SERVICE;
	s.fact.step_name = pkg_name_digest("httpd");
	says(0, &s, "start timed out at service httpd");
	s.state = PKG_RUNNING;
	says(0, &s, "an earlier start timed out at service httpd");
}

static void what_is_over_is_told_as_past(void **state)
{
	struct pkg_status s = { .state = PKG_HALTING, .why = PKG_WHY_DEPENDENCY, .fact.by = 2 };

	says(0, &s, "dependency not met: db went down");
	s.state = PKG_RUNNING;
	says(0, &s, "moved or restarted because of a package that it needs: db");
	s.why = PKG_WHY_NODE_LEAVE;
	says(0, &s, "the node of its previous run was asked to leave the cluster");
	s.state = PKG_HALTING;
	says(0, &s, "node is being halted");
	s = (struct pkg_status){ .status = PKG_STATUS_UNKNOWN };
	says(0, &s, "none");
}

static void answers(const struct pkg_action *action, const char *wanted)
{
	char text[CMCLD_WHY_MAX];

	cmcld_why_result(conf, action, text);
	assert_string_equal(text, wanted);
}

/* Nothing of it is left for the reader to fill in. */
static void results_name_node_package_and_log(void **state)
{
	struct pkg_action a = { .type = PKG_RESULT, .result = PKG_E_SWITCHING, .node = 1 };

	answers(&a, "web: switching is disabled for the package on that node: run tocsin "
		"start --enable web n1");
	a.result = PKG_E_NODE_DOWN;
	answers(&a, "web: the node is not up in the cluster: run tocsin start n1");
	a.result = PKG_E_NODE_UNABLE;
	a.other = PKG_LACK_DISKS;
	answers(&a, "web cannot start now: n1 cannot read the package's disks");
	a.other = PKG_LACK_UNTOLD;
	answers(&a, "web: n1 cannot take the package now: see tocsin status -v");
	a.result = PKG_E_RUN_FAILED;
	a.why = PKG_WHY_RUN_NO_RESTART;
	answers(&a, "web: the package did not start: start failed: read "
		"/var/log/tocsin/web.log on n1");
	a.package = 1;
	a.result = PKG_E_HALT_FAILED;
	a.why = PKG_WHY_HALT_SCRIPT;
	a.fact.step_name = pkg_name_digest("/opt/s1");
	answers(&a, "db: the package could not be halted and may have left parts behind: halt "
		"script failed: read /var/log/db on n1, then tocsin stop db to try again; see "
		"tocsin help package_halt_failed");
	a = (struct pkg_action){ .result = PKG_E_RUNNING, .node = 2 };
	answers(&a, "web: the package is running already, node n2");
	a = (struct pkg_action){ .result = PKG_E_HALTING, .package = UINT16_MAX };
	answers(&a, "the cluster is being halted; if that was interrupted, run tocsin start "
		"--cluster on a member to let packages start, or tocsin stop --cluster -f to "
		"finish");
}

static int setup(void **state)
{
	conf = demo_conf("", 0, packages);
	return conf ? 0 : -1;
}

static struct cmcld_why_facts facts_of(const struct pkg_status *status, char *text)
{
	return cmcld_why_print(conf, 0, status, text);
}

static void facts_go_with_the_sentence(void **state)
{
	struct pkg_status s = { .state = PKG_HALTED, .why = PKG_WHY_NODE_LOST, .fact.node = 2 };
	char text[CMCLD_WHY_MAX];

	assert_null(facts_of(&s, text).reset);
	s.fact.by = 2;
	assert_string_equal(facts_of(&s, text).reset, "n2");

	s.why = PKG_WHY_SERVICE;
	s.fact.service = 1;
	assert_string_equal(facts_of(&s, text).service, "httpd");
	assert_string_equal(facts_of(&s, text).reset, "n2");
	assert_false(facts_of(&s, text).limit || facts_of(&s, text).stalled);
	s.reset = PKG_RESET_LAST;
	assert_true(facts_of(&s, text).limit);

	s = (struct pkg_status){ .why = PKG_WHY_HALT_TIMEOUT, .stall = PKG_STALL_RESET };
	s.fact.node = 2;
	assert_true(facts_of(&s, text).stalled);
	assert_string_equal(facts_of(&s, text).reset, "n2");

	s = (struct pkg_status){ .why = PKG_WHY_RUN_TIMEOUT };
	assert_int_equal(facts_of(&s, text).cause_bytes, 0);
	s.retry_s = 30;
	assert_int_equal(facts_of(&s, text).cause_bytes, strlen("start timed out"));
}

static int teardown(void **state)
{
	free(conf);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ends_of_a_service),
		cmocka_unit_test(halts_that_fail_or_hang),
		cmocka_unit_test(starts_that_fail),
		cmocka_unit_test(what_is_over_is_told_as_past),
		cmocka_unit_test(resets_of_nodes),
		cmocka_unit_test(facts_go_with_the_sentence),
		cmocka_unit_test(service_that_keeps_failing),
		cmocka_unit_test(results_name_node_package_and_log),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
