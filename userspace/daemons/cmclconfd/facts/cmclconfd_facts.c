// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_facts.h"
#include "cmclconfd.h"
#include "cmclconfd_cloud.h"
#include "cmclconfd_disk.h"
#include "cmclconfd_store.h"
#include "cmclconfd_tape.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <base/base_json.h>
#include <bytes/previous_release.h>
#include <conf/conf_address.h>
#include <gates/gates.h>
#include <ip/host_prefix.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <netpacket/packet.h>
#include <stdlib.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>
#include <base/version.h>
#include <ip/nl_route.h>
#include <unistd.h>

bool clconfd_cmcld_runs(const struct clconfd *daemon)
{
	int fd = ipc_connect(clconfd_run(daemon, "cmcld.sock"));

	if (fd < 0)
		return false;
	close(fd);
	return true;
}

/* Each ping needs the name, and decoding takes long with many packages. */
static const char *cluster_name(const struct clconfd *daemon, const struct conf_binary_head *head)
{
	static thread_local char name[CONF_NAME_MAX + 1];
	static thread_local u64 checksum;
	clconfd_conf_auto_t *conf = NULL;

	if (*name && checksum == head->checksum)
		return name;
	conf = clconfd_conf_installed(daemon);
	base_str_print(name, sizeof(name), "%s", conf ? conf->cluster.name : "");
	checksum = head->checksum;
	return name;
}

json_t *clconfd_state(const struct clconfd *daemon)
{
	struct clconfd_staged staged;
	struct conf_binary_head head;
	const char *reason, *name = "";
	char id[17];
	json_t *state;
	int err;

	if (clconfd_store_current(daemon, NULL, &head, &reason) >= 0)
		name = cluster_name(daemon, &head);
	base_str_print(id, sizeof(id), "%016llx", (unsigned long long)head.cluster_id);
	state = utf8_pack("{s:s,s:s,s:s,s:s,s:I,s:b}", "node", daemon->options.node,
			  "version", TOCSIN_VERSION, "cluster", name,
			  "cluster_id", id, "generation", (json_int_t)head.generation,
			  "cmcld", clconfd_cmcld_runs(daemon));
	err = clconfd_store_staged(daemon, &staged, NULL, NULL);
	if (!err)
		json_object_set_new(state, "staged", json_integer((json_int_t)staged.generation));
	return state;
}

static json_t *find_interface(json_t *list, const char *name)
{
	json_t *item = base_json_named(list, name);

	if (item)
		return item;
	item = utf8_pack("{s:s,s:[]}", "name", name, "addresses");
	json_array_append_new(list, item);
	return item;
}

static void add_address(json_t *interface, const struct ifaddrs *entry)
{
	bool six = entry->ifa_addr->sa_family == AF_INET6;
	const u8 *host, *mask;
	char text[INET6_ADDRSTRLEN];
	int prefix = 0;

	if (!entry->ifa_netmask)
		return;
	if (six) {
		host = ((struct sockaddr_in6 *)entry->ifa_addr)->sin6_addr.s6_addr;
		mask = ((struct sockaddr_in6 *)entry->ifa_netmask)->sin6_addr.s6_addr;
	} else {
		host = (u8 *)&((struct sockaddr_in *)entry->ifa_addr)->sin_addr;
		mask = (u8 *)&((struct sockaddr_in *)entry->ifa_netmask)->sin_addr;
	}
	while (prefix < (six ? 128 : 32) && mask[prefix / 8] & (0x80 >> prefix % 8))
		prefix++;
	inet_ntop(six ? AF_INET6 : AF_INET, host, text, sizeof(text));
	json_array_append_new(json_object_get(interface, "addresses"),
			      utf8_pack("{s:s,s:i}", "address", text, "prefix", prefix));
}

static void add_link(json_t *interface, const struct ifaddrs *entry)
{
	const struct sockaddr_ll *link = (struct sockaddr_ll *)entry->ifa_addr;
	char mac[17];

	json_object_set_new(interface, "up", json_boolean(entry->ifa_flags & IFF_UP));
	json_object_set_new(interface, "link", json_boolean(entry->ifa_flags & IFF_RUNNING));
	if (link->sll_halen == 6) {
		base_hex_write(mac, link->sll_addr, 6);
		json_object_set_new(interface, "mac", utf8_string(mac));
	}
}

static void add_subnet(json_t *list, const struct nl_route_address *own, struct host_subnet subnet)
{
	char name[IF_NAMESIZE], text[CONF_ADDRESS_TEXT_MAX];
	json_t *item;
	size_t i;

	if (!subnet.prefix_len || !if_indextoname(own->link, name))
		return;
	conf_address_print(&own->address, text);
	json_array_foreach(json_object_get(base_json_named(list, name), "addresses"), i, item) {
		if (strcmp(base_json_text(item, "address"), text))
			continue;
		json_object_set_new(item, "subnet_prefix", json_integer(subnet.prefix_len));
		json_object_set_new(item, "assumed", json_boolean(subnet.assumed));
	}
}

static void add_subnets(json_t *list)
{
	struct nl_route_address *all = NULL;
	int count = nl_route_addresses(&all);

	for (int i = 0; i < count; i++)
		add_subnet(list, &all[i], host_prefix_subnet(all, count, &all[i]));
	free(all);
}

json_t *clconfd_interfaces(void)
{
	struct ifaddrs *all;
	json_t *list;

	if (getifaddrs(&all) < 0)
		return NULL;
	list = json_array();
	for (struct ifaddrs *entry = all; entry; entry = entry->ifa_next) {
		json_t *interface;

		if (!entry->ifa_addr || entry->ifa_flags & IFF_LOOPBACK)
			continue;
		interface = find_interface(list, entry->ifa_name);
		if (entry->ifa_addr->sa_family == AF_PACKET)
			add_link(interface, entry);
		else if (entry->ifa_addr->sa_family == AF_INET ||
			 entry->ifa_addr->sa_family == AF_INET6)
			add_address(interface, entry);
	}
	freeifaddrs(all);
	add_subnets(list);
	return list;
}

/* ---- providers ---- */

static void run_interfaces(struct ipc_job *job)
{
	json_t *interfaces = clconfd_interfaces();

	job->result = utf8_pack("{s:o}", "interfaces", interfaces ? interfaces : json_array());
}

static void run_tapes(struct ipc_job *job)
{
	job->result = utf8_pack("{s:o}", "tapes", clconfd_tapes_gather());
}

static void run_machine(struct ipc_job *job)
{
	struct utsname kernel;
	struct sysinfo info;

	job->result = utf8_pack("{s:I}", "cpus", (json_int_t)sysconf(_SC_NPROCESSORS_ONLN));
	if (!uname(&kernel))
		json_object_set_new(job->result, "kernel", utf8_string(kernel.release));
	if (!sysinfo(&info))
		json_object_set_new(job->result, "memory", json_integer(
			(json_int_t)((u64)info.totalram * info.mem_unit >> 20)));
}

/* Less than a survey of the nodes waits for an answer. */
#define DEADLINE_NS	(10 * BASE_NS_PER_S)

static int take_port(const struct nlmsghdr *message, void *ports)
{
	const struct ifinfomsg *link = mnl_nlmsg_get_payload(message);
	char name[IF_NAMESIZE], master[IF_NAMESIZE];
	const struct nlattr *attribute;

	mnl_attr_for_each(attribute, message, sizeof(*link)) {
		if (mnl_attr_get_type(attribute) == IFLA_MASTER &&
		    if_indextoname((unsigned int)link->ifi_index, name) &&
		    if_indextoname(mnl_attr_get_u32(attribute), master))
			utf8_object_set_new(ports, name, utf8_string(master));
	}
	return MNL_CB_OK;
}

static int take_expiring(const struct nlmsghdr *message, void *expiring)
{
	const struct ifaddrmsg *head = mnl_nlmsg_get_payload(message);
	bool temporary = head->ifa_family == AF_INET6 && head->ifa_flags & IFA_F_TEMPORARY;
	char text[CONF_ADDRESS_TEXT_MAX];
	struct nl_route_address found;

	if (head->ifa_flags & IFA_F_PERMANENT || !nl_route_address_take(message, &found))
		return MNL_CB_OK;
	conf_address_print(&found.address, text);
	utf8_object_set_new(expiring, text, utf8_string(temporary ? "temporary" : "dynamic"));
	return MNL_CB_OK;
}

static json_t *dump(struct ipc_job *job, u16 type, size_t head_size, mnl_cb_t take)
{
	json_t *found = json_object();
	int err = -EINTR;

	for (int tries = 0; err == -EINTR && tries < 10; tries++) {
		u32 buffer[32] = { 0 };
		struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);

		request->nlmsg_type = type;
		request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
		mnl_nlmsg_put_extra_header(request, head_size);
		err = nl_route_run(request, take, found);
	}
	if (err)
		ipc_job_fail(job, err, "rtnetlink: %s", strerror(-err));
	return found;
}

/* The facts "platform" of "gather": what cmquerycl needs to choose interfaces and times. */
static void platform_run(struct ipc_job *job)
{
	static const char *const detect[] = { "systemd-detect-virt", "--vm", NULL };
	char said[CLCONFD_SAID_MAX], why[GATES_WHY_MAX];

	gates_obstacle_find(NULL, NULL, why);
	job->result = utf8_pack("{s:b,s:o,s:b,s:s,s:o,s:o}", PREVIOUS_SMART_QUORUM, 1,
		"isolation_obstacle", utf8_string(why),
		"virtual", !clconfd_exec(detect, NULL, 8 * BASE_NS_PER_S, said),
		"cloud", clconfd_cloud(""),
		"ports", dump(job, RTM_GETLINK, sizeof(struct ifinfomsg), take_port),
		"expiring", dump(job, RTM_GETADDR, sizeof(struct ifaddrmsg), take_expiring));
}

const struct clconfd_provider clconfd_providers[] = {
	{ "interfaces", IPC_ROLE_MONITOR, DEADLINE_NS, run_interfaces },
	{ "machine", IPC_ROLE_MONITOR, DEADLINE_NS, run_machine },
	{ "platform", IPC_ROLE_FULL_ADMIN, DEADLINE_NS, platform_run },
	{ "tapes", IPC_ROLE_MONITOR, DEADLINE_NS, run_tapes },
	{ "disks", IPC_ROLE_MONITOR, DEADLINE_NS, clconfd_disks_run },
	/* LVM tells root only, and reads all disks for it. */
	{ "volume_groups", IPC_ROLE_FULL_ADMIN, DEADLINE_NS, clconfd_groups_run },
	{ }
};
