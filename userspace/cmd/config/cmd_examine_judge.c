// SPDX-License-Identifier: GPL-2.0-or-later
/* Which facts of a node are findings. */
#include "cmd_examine.h"
#include "cmd_view.h"

#include <stdlib.h>
#include <base/base_json.h>
#include <base/base_shell.h>
#include <base/version.h>
#include <conf/conf_dirs.h>
#include <conf/conf_item.h>
#include <net/net.h>
#include <status/status_drift.h>

#define SYSCTL	EXAMINE_SYSCTL
#define RESTART	"systemctl try-restart 'tocsin-cm*.service'"
/* Processes in one finding; the kernel keeps 15 characters of a name. */
#define NAMED_MAX	12
#define NAMES_MAX	(NAMED_MAX * 18)

static const struct {
	const char *name;
	long long harmful;
	const char *finding;
} settings[] = {
	{ "panic_on_oops", 0, "kernel.panic_on_oops is 0\n"
	  "a damaged kernel keeps its packages and goes on writing their data\n"
	  "set kernel.panic_on_oops = 1" SYSCTL },
	{ "hardlockup_panic", 0, "kernel.hardlockup_panic is 0\n"
	  "a CPU that is stuck with interrupts off causes no failover\n"
	  "set kernel.hardlockup_panic = 1" SYSCTL },
	{ "sched_rt_runtime_us", -1, "the real-time throttle is off\n"
	  "a runaway real-time program starves the services while the node stays a member\n"
	  "set kernel.sched_rt_runtime_us = 950000" SYSCTL },
	{ "compact_unevictable_allowed", 1, "vm.compact_unevictable_allowed is 1\n"
	  "cmcld waits while the kernel moves its locked memory\n"
	  "set vm.compact_unevictable_allowed = 0" SYSCTL },
};

static void judge_crash_kernel(const struct examination *exam, const char *node,
			       const json_t *facts)
{
	const json_t *loaded = json_object_get(json_object_get(facts, "settings"),
					       "kexec_crash_loaded");

	if (loaded && !json_integer_value(loaded))
		examine_found(exam, node, "no crash kernel is loaded\na reset leaves no dump, and "
			      "cmcrash cannot say why the node went down\n%s",
			      base_json_flag(facts, "no_apt") ?
			      "set up kdump and reboot; /sys/kernel/kexec_crash_loaded must be 1" :
			      "install kdump-tools and reboot; kdump-config show must say "
			      "\"ready to kdump\"");
	if (base_json_flag(facts, "crash_kernel_unlimited"))
		examine_found(exam, node, "the crash kernel has no time limit\nif it hangs after a "
			      "reset, the node stays down until somebody power-cycles it\nrun "
			      CONF_DIR_LIBEXEC "/limit-crash-kernel");
}

static void judge_bare_kernel(const struct examination *exam, const char *node,
			      const json_t *facts, const char *release)
{
	char remedy[BASE_PATH_MAX];

	if (base_json_flag(facts, "no_apt"))
		base_str_print(remedy, sizeof(remedy), "install its headers (kernel-devel), then "
			       "run dkms autoinstall -k %s", release);
	else
		base_str_print(remedy, sizeof(remedy), "install linux-headers-%s, then run "
			       "dpkg-reconfigure tocsin-dkms", release);
	examine_found(exam, node, "the installed kernel %s has no tocsin module\nbooted with it, "
		      "the node cannot join\n%s", release, remedy);
}

static void judge_replaced(const struct examination *exam, const char *node, const json_t *facts)
{
	json_t *replaced = json_object_get(facts, "replaced"), *file;
	char names[NAMES_MAX] = "";
	const char *name;
	size_t named = 0;

	json_object_foreach(replaced, name, file) {
		size_t used = strlen(names);

		if (named++ < NAMED_MAX)
			base_str_print(names + used, sizeof(names) - used, "%s%s", used ? ", " : "",
				       name);
	}
	if (named)
		examine_found(exam, node, "processes still run replaced files, such as %s: %s%s\n"
			      "they lack the fixes of the update\non one node at a time, run %s",
			      view_text(replaced, json_object_iter_key(json_object_iter(replaced))),
			      names, named > NAMED_MAX ? " and more" : "",
			      base_json_flag(facts, "cmcld") ?
			      "cmhaltnode -f && " RESTART " && cmrunnode" : RESTART);
}

static void judge_kernel(const struct examination *exam, const char *node, const json_t *facts)
{
	const json_t *have = json_object_get(facts, "settings"), *release;
	size_t i;

	for (i = 0; i < sizeof(settings) / sizeof(settings[0]); i++)
		if (json_object_get(have, settings[i].name) &&
		    base_json_int(have, settings[i].name) == settings[i].harmful)
			examine_found(exam, node, "%s", settings[i].finding);
	if (base_json_int(have, "nf_conntrack_count") >
	    base_json_int(have, "nf_conntrack_max") / 4 * 3)
		examine_found(exam, node, "the connection tracking table is nearly full\n"
			      "a full table refuses clients, commands and nodes that join\nset "
			      "net.netfilter.nf_conntrack_max = %lld" SYSCTL,
			      4 * base_json_int(have, "nf_conntrack_max"));
	json_array_foreach(json_object_get(facts, "bare_kernels"), i, release)
		judge_bare_kernel(exam, node, facts, json_string_value(release));
}

static void judge_firewall(const struct examination *exam, const char *node, const json_t *facts)
{
	const char *kind, *what, *command;
	json_t *fault;
	size_t i;

	json_array_foreach(json_object_get(facts, "firewall"), i, fault) {
		if (!json_unpack(fault, "[sss]", &kind, &what, &command) &&
		    !strcmp(kind, "untracked"))
			examine_found(exam, node, "a rule can exempt the cluster's packets from "
				      "connection tracking: %.300s\nfirewalld drops such packets "
				      "during each reload, and the node may be reset\nremove the "
				      "rule from the file that loads it, then run %s", what,
				      command);
		else if (!json_unpack(fault, "[ss]", &kind, &what) && !strcmp(kind, "unsaved"))
			examine_found(exam, node, "port %s is open only until firewalld reloads\n"
				      "after that, nodes cannot connect to this one\nrun "
				      "firewall-cmd --permanent --add-port=%s/tcp "
				      "--add-port=%s/udp", what, what, what);
		else if (!json_unpack(fault, "[sss]", &kind, &what, &command) &&
			 !strcmp(kind, "closed"))
			examine_found(exam, node, "no rule of the firewall opens port %s\nthe node "
				      "may be unable to join\nrun %s", what, command);
	}
}

static void judge_ports(const struct examination *exam, const char *node, const json_t *facts)
{
	const json_t *status = json_object_get(facts, "status"), *peer, *path;
	u16 port = exam->conf->cluster.heartbeat_port;
	size_t i, j;

	if (!base_json_flag(facts, "cmcld") && base_json_flag(facts, "udp_bound"))
		examine_found(exam, node, "UDP port %u is in use\ncmcld cannot start\nss -ulpn "
			      "names the program; stop it, or change HEARTBEAT_PORT", port);
	if (!base_json_flag(facts, "cmcld") && base_json_flag(facts, "tcp_bound"))
		examine_found(exam, node, "TCP port %d is in use\ncmcld cannot start\nss -tlpn "
			      "names the program; stop it", NET_PORT_SESSION);
	json_array_foreach(json_object_get(status, "nodes"), i, peer) {
		const char *name = view_text(peer, "name");

		if (!base_json_flag(json_object_get(exam->nodes, name), "cmcld"))
			continue;
		if (!base_json_flag(peer, "connected"))
			examine_found(exam, node, "it has no connection to cmcld on %s\nthe two "
				      "cannot be members together\nallow TCP port %d on the "
				      "heartbeat networks", name, NET_PORT_SESSION);
		json_array_foreach(json_object_get(peer, "paths"), j, path)
			if (!view_is(path, "state", "up"))
				examine_found(exam, node, "the heartbeat path to %s (%s) is down\n"
					      "a node without any path is reset\ncheck the link, "
					      "and allow UDP port %u", name,
					      view_text(path, "remote"), port);
	}
}

static void judge_quorum_server(const struct examination *exam, const char *node,
				const json_t *facts)
{
	const json_t *cluster = json_object_get(json_object_get(facts, "status"), "cluster");
	const json_t *server = json_object_get(cluster, "quorum_server");

	if (view_is(server, "status", "down") && *base_json_text(server, "why"))
		examine_found(exam, node, "it cannot use the quorum server: %s\n"
			      "no tie is broken\n"
			      "follow the remedy that tocsin status -v gives",
			      view_text(server, "why"));
}

static bool has_groups(const struct conf *conf)
{
	for (u16 i = 0; i < conf->package_count; i++)
		if (conf_item_next(conf, &conf->package[i], NULL, "vg"))
			return true;
	return false;
}

static void judge_lvm(const struct examination *exam, const char *node, const json_t *facts)
{
	const json_t *lvm = json_object_get(facts, "lvm");

	if (json_object_get(lvm, "volume_list"))
		examine_found(exam, node, "LVM's activation/volume_list is set\nvolume groups that "
			      "it does not name are not activated\nremove it from "
			      "/etc/lvm/lvm.conf: cluster-aware groups are protected without it");
	if (json_object_get(lvm, "extra_system_ids"))
		examine_found(exam, node, "LVM's local/extra_system_ids is set\nthe node can "
			      "change a volume group that another one uses\nremove it from "
			      "/etc/lvm/lvmlocal.conf");
}

/* Both have the member, not empty, and with different values. */
static bool differs(const json_t *a, const json_t *b, const char *member)
{
	a = json_object_get(a, member);
	b = json_object_get(b, member);
	return json_string_length(a) && json_string_length(b) && !json_equal(a, b);
}

static void judge_drift(const struct examination *exam, const char *node, const json_t *facts)
{
	void *iter = json_object_iter(exam->nodes);
	const char *first = json_object_iter_key(iter);
	const json_t *there = json_object_iter_value(iter);

	if (differs(facts, there, "version"))
		examine_found(exam, node, "it has Tocsin %s, and %s has %s\nrequests that need the "
			      "newer version are refused\nfinish the upgrade",
			      view_text(facts, "version"), first, view_text(there, "version"));
	if (llabs(base_json_int(facts, "ahead_s")) > 1)
		examine_found(exam, node, "its clock differs from this node's by %+lld s\n"
			      "applications see time jump at a failover\nsynchronise the clocks, "
			      "for example with chrony", base_json_int(facts, "ahead_s"));
}

/* @drift: taken over; may be NULL */
static void drift_add(const struct examination *exam, const char *node, const char *risk,
		      json_t *drift)
{
	if (drift)
		examine_found(exam, node, "%s\n%s\n%s", base_json_text(drift, "why"), risk,
			      base_json_text(drift, "remedy"));
	json_decref(drift);
}

/* As in the status, the others are compared with the node that runs the package, or its first. */
static void judge_package_files(const struct examination *exam, const char *package,
				const struct status_drift_node *nodes, size_t count)
{
	const struct status_drift_node *model = NULL;
	char risk[CONF_NAME_MAX + 64];

	for (size_t i = 0; i < count; i++) {
		const json_t *facts = json_object_get(exam->nodes, nodes[i].name);
		const json_t *live = view_find(json_object_get(facts, "status"), "packages",
					       package);

		if (json_object_get(json_object_get(nodes[i].report, "packages"), package) &&
		    (!model || base_json_is(live, "node", nodes[i].name)))
			model = &nodes[i];
	}
	base_str_print(risk, sizeof(risk), "package %s starts differently after a failover",
		       package);
	for (size_t i = 0; model && i < count; i++)
		drift_add(exam, nodes[i].name, risk, status_drift_find(package, &nodes[i], model));
}

static void judge_files(const struct examination *exam)
{
	struct status_drift_node nodes[CONF_NODES_MAX];
	const char *name;
	size_t count = 0;
	json_t *facts;

	json_object_foreach(exam->nodes, name, facts)
		nodes[count++] = (struct status_drift_node){
			name, json_object_get(facts, "files"),
		};
	for (u16 i = 0; i < exam->conf->package_count; i++)
		judge_package_files(exam, exam->conf->package[i].name, nodes, count);
	for (size_t i = 0; i < count; i++)
		drift_add(exam, nodes[i].name, "what uses the file works differently after a "
			  "failover; if that is intended, run tocsin copy --forget",
			  status_drift_synced(nodes, count, i));
}

/* Cloned machines. */
static void judge_system_id(const struct examination *exam, const char *node, const json_t *facts)
{
	const json_t *id = json_object_get(json_object_get(facts, "lvm"), "system_id");
	const char *name;
	json_t *other;

	json_object_foreach(exam->nodes, name, other)
		if (strcmp(name, node) &&
		    json_equal(id, json_object_get(json_object_get(other, "lvm"), "system_id")))
			examine_found(exam, node, "several nodes have the LVM system ID %s\nLVM "
				      "lets them activate a volume group at the same time\ngive "
				      "each its own local/system_id in /etc/lvm/lvmlocal.conf",
				      json_string_value(id));
}

void examine_judge(const struct examination *exam)
{
	json_t *facts, *mtus = json_object();
	const char *node;

	json_object_foreach(exam->nodes, node, facts) {
		judge_crash_kernel(exam, node, facts);
		judge_kernel(exam, node, facts);
		judge_replaced(exam, node, facts);
		judge_firewall(exam, node, facts);
		if (!exam->conf || has_groups(exam->conf))
			judge_lvm(exam, node, facts);
		if (!exam->conf)
			continue;
		judge_ports(exam, node, facts);
		judge_quorum_server(exam, node, facts);
		examine_links(exam, node, facts, mtus);
		judge_drift(exam, node, facts);
		judge_system_id(exam, node, facts);
	}
	if (exam->conf)
		judge_files(exam);
	json_decref(mtus);
}
