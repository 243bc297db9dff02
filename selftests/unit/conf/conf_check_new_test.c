// SPDX-License-Identifier: GPL-2.0-or-later
/* An installed package with a hazard loads, and blocks no change but its own. */
#include "conf_case.h"

#include <conf/conf_check.h>

#define AGENT	"ocf_agent ocf:a:b\nocf_param c=d\n"
#define INSTALLED \
	"== cluster\nCLUSTER_NAME c\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n" \
	"HEARTBEAT_IP 10.0.0.1/8\n" \
	"== package\npackage_name a\nservice_name a\n" AGENT \
	"== package\npackage_name b\nservice_name b\n" AGENT \
	"service_name client\nservice_cmd \"/usr/bin/docker run e\"\n" \
	"== package\npackage_name m\npackage_type multi_node\nservice_name m\n" \
	"ocf_agent ocf:heartbeat:IPaddr2\nocf_param ip=10.0.0.9\n"

static void expect(const struct conf *conf, const struct conf *old, u32 errors, u32 warnings)
{
	struct conf_report report = { 0 };

	conf_check_new(conf, old, &report);
	assert_int_equal(report.errors, errors);
	assert_int_equal(report.warnings, warnings);
}

static void installed_faults_are_warnings(void **state)
{
	static char same[] = INSTALLED;
	static char more[] = INSTALLED "== package\npackage_name c\nservice_name c\n" AGENT;
	static char changed[] = INSTALLED "pev_other yes\n";
	static u8 binary[CONF_BINARY_MAX];
	struct conf_case *own = case_run(changed);
	struct conf_case *first = case_run(same), *next = case_run(more), *old = case_new();
	int size = conf_encode(first->conf, binary, sizeof(binary));

	assert_true(size > 0);
	assert_int_equal(conf_decode(old->conf, binary, (size_t)size, NULL), 0);
	expect(first->conf, NULL, 3, 0);
	expect(first->conf, old->conf, 0, 3);
	expect(old->conf, old->conf, 0, 0);
	expect(next->conf, old->conf, 1, 3);
	expect(own->conf, old->conf, 1, 2);
	case_free(own);
	case_free(first);
	case_free(next);
	case_free(old);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(installed_faults_are_warnings) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
