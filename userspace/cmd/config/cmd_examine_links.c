// SPDX-License-Identifier: GPL-2.0-or-later
/* Findings about a node's interfaces, and the programs that manage them. */
#include "cmd_examine.h"
#include "cmd_view.h"

#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf_address.h>

#define IN_NETPLAN	" in its file of /etc/netplan, then run netplan generate"
/* Takes the interface's name three times, with a setting before the last. */
#define DEVICE_SECTION \
	"run printf '%%s\\n' '[device-tocsin-%s]' match-device=interface-name:%s %s " \
	">/etc/NetworkManager/conf.d/tocsin-%s.conf && nmcli general reload"

static bool has_package_address(const struct conf *conf, const struct conf_address *address)
{
	for (u16 i = 0; i < conf->package_count; i++)
		for (u16 a = 0; a < conf->package[i].address_count; a++)
			if (conf_address_within(address, &conf->package[i].address[a].subnet))
				return true;
	return false;
}

static bool keeps_addresses(const char *keep)
{
	static const char *const words[] = { "static", "yes", "true", "on", "1", NULL };

	return view_wanted(words, keep);
}

/* netplan writes that file anew at each boot. */
static bool from_netplan(const json_t *link)
{
	static const char generated[] = "/run/systemd/network/10-netplan-";

	return !strncmp(view_text(link, "networkd"), generated, strlen(generated));
}

static void judge_lease(const struct examination *exam, const char *node, const char *name,
			const json_t *link, const struct conf_address *address)
{
	char text[CONF_ADDRESS_TEXT_MAX], remedy[2 * BASE_PATH_MAX];

	conf_address_print(address, text);
	if (json_object_get(link, "network_manager"))
		base_str_print(remedy, sizeof(remedy), "run nmcli connection modify %s ipv4.method "
			       "manual ipv4.addresses %s/%u, and set its gateway, if it has one",
			       view_text(link, "network_manager"), text, address->prefix_len);
	else if (from_netplan(link))
		base_str_print(remedy, sizeof(remedy), "replace dhcp4 with addresses: [%s/%u]"
			       IN_NETPLAN, text, address->prefix_len);
	else
		base_str_print(remedy, sizeof(remedy), "set Address=%s/%u in %s", text,
			       address->prefix_len, view_text(link, "networkd"));
	examine_found(exam, node, "the address of %s comes from DHCP\nit is removed when its lease "
		      "ends\n%s", name, remedy);
}

static void judge_manager(const struct examination *exam, const char *node,
			  const struct conf_interface *interface, const json_t *link)
{
	const char *name = interface->name;

	if (!interface->address_count && json_object_get(link, "network_manager"))
		examine_found(exam, node, "NetworkManager manages the standby interface %s\nit may "
			      "remove the addresses that move there\n" DEVICE_SECTION
			      " && nmcli device set %s managed no", name, name, name, "managed=0",
			      name, name);
	else if (base_json_flag(link, "needs_carrier"))
		examine_found(exam, node, "NetworkManager removes all addresses from %s when its "
			      "link goes down\nheartbeats and packages' addresses return later "
			      "than the link\n" DEVICE_SECTION, name, name, name,
			      "ignore-carrier=yes",
			      name);
}

/* @mtus: by subnet, the first interface that was seen in it */
static void judge_address(const struct examination *exam, const char *node, const char *name,
			  const json_t *link, const struct conf_address *address, json_t *mtus)
{
	const struct conf_address network = conf_address_network(address);
	char text[CONF_ADDRESS_TEXT_MAX], subnet[CONF_ADDRESS_TEXT_MAX];
	const json_t *first;

	conf_address_print(address, text);
	conf_address_print(&network, subnet);
	first = json_object_get(mtus, subnet);
	if (!first)
		utf8_object_set_new(mtus, subnet, utf8_pack("{s:s, s:I}", "node", node, "mtu",
							    base_json_int(link, "mtu")));
	else if (base_json_int(first, "mtu") != base_json_int(link, "mtu"))
		examine_found(exam, node, "%s has MTU %lld, and %s has %lld in subnet %s\nlarge "
			      "packets are lost while heartbeats pass\nuse one MTU in the subnet",
			      name, base_json_int(link, "mtu"), view_text(first, "node"),
			      base_json_int(first, "mtu"), subnet);
	if (view_is(link, "lease", text))
		judge_lease(exam, node, name, link, address);
	if (json_object_get(link, "networkd") && !keeps_addresses(view_text(link, "keep")) &&
	    has_package_address(exam->conf, address))
		examine_found(exam, node, "systemd-networkd removes foreign addresses from %s\n"
			      "packages lose their addresses for a moment when it restarts\n"
			      "set %s%s", name,
			      from_netplan(link) ? "critical: true for it" IN_NETPLAN :
			      "KeepConfiguration=static in [Network] of ",
			      from_netplan(link) ? "" : view_text(link, "networkd"));
}

void examine_links(const struct examination *exam, const char *name, const json_t *facts,
		   json_t *mtus)
{
	const struct conf_node *node = conf_node_by_name(exam->conf, name);

	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *interface = &node->interface[i];
		const json_t *link = json_object_get(json_object_get(facts, "links"),
						     interface->name);

		judge_manager(exam, name, interface, link);
		for (u8 a = 0; link && a < interface->address_count; a++)
			judge_address(exam, name, interface->name, link,
				      &interface->address[a].address, mtus);
	}
}
