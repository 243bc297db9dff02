// SPDX-License-Identifier: GPL-2.0-or-later
/* cmcheckconf without a file: each harmful fact gives one finding, on the node that has it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <cmocka.h>

#include "cmd_checklist.h"
#include "cmd_checklist_item.h"
#include "cmd_examine.h"
#include "cmd_survey.h"

#include <base/base.h>

static const char cluster[] =
	"CLUSTER_NAME demo\nNODE_NAME n1\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.1/24\n"
	"NODE_NAME n2\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.2/24\nQS_HOST 10.9.0.9\n";
static const char package[] =
	"package_name db\nvg data\nip_subnet 10.1.0.0/24\nip_address 10.1.0.80\n";
static const char healthy[] =
	"{'version':'1','cmcld':true,'udp_bound':true,'tcp_bound':true,"
	"'settings':{'kexec_crash_loaded':1,'panic':5,'sched_rt_runtime_us':950000},"
	"'links':{'eth0':{'mtu':1500,'networkd':'/n.network','keep':'static'}},'lvm':{},"
	"'files':{'packages':{'db':{'scripts':{'/db.sh':'aa'}}}},"
	"'status':{'armed':true,'late_max_ns':1000000,'heartbeat':{}}}";

static struct conf conf;
static struct examine_profile profile;

static json_t *parsed(const char *text)
{
	char *copy = strdup(text);
	json_t *value;

	for (char *c = copy; *c; c++)
		*c = *c == '\'' ? '"' : *c;
	value = json_loads(copy, 0, NULL);
	free(copy);
	assert_non_null(value);
	return value;
}

static json_t *node_with(const char *text)
{
	json_t *facts = parsed(healthy), *change = parsed(text);

	json_object_update_recursive(facts, change);
	json_decref(change);
	return facts;
}

static json_t *findings(const char *n1, const char *n2)
{
	const struct examination exam = {
		&conf, json_pack("{s:o, s:o}", "n1", node_with(n1), "n2", node_with(n2)),
		json_object(),
	};

	examine_judge(&exam);
	assert_true(examine_timing(&exam, &profile));
	json_decref(exam.nodes);
	return exam.findings;
}

/* n1 is ready. @change: what differs on n2; NULL: n2 does not answer */
static void checklist_expect(const char *change, const char *wanted)
{
	static const char ready[] =
		"{'autostart':true,'reservations':{'db':'yes'},'confirmed':{'db':true},"
		"'status':{'watchdog_s':30,"
		"'cluster':{'quorum_server':{'status':'up','arbiter':true}},"
		"'nodes':[{'name':'n1','status':'up'},{'name':'n2','status':'up'}]}}";
	json_auto_t *n2 = change ? node_with(ready) : NULL, *differs = parsed(change ?: "{}");
	json_auto_t *nodes = json_pack("{s:o,s:O*}", "n1", node_with(ready), "n2", n2);
	char text[8192];
	FILE *out = fmemopen(text, sizeof(text), "w");

	json_object_update_recursive(n2, differs);
	checklist_print(out, &(struct examination){ &conf, nodes, NULL });
	fclose(out);
	if (!strstr(text, wanted))
		fail_msg("no '%s' in %s", wanted, text);
}

static void checklist_ticks_only_what_was_seen(void **state)
{
	static const char *const rows[][2] = {
		{ "tie-breaker", "{'status':{'cluster':{'quorum_server':{'status':'down'}}}}" },
		{ "tie-breaker", "{'status':{'cluster':{'quorum_server':{'arbiter':false}}}}" },
		{ "crash dumps", "{'settings':{'kexec_crash_loaded':0}}" },
		{ "hardware watchdog", "{'status':{'watchdog_s':0}}" },
		{ "start at boot", "{'autostart':false}" },
		{ "reservations", "{'reservations':{'db':'no'}}" },
	};
	char line[100];

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		snprintf(line, sizeof(line), "ok       %s: ", rows[i][0]);
		checklist_expect("{}", line);
		snprintf(line, sizeof(line), "todo     %s: ", rows[i][0]);
		checklist_expect(rows[i][1], line);
		snprintf(line, sizeof(line), "unknown  %s: not seen (n2)\n", rows[i][0]);
		checklist_expect(NULL, line);
	}
	checklist_expect("{'reservations':{'db':'unknown'}}", "unknown  reservations");
	checklist_expect("{'confirmed':{'db':false}}", "ok       reservations");
	checklist_expect("{'reservations':{'web':'yes'}}", "unknown  reservations");
	checklist_expect("{'status':{'nodes':[]}}", "unknown  tie-breaker");
	checklist_expect("{}", "todo     heartbeat networks");
	checklist_expect("{}", "unknown  isolation");
}

/* @device: how each node sees the others' one device */
static void power_expect(int nodes, bool arbiter, const char *device, const char *wanted)
{
	static struct conf powered;
	static struct conf_report report;
	json_auto_t *all = json_object(), *peers = json_array();
	char file[1024] = "CLUSTER_NAME demo\n", text[8192], name[16];
	FILE *out = fmemopen(text, sizeof(text), "w");

	for (int i = 1; i <= nodes; i++) {
		snprintf(name, sizeof(name), "n%d", i);
		base_str_print(file + strlen(file), sizeof(file) - strlen(file),
			       "NODE_NAME %s\nFENCE_AGENT fence_x\nFENCE_PARAM plug=%d\n"
			       "NETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.%d/24\n", name, i, i);
		json_array_append_new(peers, json_pack("{s:s,s:s,s:[o]}", "name", name, "status",
						       "up", "fence_devices", parsed(device)));
		json_object_set_new(all, name, json_pack("{s:{s:O,s:{s:{s:b}}}}", "status", "nodes",
							 peers, "cluster", "fencing", "arbiter",
							 arbiter));
	}
	conf_init(&powered);
	assert_int_equal(conf_parse_cluster(&powered, file, strlen(file), 0, &report), 0);
	checklist_print(out, &(struct examination){ &powered, all, NULL });
	fclose(out);
	if (!strstr(text, wanted))
		fail_msg("no '%s' in %s", wanted, text);
}

static void checklist_knows_fence_devices(void **state)
{
	static const char up[] = "{'agent':'fence_x','status':'up','measured':true}";
	static const char unproved[] = "{'agent':'fence_x','status':'up'}";
	static const char down[] = "{'agent':'fence_x','status':'down','why':'no route'}";

	checklist_expect("{}", "n/a      fence devices");
	power_expect(2, true, up, "ok       tie-breaker");
	power_expect(2, true, up, "a dead power supply also silences the BMC.\n");
	power_expect(2, false, up, "todo     tie-breaker");
	power_expect(3, false, up, "ok       tie-breaker");
	power_expect(3, false, down, "todo     tie-breaker");
	power_expect(4, false, up, "only the tie of two members");
	power_expect(3, false, unproved, "todo     tie-breaker");
	power_expect(3, false, unproved, "todo     fence devices");
	power_expect(2, true, unproved, "on n1, run tocsin drill --fence n2\n");
	power_expect(2, true, "{'status':'up','measured':true}", "ok       fence devices");
	power_expect(3, false, up, "ok       fence devices");
	power_expect(3, false, down, "fence_x of n1 fails on n3: no route\n");
	power_expect(3, false, "{'status':'wrong'}", "todo     fence devices");
	power_expect(2, false, "{'status':'unknown'}", "unknown  fence devices");
}

static void checklist_knows_the_clouds(void **state)
{
	static const char *const rows[][2] = {
		{ "{'cloud':'azure'}", "todo     cloud timeouts" },
		{ "{'cloud':'azure'}", "MEMBER_TIMEOUT=17000ms --set SAFETY_TIMEOUT=17000ms\n" },
		{ "{'cloud':'google'}", "Google Cloud pauses a machine for up to 5 s" },
		{ "{'cloud':''}", "unknown  cloud timeouts: not seen (n1)\n" },
		{ "{'cloud':'aws'}", "unknown  cloud timeouts: not seen (n1)\n" },
		{ "{'cloud_settings':{'tcp_timestamps':1}}", "Set net.ipv4.tcp_timestamps = 0" },
		{ "{'cloud_settings':{'netconfig':['eth0']}}", "=no in /etc/sysconfig/network/" },
		{ "{'cloud_settings':{'nm_cloud_setup':true}}", "disable --now nm-cloud-setup" },
		{ "{'cloud_settings':{'tcp_timestamps':0,'netconfig':['eth9']}}",
		  "unknown  cloud settings: not seen (n1)\n" },
	};
	struct conf_cluster *timing = &conf.cluster, former = *timing;

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		checklist_expect(rows[i][0], rows[i][1]);
	timing->member_timeout_ns = 17 * BASE_NS_PER_S;
	checklist_expect("{'cloud':'azure'}", "and a node survives 4687 ms");
	timing->safety_timeout_ns = timing->member_timeout_ns;
	checklist_expect("{'cloud':'azure'}", "unknown  cloud timeouts: not seen (n1)\n");
	*timing = former;
}

static enum mark console_mark(const char *change, const char *note)
{
	json_auto_t *facts = parsed("{'cloud':'','console':{'level':7,"
				    "'ports':[{'name':'ttyS0','baud':115200}]}}");
	json_auto_t *differs = parsed(change), *notes = json_object();
	enum mark mark;
	char *text;

	json_object_update_recursive(facts, differs);
	mark = checklist_serial_console(&(struct subject){ &conf, .facts = facts, .notes = notes });
	text = json_dumps(notes, 0);
	if (!strstr(text, note))
		fail_msg("no '%s' in %s", note, text);
	free(text);
	return mark;
}

static void only_a_slow_and_talkative_console_is_named(void **state)
{
	static const struct {
		const char *change, *note;
		enum mark mark;
	} rows[] = {
		{ "{}", "for 711 ms on ttyS0", MISSING },
		{ "{'console':{'level':5}}", "Set kernel.printk = 4", MISSING },
		{ "{'console':{'level':4}}", "", OK },
		{ "{'console':{'level':4,'ignore_level':true}}", "Remove ignore_log", MISSING },
		{ "{'console':{'ports':[]}}", "", NOT_NEEDED },
		{ "{'console':{'ports':[{'baud':921600}]}}", "delay of 250 ms", OK },
		{ "{'console':{'ports':[{'baud':460800},{'baud':460800}]}}", "177 ms", MISSING },
		{ "{'console':{'ports':[{'baud':9600,'threaded':true}]}}", "thread", OK },
		{ "{'console':{'ports':[{}]}}", "could not be read", UNKNOWN },
		{ "{'console':{'hypervisor':'kvm'}}", "", NOT_NEEDED },
		{ "{'console':{'hypervisor':'kvm'},'cloud':'google'}", "may be faster", UNKNOWN },
		{ "{'console':{'hypervisor':'vmware'}}", "may be faster", UNKNOWN },
		{ "{'console':null}", "", UNKNOWN },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		if (console_mark(rows[i].change, rows[i].note) != rows[i].mark)
			fail_msg("%s", rows[i].change);
	conf.cluster.member_timeout_ns *= 4;
	assert_int_equal(console_mark("{}", "delay of 1000 ms"), OK);
	conf.cluster.member_timeout_ns /= 4;
}

#define HEARTBEATS	"{'addresses':[{'use':'heartbeat'}]}"
#define TWO_NETWORKS	"{'interfaces':[" HEARTBEATS "," HEARTBEATS "]}"

/* The figures of tuning.rst. */
static void the_chosen_timeouts_outlast_the_pause(void **state)
{
	static const struct {
		const char *nodes;
		int pause_s, timeout_s;
	} rows[] = {
		{ "[" TWO_NETWORKS "," TWO_NETWORKS "]", -1, 1 },
		{ "[" TWO_NETWORKS ",{}]", -1, 3 },
		{ "[{'virtual':true,'cloud':''},{}]", -1, 4 },
		{ "[{'virtual':true,'cloud':'aws'},{}]", -1, 4 },
		{ "[{'virtual':true,'cloud':'google'},{}]", -1, 9 },
		{ "[{'virtual':true,'cloud':'google'},{},{}]", -1, 7 },
		{ "[{'virtual':true,'cloud':'google'},{'cloud':'azure'}]", -1, 18 },
		{ "[{'virtual':true,'cloud':'azure'},{},{}]", -1, 13 },
		{ "[{'virtual':true,'cloud':'azure'},{}]", 0, 4 },
		{ "[{'virtual':true,'cloud':'azure'},{}]", 30, 51 },
		{ "[{'virtual':true,'cloud':'azure'},{},{}]", 30, 38 },
		{ "[{},{}]", 120, 201 },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		json_auto_t *report = json_pack("{s:o,s:i}", "nodes", parsed(rows[i].nodes),
						"isolation_timeout_ns", 1);
		struct survey_times times;

		survey_times_choose(report, rows[i].pause_s, &times);
		assert_int_equal(times.chosen.timing.timeout_ns / BASE_NS_PER_S, rows[i].timeout_s);
		assert_true(i < 3 ? !*times.why : !!strstr(times.why, "for another pause.\n"));
	}
}

/* Return: the timeouts of a file with one heartbeat network, as L/I/S/M in ms. */
static const char *filled(const char *lines, const char *answers, const struct conf_cluster *old)
{
	static struct conf fresh;
	static struct conf_report report;
	static char text[512];
	const struct conf_cluster *own = &fresh.cluster;
	json_auto_t *list = parsed(answers);

	snprintf(text, sizeof(text), "CLUSTER_NAME a\n%s"
		 "NODE_NAME n1\nNETWORK_INTERFACE e\nHEARTBEAT_IP 10.0.0.1/24\n"
		 "NODE_NAME n2\nNETWORK_INTERFACE e\nHEARTBEAT_IP 10.0.0.2/24\n", lines);
	conf_init(&fresh);
	assert_int_equal(conf_parse_cluster(&fresh, text, strlen(text), 0, &report), 0);
	cmd_times_fill(&fresh.cluster, list, old);
	snprintf(text, sizeof(text), "%llu/%llu/%llu/%llu",
		 own->member_timeout_ns / BASE_NS_PER_MS, own->interval_ns / BASE_NS_PER_MS,
		 own->safety_timeout_ns / BASE_NS_PER_MS,
		 own->toc_margin_ns / BASE_NS_PER_MS);
	return text;
}

static void absent_timeouts_fit_the_platform(void **state)
{
	static const char physical[] = "[{'facts':{'virtual':false}},{'facts':{'virtual':false}}]";
	static const char azure[] = "[{'facts':{'virtual':true,'cloud':'azure'}},{'error':'away'}]";
	static const struct conf_cluster old = {
		.member_timeout_ns = 2 * BASE_NS_PER_S, .interval_ns = 50 * BASE_NS_PER_MS,
		.toc_margin_ns = 200 * BASE_NS_PER_MS,
	};

	assert_string_equal(filled("", physical, &old), "3000/100/5000/100");
	assert_string_equal(filled("", azure, NULL), "18000/250/18000/500");
	assert_string_equal(filled("", azure, &old), "2000/50/5000/200");
	assert_string_equal(filled("MEMBER_TIMEOUT 1s\n", azure, NULL), "1000/100/5000/500");
	assert_string_equal(filled("SAFETY_TIMEOUT 6s\nTOC_MARGIN 1s\n", azure, NULL),
			    "18000/250/6000/1000");
}

static void each_fault_is_one_finding(void **state)
{
	static const char *const rows[][2] = {
		{ "{'settings':{'kexec_crash_loaded':0}}", "kdump-tools" },
		{ "{'settings':{'kexec_crash_loaded':0},'no_apt':true}", "set up kdump and" },
		{ "{'crash_kernel_unlimited':true}", "/limit-crash-kernel" },
		{ "{'bare_kernels':['5.14'],'no_apt':true}", "dkms autoinstall -k 5.14" },
		{ "{'replaced':{'cmcld':'/lib/a.so','nginx':'/lib/b.so'}}",
		  "such as /lib/a.so: cmcld, nginx\n" },
		{ "{'links':{'eth0':{'keep':'no','networkd':'/run/systemd/network/10-netplan-a'}}}",
		  "critical: true for it in its file of /etc/netplan" },
		{ "{'links':{'eth0':{'lease':'10.1.0.2',"
		  "'networkd':'/run/systemd/network/10-netplan-a'}}}", "addresses: [10.1.0.2/24]" },
		{ "{'links':{'eth0':{'lease':'10.1.0.2','network_manager':'u'}}}",
		  "modify u ipv4.method manual ipv4.addresses 10.1.0.2/24" },
		{ "{'links':{'eth0':{'network_manager':'u','needs_carrier':true}}}",
		  "interface-name:eth0 ignore-carrier=yes" },
		{ "{'settings':{'panic_on_oops':0}}", "kernel.panic_on_oops = 1" },
		{ "{'settings':{'sched_rt_runtime_us':-1}}", "throttle" },
		{ "{'settings':{'nf_conntrack_count':90,'nf_conntrack_max':100}}", "max = 400" },
		{ "{'firewall':[['untracked','notrack','nft x'],['later'],[]]}", "then run nft x" },
		{ "{'firewall':[['unsaved','5302']]}", "port 5302 is open only until" },
		{ "{'bare_kernels':['6.12']}", "linux-headers-6.12" },
		{ "{'cmcld':false,'tcp_bound':false}", "UDP port 5300 is in use" },
		{ "{'cmcld':false,'udp_bound':false}", "TCP port 5300 is in use" },
		{ "{'status':{'nodes':[{'name':'n1'}]}}", "allow TCP port 5300" },
		{ "{'status':{'nodes':[{'name':'n1','connected':true,'paths':[{}]}]}}",
		  "allow UDP port 5300" },
		{ "{'links':{'eth0':{'mtu':9000}}}", "MTU 9000, and n1 has 1500" },
		{ "{'links':{'eth0':{'keep':'no'}}}", "KeepConfiguration=static" },
		{ "{'links':{'eth0':{'lease':'10.1.0.2'}}}", "Address=10.1.0.2/24" },
		{ "{'files':{'packages':{'db':{'scripts':{'/db.sh':'bb'}}}}}", "/db.sh differs" },
		{ "{'version':'2'}", "finish the upgrade" },
		{ "{'ahead_s':-40}", "-40 s" },
		{ "{'lvm':{'volume_list':'[]'}}", "volume_list" },
		{ "{'status':{'heartbeat':{'late_max_ns':300000000}}}", "MEMBER_TIMEOUT 2400ms" },
		{ "{'status':{'heartbeat':{'check_late_max_ns':90000000}}}", "TOC_MARGIN 400ms" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		json_t *found = findings("{}", rows[i][0]);
		const char *text = json_object_iter_key(json_object_iter(found));

		if (json_object_size(found) != 1 || !strstr(text, rows[i][1]))
			fail_msg("%s: %s", rows[i][0], json_dumps(found, 0));
		assert_ptr_equal(strchr(strchr(text, '\n') + 1, '\n'), strrchr(text, '\n'));
		assert_null(json_object_get(json_object_get(found, text), "n1"));
		json_decref(found);
	}
}

static void clones_share_a_finding(void **state)
{
	json_t *found = findings("{'lvm':{'system_id':'a'}}", "{'lvm':{'system_id':'a'}}");

	assert_int_equal(json_object_size(found), 1);
	assert_int_equal(json_object_size(json_object_iter_value(json_object_iter(found))), 2);
	json_decref(found);
}

static void the_slowest_node_sets_the_profile(void **state)
{
	json_t *found = findings("{'status':{'late_max_ns':110000000}}", "{}");

	assert_int_equal(json_object_size(found), 0);
	assert_int_equal(profile.member_timeout_ns, 900000000);
	assert_int_equal(profile.toc_margin_ns, 100000000);
	json_decref(found);
}

static size_t count_after_pause(const char *cloud, unsigned int ms)
{
	json_auto_t *found = NULL;
	char facts[100];

	base_str_print(facts, sizeof(facts), "{'cloud':'%s','status':{'late_max_ns':%u000000}}",
		       cloud, ms);
	found = findings(facts, "{}");
	return json_object_size(found);
}

static void a_routine_pause_of_the_cloud_needs_no_reserve(void **state)
{
	struct conf_cluster *timing = &conf.cluster, former = *timing;

	timing->member_timeout_ns = 17 * BASE_NS_PER_S;
	assert_int_equal(examine_pause_ns(timing, false) / BASE_NS_PER_MS, 4687);
	assert_int_equal(count_after_pause("azure", 9700), 2);
	timing->safety_timeout_ns = timing->member_timeout_ns;
	assert_int_equal(count_after_pause("azure", 9700), 0);
	assert_int_equal(profile.member_timeout_ns, timing->member_timeout_ns);
	assert_int_equal(count_after_pause("azure", 10100), 2);
	assert_int_equal(count_after_pause("", 9700), 2);
	*timing = former;
}

static int configure(void **state)
{
	static struct conf_report report;

	conf_init(&conf);
	return conf_parse_cluster(&conf, cluster, strlen(cluster), 0, &report) ||
	       conf_parse_package(&conf, package, strlen(package), 1, &report) ||
	       conf_check(&conf, &report);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(checklist_ticks_only_what_was_seen),
		cmocka_unit_test(checklist_knows_fence_devices),
		cmocka_unit_test(checklist_knows_the_clouds),
		cmocka_unit_test(only_a_slow_and_talkative_console_is_named),
		cmocka_unit_test(the_chosen_timeouts_outlast_the_pause),
		cmocka_unit_test(absent_timeouts_fit_the_platform),
		cmocka_unit_test(each_fault_is_one_finding),
		cmocka_unit_test(clones_share_a_finding),
		cmocka_unit_test(the_slowest_node_sets_the_profile),
		cmocka_unit_test(a_routine_pause_of_the_cloud_needs_no_reserve),
	};

	return cmocka_run_group_tests(tests, configure, NULL);
}
