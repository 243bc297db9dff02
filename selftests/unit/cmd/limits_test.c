// SPDX-License-Identifier: GPL-2.0-or-later
/* The numbers of configuration.rst, Holds and attributes. */
#include "../conf/conf_case.h"

#include "cmd_limits.h"

#define NODE(n)	"NODE_NAME n" #n "\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.0.0." #n "/8\n"
#define TWO	"node_name n1\nnode_name n2\n"
#define FS(device, type) "fs_name " device "\nfs_directory /srv/@\nfs_type " type "\n"
#define REPLICAS(agent) \
	"package_type multi_node\nservice_name s@\nocf_agent ocf:" agent "\nocf_promotable yes\n"

static struct conf conf, old;
static struct conf_report report;

/* @count packages with these lines, in which @ becomes the package's number. */
static void make(unsigned int count, const char *lines)
{
	static const char cluster[] = "CLUSTER_NAME c\nMAX_CONFIGURED_PACKAGES 1000\n"
				      NODE(1) NODE(2) NODE(3);

	memset(&report, 0, sizeof(report));
	conf_init(&conf);
	conf_parse_cluster(&conf, cluster, strlen(cluster), 0, &report);
	for (unsigned int i = 0; i < count; i++) {
		char text[1000], *at = text + snprintf(text, 30, "package_name p%u\n", i);

		for (const char *c = lines; *c; c++)
			at += *c == '@' ? snprintf(at, 12, "%u", i) : snprintf(at, 12, "%c", *c);
		conf_parse_package(&conf, text, strlen(text), (u16)(i + 1), &report);
	}
	conf_check(&conf, &report);
	if (report.errors)
		fail_msg("%s: %s", report.error[0].what, report.error[0].allowed);
}

static void expect(unsigned int count, const char *lines, const struct conf *installed, u32 errors,
		   bool warns)
{
	char said[CONF_ERROR_TEXT_MAX] = "";
	FILE *warnings = fmemopen(said, sizeof(said), "w");

	make(count, lines);
	cmd_limits_check(&conf, installed, &report, warnings);
	fclose(warnings);
	if (report.errors != errors || !!strstr(said, "warning: ") != warns)
		fail_msg("%u errors and \"%s\" for %u of\n%s", report.errors, said, count, lines);
}

static void most(unsigned int count, const char *lines)
{
	expect(count, lines, NULL, 0, false);
	expect(count + 1, lines, NULL, 1, false);
}

static void holds(void **state)
{
	most(384, "vg g@\n" FS("/dev/g@/data", "ext4"));
	most(384, "pv /dev/d@\n" FS("/dev/d@", "xfs"));
	most(192, "vg g@\n" FS("/dev/d@", "ext4"));
	most(128, "raid_device /dev/md/a@\nraid_member /dev/d@\nluks_device /dev/mapper/c@\n"
	     "luks_source /dev/md/a@\nluks_key_file /key\nvg g@\n");
	most(128, TWO "drbd_resource r@\nvg g@\nvg h@\n" FS("/dev/drbd@", "ext4"));
	assert_string_equal(report.error[0].found, "387 holds for storage and tape drives");
	expect(385, FS("/export/@", "nfs") "fs_server host\n", NULL, 0, false);
	expect(385, FS("/dev/d@", "ext4") "fs_mount_opt \"-o ro\"\n", NULL, 0, false);
}

static void attributes(void **state)
{
	most(138, TWO "drbd_resource r@\n");
	most(24, TWO REPLICAS("tocsin:postgresql"));
	most(18, REPLICAS("tocsin:postgresql"));
	most(37, TWO REPLICAS("heartbeat:redis"));
	most(46, TWO REPLICAS("heartbeat:Stateful"));
	most(34, REPLICAS("heartbeat:Stateful"));
}

static void installed_excess_loads_and_may_shrink(void **state)
{
	static u8 binary[CONF_BINARY_MAX];
	int size;

	make(400, "vg g@\n");
	size = conf_encode(&conf, binary, sizeof(binary));
	assert_int_equal(conf_decode(&old, binary, (size_t)size, NULL), 0);
	expect(401, "vg g@\n", &old, 1, false);
	expect(400, "vg h@\n", &old, 0, true);
	expect(399, "vg g@\n", &old, 0, true);
	expect(384, "vg g@\n", &old, 0, false);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(holds),
		cmocka_unit_test(attributes),
		cmocka_unit_test(installed_excess_loads_and_may_shrink),
	};

	return cmocka_run_group_tests_name("limits", tests, NULL, NULL);
}
