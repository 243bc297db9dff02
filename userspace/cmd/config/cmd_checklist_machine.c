// SPDX-License-Identifier: GPL-2.0-or-later
/* The items of the checklist about what a node runs on: its cloud, its clock and its console. */
#include "cmd_checklist_item.h"
#include "cmd_cloud.h"
#include "cmd_examine.h"

#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf_item.h>

#define MS		BASE_NS_PER_MS
/* A few backtraces, or the report of a lack of memory. A byte has a start and a stop bit. */
#define BURST_KB	8
#define BURST_BITS	(BURST_KB * 1024ULL * 10)
/* The level of such messages; the console prints the levels below its own. */
#define LEVEL_WARNING	4

static u64 smaller(u64 a, u64 b)
{
	return a < b ? a : b;
}

/* ---- the cloud ---- */

enum mark checklist_cloud_timeouts(const struct subject *node)
{
	const struct cmd_cloud *cloud = cmd_cloud_find(base_json_text(node->facts, "cloud"));
	const struct member_pause timing = examine_timing_of(&node->conf->cluster);
	u64 safety_ns = node->conf->cluster.safety_timeout_ns, timeout_ns;
	u64 survived_ns = examine_pause_ns(&node->conf->cluster, false);
	u64 in_pair_ns = examine_pause_ns(&node->conf->cluster, true);

	if (!cloud)
		return base_json_is(node->facts, "cloud", "") ? NOT_NEEDED : UNKNOWN;
	if (!cloud->pause_s) {
		checklist_note(node, "No figure is known for the pauses of %s; see tocsin help "
			       "MEMBER_TIMEOUT.", cloud->name);
		return NOT_NEEDED;
	}
	checklist_note(node, "%s pauses a machine for up to %u s, and a node survives %llu ms.",
		       cloud->name, cloud->pause_s, survived_ns / MS);
	if (in_pair_ns < survived_ns)
		checklist_note(node, "While only two nodes are members, it survives %llu ms.",
			       in_pair_ns / MS);
	if (survived_ns >= cloud->pause_s * BASE_NS_PER_S)
		return OK;
	timeout_ns = cmd_cloud_timeout_ns(&timing, cloud->pause_s);
	checklist_note(node, "Run tocsin edit --set MEMBER_TIMEOUT=%llums --set "
		       "SAFETY_TIMEOUT=%llums", timeout_ns / MS,
		       (safety_ns > timeout_ns ? safety_ns : timeout_ns) / MS);
	if (timeout_ns > timing.timeout_ns)
		checklist_note(node, "A failover then takes %llu ms longer.",
			       (timeout_ns - timing.timeout_ns) / MS);
	return MISSING;
}

/* Does a package have an address? In Azure, only a load balancer can lead clients to it. */
static bool moves_an_address(const struct conf *conf)
{
	static const char *const agents[] = { ":IPaddr", ":azure-lb", ":aws-vpc-move", ":awsvip" };

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_item *item = NULL;

		if (conf->package[i].address_count)
			return true;
		while ((item = conf_item_next(conf, &conf->package[i], item, "ocf_agent")))
			for (size_t k = 0; k < sizeof(agents) / sizeof(agents[0]); k++)
				if (strstr(conf_text(conf, item->value), agents[k]))
					return true;
	}
	return false;
}

enum mark checklist_cloud_settings(const struct subject *node)
{
	const json_t *settings = json_object_get(node->facts, "cloud_settings");
	const struct conf_node *self = conf_node_by_name(node->conf, node->name);
	enum mark mark = json_object_size(settings) ? OK : NOT_NEEDED;

	if (!moves_an_address(node->conf))
		return NOT_NEEDED;
	if (!settings)
		return UNKNOWN;
	if (base_json_int(settings, "tcp_timestamps")) {
		checklist_note(node, "TCP timestamps can make the load balancer's probes fail.");
		checklist_note(node, "Set net.ipv4.tcp_timestamps = 0" EXAMINE_SYSCTL);
		mark = MISSING;
	}
	for (u8 i = 0; i < self->interface_count; i++) {
		if (!base_json_has(json_object_get(settings, "netconfig"), self->interface[i].name))
			continue;
		checklist_note(node, "cloud-netconfig before 1.3 removes packages' addresses.");
		checklist_note(node, "Set CLOUD_NETCONFIG_MANAGE=no in "
			       "/etc/sysconfig/network/ifcfg-%s", self->interface[i].name);
		mark = MISSING;
	}
	if (base_json_flag(settings, "nm_cloud_setup")) {
		checklist_note(node, "nm-cloud-setup removes the addresses of packages.");
		checklist_note(node, "Run systemctl disable --now nm-cloud-setup.timer "
			       "nm-cloud-setup.service");
		mark = MISSING;
	}
	return mark;
}

/* ---- the clock ---- */

enum mark checklist_clock_rates(const struct subject *node)
{
	const json_t *rate = json_object_get(node->facts, "rate");
	bool differs = base_json_is(rate, "verdict", "differs");

	if (node->conf->cluster.node_count < 2)
		return NOT_NEEDED;
	if (!rate)
		return UNKNOWN;
	if (base_json_is(rate, "verdict", "agrees")) {
		checklist_note(node, "They differ by at most %lld ppm.",
			       base_json_int(rate, "spread_ppm"));
		return OK;
	}
	if (!differs)
		checklist_note(node, "This is not exact enough. A second run within ten minutes "
			       "measures over the time between both.");
	if (!base_json_is(rate, "against", node->name))
		checklist_note(node, "Against %s, the clock of %s is off by %+lld ppm, with an "
			       "error of up to %lld ppm.", base_json_text(rate, "against"),
			       node->name, base_json_int(rate, "ppm"),
			       base_json_int(rate, "error_ppm"));
	else if (differs)
		checklist_note(node, "The clocks differ by up to %lld ppm.",
			       base_json_int(rate, "spread_ppm"));
	if (differs)
		checklist_note(node, "The line Frequency of chronyc tracking says how far each "
			       "node's raw clock is off. Take the wrong node out, and repair its "
			       "firmware or hypervisor, or boot it with another clocksource=.");
	return differs ? MISSING : UNKNOWN;
}

/* ---- the console ---- */

/* Return: how long a CPU waits for the ports during a burst, or CORE_NEVER if that is not known. */
static u64 burst_ns(const struct subject *node, const json_t *ports)
{
	const json_t *port;
	u64 ns = 0;
	size_t i;

	json_array_foreach(ports, i, port) {
		json_int_t baud = base_json_int(port, "baud");

		if (base_json_flag(port, "threaded")) {
			checklist_note(node, "A kernel thread writes to %s.",
				       base_json_text(port, "name"));
			continue;
		}
		if (baud <= 0) {
			checklist_note(node, "The speed of %s could not be read.",
				       base_json_text(port, "name"));
			return CORE_NEVER;
		}
		checklist_note(node, "%d kB of kernel messages occupy a CPU for %llu ms on %s at "
			       "%lld baud.", BURST_KB, BURST_BITS * 1000 / (u64)baud,
			       base_json_text(port, "name"), baud);
		ns += BURST_BITS * BASE_NS_PER_S / (u64)baud;
	}
	return ns;
}

/* QEMU does not imitate the speed of a port. A cloud with KVM has another emulator. */
static bool is_qemu(const struct subject *node, const json_t *console)
{
	return !*base_json_text(node->facts, "cloud") &&
	       (base_json_is(console, "hypervisor", "kvm") ||
		base_json_is(console, "hypervisor", "qemu"));
}

/*
 * Most kernels write to a serial console at once, and the CPU waits for the port, even if it also
 * sends the heartbeats. With level 4 a flood of errors can still do that; it then shows as
 * lateness.
 */
enum mark checklist_serial_console(const struct subject *node)
{
	const struct conf_cluster *cluster = &node->conf->cluster;
	const json_t *console = json_object_get(node->facts, "console");
	const json_t *ports = json_object_get(console, "ports");
	const json_t *level = json_object_get(console, "level");
	bool ignored = base_json_flag(console, "ignore_level");
	u64 allowed_ns = smaller(cluster->member_timeout_ns, cluster->safety_timeout_ns) /
			 EXAMINE_LEASE_LEAST, ns;

	if (ports && (!json_array_size(ports) || is_qemu(node, console)))
		return NOT_NEEDED;
	if (!ports || !level)
		return UNKNOWN;
	if (!ignored && json_integer_value(level) <= LEVEL_WARNING) {
		checklist_note(node, "The kernel prints only errors there.");
		return OK;
	}
	ns = burst_ns(node, ports);
	if (ns)
		checklist_note(node, "The timeouts allow a delay of %llu ms.", allowed_ns / MS);
	if (ns <= allowed_ns)
		return OK;
	if (json_object_get(console, "hypervisor"))
		checklist_note(node, "A virtual port may be faster than its baud rate.");
	if (ignored)
		checklist_note(node, "Remove ignore_loglevel from the kernel's command line, and "
			       "run echo N >/sys/module/printk/parameters/ignore_loglevel");
	if (json_integer_value(level) > LEVEL_WARNING)
		checklist_note(node, "Set kernel.printk = %d" EXAMINE_SYSCTL, LEVEL_WARNING);
	return ns == CORE_NEVER || json_object_get(console, "hypervisor") ? UNKNOWN : MISSING;
}
