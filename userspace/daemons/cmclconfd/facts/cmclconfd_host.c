// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_host.h"
#include "cmclconfd_digest.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_kernels.h"
#include "cmclconfd_links.h"
#include "cmclconfd_read.h"
#include "cmclconfd_replaced.h"
#include "cmclconfd_standby.h"
#include "cmclconfd_store.h"
#include "cmclconfd_tree.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <time.h>
#include <unistd.h>
#include <conf/conf_dirs.h>
#include <storage/lvm.h>
#include <net/net.h>

#define LVM_NS		(10 * BASE_NS_PER_S)
#define SCRIPT_NS	(10 * BASE_NS_PER_S)
#define TCP_LISTEN_HEX	0x0a

static json_t *settings(void)
{
	static const char *const paths[] = {
		"/sys/kernel/kexec_crash_loaded",
		"/proc/sys/kernel/panic",
		"/proc/sys/kernel/panic_on_oops",
		"/proc/sys/kernel/hardlockup_panic",
		"/proc/sys/kernel/sched_rt_runtime_us",
		"/proc/sys/vm/compact_unevictable_allowed",
		"/proc/sys/net/netfilter/nf_conntrack_count",
		"/proc/sys/net/netfilter/nf_conntrack_max",
	};
	json_t *all = json_object();

	for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++)
		utf8_object_set_new(all, basename(paths[i]),
				    clconfd_number_of(clconfd_slurp("%s", paths[i])));
	return all;
}

/* @table: a file of /proc/net */
static bool port_bound(const char *table, unsigned int wanted)
{
	char *text = clconfd_slurp("/proc/net/%s", table), *rest = text, *line;
	unsigned int port, state;
	bool bound = false;

	while (!bound && (line = strsep(&rest, "\n")))
		bound = sscanf(line, " %*u: %*[0-9A-F]:%x %*s %x", &port, &state) == 2 &&
			port == wanted && (table[0] == 'u' || state == TCP_LISTEN_HEX);
	free(text);
	return bound;
}

/* Facts about the ports that the configuration names. */
static json_t *configured(const struct conf *conf)
{
	u16 port = conf->cluster.heartbeat_port;

	return utf8_pack("{s:b, s:b}",
			 "udp_bound", port_bound("udp", port) || port_bound("udp6", port),
			 "tcp_bound", port_bound("tcp", NET_PORT_SESSION) ||
				      port_bound("tcp6", NET_PORT_SESSION));
}

/* The digests that "standby" has, but read now, and also while the cluster is halted. */
static json_t *files(const struct clconfd *daemon, const struct conf *conf)
{
	const struct clconfd_check all = { .daemon = daemon, .conf = conf };
	const struct conf_package *package = NULL;
	json_t *packages = json_object();

	while ((package = clconfd_check_next(&all, package))) {
		json_t *findings = json_object();

		clconfd_digest_add(findings, daemon, conf, package);
		utf8_object_set_new(packages, package->name, findings);
	}
	return utf8_pack("{s:o, s:o}", "packages", packages,
			 "synced", clconfd_trees(daemon, conf, NULL));
}

/* The crash kernel lacks the options with which it reboots when it hangs. */
static bool crash_kernel_unlimited(void)
{
	static const char *const argv[] = {
		CONF_DIR_LIBEXEC "/limit-crash-kernel", "--check", NULL
	};
	struct child_run run = {
		.what = argv[0], .timeout_ns = SCRIPT_NS, .output_max = CLCONFD_FILE_MAX,
	};
	int code = child_exec(&run, argv, NULL);

	free(run.output);
	return code == 1;
}

/* The lines of check-firewall, each as a list of its parts. */
static json_t *firewall_faults(const struct conf *conf)
{
	char port[3][8], *rest, *line;
	const char *const argv[] = {
		CONF_DIR_LIBEXEC "/check-firewall", port[0], port[1], port[2], NULL
	};
	struct child_run run = {
		.what = argv[0], .timeout_ns = SCRIPT_NS, .output_max = CLCONFD_FILE_MAX,
	};
	json_t *all = json_array();

	base_str_print(port[0], sizeof(port[0]), "%u",
		       conf ? conf->cluster.heartbeat_port : NET_PORT_SESSION);
	base_str_print(port[1], sizeof(port[1]), "%u", NET_PORT_SESSION);
	base_str_print(port[2], sizeof(port[2]), "%u", CONF_CLCONFD_PORT);
	child_exec(&run, argv, NULL);
	for (rest = run.output; (line = strsep(&rest, "\n")) && rest; ) {
		json_t *parts = json_array();

		while (line)
			json_array_append_new(parts, utf8_string(strsep(&line, "\t")));
		json_array_append_new(all, parts);
	}
	free(run.output);
	return all;
}

static json_t *host_facts(const struct conf *conf)
{
	json_t *facts = utf8_pack("{s:o, s:o, s:o, s:o, s:b, s:b}", "settings", settings(),
				  "bare_kernels", clconfd_kernels_bare(""),
				  "links", clconfd_links(""),
				  "replaced", clconfd_replaced("/proc", conf),
				  "crash_kernel_unlimited", crash_kernel_unlimited(),
				  "no_apt", !!access("/usr/bin/apt-get", X_OK));

	json_object_set_new(facts, "firewall", firewall_faults(conf));
	if (conf)
		json_object_update_new(facts, configured(conf));
	return facts;
}

static json_t *lvm_settings(void)
{
	static const char *const keys[] = { "volume_list", "extra_system_ids", "use_devicesfile" };
	static const char *const argv[] = { "lvm", "lvmconfig", NULL };
	struct child_run run = {
		.what = "lvmconfig", .timeout_ns = LVM_NS, .output_max = CLCONFD_FILE_MAX,
	};
	struct lvm lvm = { .timeout_ns = LVM_NS, .looks_only = true };
	int err = child_exec(&run, argv, NULL);
	char id[LVM_SYSTEM_ID_MAX];
	json_t *all = json_object();

	for (size_t i = 0; !err && run.output && i < sizeof(keys) / sizeof(keys[0]); i++) {
		char value[BASE_PATH_MAX] = "";

		clconfd_value_of(strndup(run.output, run.output_size), keys[i], value);
		if (*value)
			utf8_object_set_new(all, keys[i], utf8_string(value));
	}
	if (!err && !lvm_system_id(&lvm, id) && *id)
		json_object_set_new(all, "system_id", utf8_string(id));
	free(run.output);
	return all;
}

static void run_host(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));

	job->result = host_facts(conf);
	if (conf)
		json_object_set_new(job->result, "files", files(clconfd_of(job), conf));
	json_object_update_new(job->result, clconfd_state(clconfd_of(job)));
	json_object_set_new(job->result, "lvm", lvm_settings());
	json_object_set_new(job->result, "time", json_integer(time(NULL)));
}

static void run_boot_kernel(struct ipc_job *job)
{
	job->result = utf8_pack("{s:o*}", "bare_boot_kernel", clconfd_kernels_examine(""));
}

void clconfd_host(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_host };

	/* cmcheckconf examines this node: the list of problems must agree with it. */
	if (!json_is_true(json_object_get(args, "boot_kernel")))
		clconfd_standby_renew(NULL);
	else
		job.run = run_boot_kernel;
	clconfd_job_start(&job);
}
