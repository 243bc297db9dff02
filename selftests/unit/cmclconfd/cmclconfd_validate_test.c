// SPDX-License-Identifier: GPL-2.0-or-later
/* A script is asked to validate in the environment in which it is run. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <assist/assist.h>
#include <unistd.h>

static void same_environment(void **state)
{
	static struct conf_report report;
	struct conf *conf = calloc(1, sizeof(*conf));
	struct clconfd daemon = { .options.node = "n1" };
	char script[] = "/tmp/clconfd-validate-XXXXXX", text[400];
	int fd = mkstemp(script);
	json_t *faults = json_array();
	const char *said;

	assert_true(fd >= 0);
	dprintf(fd, "#!/bin/sh\necho \"$PATH $SG_SCRIPT_LOG_FILE $PEV_COLOR $1\"\nexit 1\n");
	assert_int_equal(fchmod(fd, 0755), 0);
	close(fd);
	conf_init(conf);
	base_str_print(text, sizeof(text), "CLUSTER_NAME c\nNODE_NAME n1\n"
		       "NETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.1/24\n");
	conf_parse_cluster(conf, text, strlen(text), 0, &report);
	base_str_print(text, sizeof(text), "package_name web\nexternal_script %s\n"
		       "pev_color blue\n", script);
	conf_parse_package(conf, text, strlen(text), 1, &report);
	assert_int_equal(conf_check(conf, &report), 0);
	clconfd_check_packages(&(struct clconfd_check){
		&daemon, conf, NULL, NULL, CLCONFD_SERVICES | CLCONFD_SCRIPTS, faults, NULL });
	unlink(script);
	assert_int_equal(json_array_size(faults), 1);
	said = json_string_value(json_object_get(json_array_get(faults, 0), "text"));
	print_message("# %s\n", said);
	assert_non_null(strstr(said, ASSIST_PATH " /var/log/tocsin/web.log blue validate"));
	json_decref(faults);
	free(conf);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(same_environment),
	};

	return cmocka_run_group_tests_name("validate", tests, NULL, NULL);
}
