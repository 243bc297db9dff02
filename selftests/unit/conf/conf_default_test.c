// SPDX-License-Identifier: GPL-2.0-or-later
/* What absent keywords mean, in new files and beside a configuration of release 0.6. */
#include "conf_case.h"

#include <regex.h>
#include <conf/conf_item.h>

#define NODES	"NODE_NAME n1\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.0.0.1/24\n"
#define ADDRESS	"ip_subnet 10.0.0.0\nip_address 10.0.0.9\n"
#define UNIT	"service_name u\nservice_unit u.service\n"
#define COMMAND	"service_name c\nservice_cmd /bin/c\n"

static char text[1 << 16];

static struct conf_case *load(const char *cluster, const char *package)
{
	struct conf_case *run;

	snprintf(text, sizeof(text), "== cluster\nCLUSTER_NAME a\n%s" NODES
		 "== package\npackage_name p\n%s", cluster, package);
	run = case_run(text);
	assert_int_equal(run->report->errors, 0);
	return run;
}

/* Does the printed cluster file or package file have this whole line? */
static bool has(const struct conf_case *run, const char *line)
{
	int length = conf_print_cluster(run->conf, text, sizeof(text));
	char pattern[200];
	regex_t regex;
	bool found;

	conf_print_package(run->conf, run->conf->package, text + length, sizeof(text) - length);
	snprintf(pattern, sizeof(pattern), "^ *%s$", line);
	assert_int_equal(regcomp(&regex, pattern, REG_EXTENDED | REG_NEWLINE | REG_NOSUB), 0);
	found = !regexec(&regex, text, 0, NULL, 0);
	regfree(&regex);
	return found;
}

static bool means(const char *cluster, const char *package, const char *line)
{
	struct conf_case *run = load(cluster, package);
	bool found = has(run, line);

	case_free(run);
	return found;
}

static void cluster_defaults(void **state)
{
	assert_true(means("", UNIT, "ISOLATION_TIMEOUT +300000000"));
	assert_true(means("", UNIT, "QS_SMART_QUORUM +ON"));
	assert_true(means("", UNIT, "#SAFETY_TIMEOUT +5000000"));
	assert_true(means("MEMBER_TIMEOUT 20s\n", UNIT, "#SAFETY_TIMEOUT +20000000"));
	assert_true(means("GENERIC_RESOURCE_NAME a\nGENERIC_RESOURCE_NAME b\n"
			  "GENERIC_RESOURCE_RESTART 3\n", UNIT,
			  "GENERIC_RESOURCE_RESTART +unlimited"));
}

static void package_defaults(void **state)
{
	static const char *const lines[] = {
		"recovery_policy +automatic", "failure_timeout +600", "ip_tickle +yes",
		"address_policy +when_ready", "ip_source +yes", "monitored_subnet +10.0.0.0/24",
		"service_restart +2", "service_restart_timeout +30",
		"#run_script_timeout +3660", "#halt_script_timeout +3660",
	};

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++)
		if (!means("", ADDRESS UNIT, lines[i]))
			fail_msg("%s is not in %s", lines[i], text);
	assert_false(means("", COMMAND, "(ip_|address_|monitored_|service_restart_timeout).*"));
	assert_true(means("", "run_script /a\nhalt_script /a\nservice_name s\n",
			  "service_restart +none"));
}

static void explicit_values_stay(void **state)
{
	assert_true(means("ISOLATION_TIMEOUT 0\n", UNIT, "ISOLATION_TIMEOUT +0"));
	assert_true(means("QS_SMART_QUORUM off\n", UNIT, "QS_SMART_QUORUM +OFF"));
	assert_true(means("MEMBER_TIMEOUT 20s\nSAFETY_TIMEOUT 5s\n", UNIT,
			  "SAFETY_TIMEOUT +5000000"));
	assert_true(means("", ADDRESS "monitored_subnet none\n", "monitored_subnet +none"));
	assert_true(means("", ADDRESS "ip_tickle no\n", "ip_tickle +no"));
	assert_true(means("", UNIT "run_script_timeout no_timeout\n",
			  "run_script_timeout +no_timeout"));
	assert_false(means("", UNIT "service_restart unlimited\n", "service_restart_timeout.*"));
	assert_true(means("", COMMAND UNIT "service_restart none\n", "service_restart +2"));
}

static void whole_timeouts_outlast_their_steps(void **state)
{
	assert_true(means("", "external_script /a\n", "#run_script_timeout +360"));
	assert_true(means("", COMMAND "service_start_timeout 1000\n", "#run_script_timeout +1060"));
	assert_true(means("", COMMAND "service_halt_timeout 1000\n", "#halt_script_timeout +3060"));
	assert_true(means("", "vg a\n", "#run_script_timeout +1860"));
	assert_true(means("", "vg a\n" UNIT, "#run_script_timeout +no_timeout"));
	assert_true(means("", "vg a\nexternal_script /a\n" UNIT, "#run_script_timeout +4294"));
}

static void install(struct conf_case *run)
{
	static u8 binary[CONF_BINARY_MAX];
	int length = conf_encode(run->conf, binary, sizeof(binary));

	assert_int_equal(conf_decode(run->conf, binary, (size_t)length, NULL), 0);
}

/* What release 0.6 stored of a file with only an address: no record of the later defaults. */
static struct conf_case *installed_by_0_6(void)
{
	struct conf_case *run = load("", ADDRESS "monitored_subnet none\n"
				     "failure_timeout no_timeout\n");

	run->conf->package->recovery_policy = CONF_RECOVERY_ABSENT;
	run->conf->package->item_count = 0;
	install(run);
	return run;
}

static void apply(struct conf_case *run, const char *file)
{
	assert_int_equal(conf_parse_package(run->conf, file, strlen(file), 1, run->report), 0);
	assert_int_equal(conf_check(run->conf, run->report), 0);
}

static void printed_file_of_0_6_changes_nothing(void **state)
{
	static u8 before[CONF_BINARY_MAX], after[CONF_BINARY_MAX];
	struct conf_case *run = installed_by_0_6();
	int length = conf_encode(run->conf, before, sizeof(before));

	assert_true(has(run, "recovery_policy +manual") && has(run, "ip_source +no"));
	conf_print_package(run->conf, run->conf->package, text, sizeof(text));
	apply(run, text);
	assert_int_equal(conf_encode(run->conf, after, sizeof(after)), length);
	assert_memory_equal(before, after, (size_t)length);
	case_free(run);
}

static void only_new_scripts_and_commands_are_confined(void **state)
{
	struct conf_case *run = load("", COMMAND "unconfined yes\n");

	assert_true(means("", COMMAND, "unconfined +no"));
	assert_true(means("", "external_pre_script /a\n", "unconfined +no"));
	assert_false(means("", UNIT, "unconfined.*"));
	assert_false(means("", COMMAND "run_script /a\nhalt_script /a\n", "unconfined.*"));
	/* Release 0.6 prints the mark as a variable. */
	assert_false(means("", COMMAND "pev_tocsin_confined yes\n", "(pev_.*|unconfined +yes)"));
	install(run);
	apply(run, "package_name p\n" COMMAND);
	assert_true(has(run, "unconfined +yes"));
	install(run);
	apply(run, "package_name p\nunconfined no\n" COMMAND);
	install(run);
	assert_true(has(run, "unconfined +no"));
	case_free(run);
	run = installed_by_0_6();
	apply(run, "package_name p\n" ADDRESS COMMAND);
	assert_true(has(run, "unconfined +no"));
	case_free(run);
}

static void own_file_keeps_policy_and_source(void **state)
{
	struct conf_case *run = installed_by_0_6();

	apply(run, "package_name p\n" ADDRESS);
	assert_true(has(run, "recovery_policy +manual") && has(run, "ip_source +no"));
	assert_true(has(run, "address_policy +when_ready") && has(run, "failure_timeout +600"));
	case_free(run);
	run = installed_by_0_6();
	apply(run, "package_name p\nrecovery_policy automatic\nip_source yes\n" ADDRESS);
	assert_true(has(run, "recovery_policy +automatic") && has(run, "ip_source +yes"));
	case_free(run);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cluster_defaults),
		cmocka_unit_test(package_defaults),
		cmocka_unit_test(explicit_values_stay),
		cmocka_unit_test(whole_timeouts_outlast_their_steps),
		cmocka_unit_test(printed_file_of_0_6_changes_nothing),
		cmocka_unit_test(only_new_scripts_and_commands_are_confined),
		cmocka_unit_test(own_file_keeps_policy_and_source),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
