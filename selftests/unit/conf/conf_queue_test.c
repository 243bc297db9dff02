// SPDX-License-Identifier: GPL-2.0-or-later
/* How much longer a package waits for the queued writes of a lost node. */
#include "conf_case.h"

#include <conf/conf_queue.h>

#define NODE(n)	"NODE_NAME n" #n "\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.0.0." #n "/8\n"
#define PACKAGE	"== package\npackage_name "
#define NFS(n)	"fs_name /x" #n "\nfs_server s\nfs_directory /x" #n "\nfs_type nfs\n"

static u64 wait_ms(const struct conf *conf, const char *name, u64 latency_ms)
{
	return conf_queue_wait_ns(conf, conf_package_by_name(conf, name),
				  latency_ms * CORE_NS_PER_MS) / CORE_NS_PER_MS;
}

static void by_storage_and_latency(void **state)
{
	static char text[] =
		"== cluster\nCLUSTER_NAME c\nTOC_MARGIN 500ms\n" NODE(1) NODE(2) NODE(3)
		PACKAGE "nfs\n" NFS(1)
		PACKAGE "alone\nnode_name n1\n" NFS(2)
		PACKAGE "script\nexternal_script /s\n"
		PACKAGE "drbd\nnode_name n1\nnode_name n2\ndrbd_resource r0\n"
		PACKAGE "agent\nservice_name a\nocf_agent ocf:heartbeat:Filesystem\n"
		PACKAGE "all\npackage_type multi_node\n" NFS(3)
		PACKAGE "user\nexternal_script /u\ndependency_name d\n"
		"dependency_condition all = UP\n";
	struct conf_case *run = case_run(text);

	assert_int_equal(run->report->errors, 0);
	assert_int_equal(wait_ms(run->conf, "nfs", 0), 2500);
	assert_int_equal(wait_ms(run->conf, "nfs", 4000), 7500);
	assert_int_equal(wait_ms(run->conf, "nfs", 4000000), 299500);
	assert_int_equal(wait_ms(run->conf, "agent", 0), 2500);
	assert_int_equal(wait_ms(run->conf, "user", 0), 2500);
	assert_int_equal(wait_ms(run->conf, "alone", 4000), 0);
	assert_int_equal(wait_ms(run->conf, "script", 4000), 0);
	assert_int_equal(wait_ms(run->conf, "drbd", 4000), 0);
	assert_int_equal(wait_ms(run->conf, "all", 4000), 0);
	case_free(run);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(by_storage_and_latency) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
