// SPDX-License-Identifier: GPL-2.0-or-later
/* cmquerycl: groups the addresses into subnets, and chooses what each is used for. */
#include "cmd_survey.h"

#include <stdlib.h>
#include <base/base.h>

#define ADDRESSES_MAX	(CONF_NODES_MAX * CONF_INTERFACES_MAX * CONF_ADDRESSES_MAX)

static void set_use(json_t *object, const char *use, const char *why)
{
	json_object_set_new(object, "use", utf8_string(use));
	if (why)
		json_object_set_new(object, "why", utf8_string(why));
}

static bool is_used(const json_t *object)
{
	return json_object_get(object, "use") && !view_is(object, "use", "none");
}

static size_t count_used(const json_t *object, const char *list)
{
	const json_t *item;
	size_t i, count = 0;

	survey_each(object, list, i, item)
		count += is_used(item);
	return count;
}

/* ---- finding ---- */

static bool is_relocatable(const struct conf *conf, const struct conf_address *address)
{
	for (u16 i = 0; conf && i < conf->package_count; i++)
		for (u16 k = 0; k < conf->package[i].address_count; k++)
			if (conf_address_same(&conf->package[i].address[k].address, address))
				return true;
	return false;
}

static bool is_link_local(const struct conf_address *address)
{
	return address->family == 6 && address->byte[0] == 0xfe &&
	       (address->byte[1] & 0xc0) == 0x80;
}

/* Return: why the cluster cannot use the address, or NULL. */
static const char *unfit(const struct survey *survey, const struct survey_address *found)
{
	const struct conf_address *address = &found->address;

	if (!json_object_get(found->interface, "up"))
		return "an alias";
	if (!base_json_flag(found->interface, "up"))
		return "the interface is down";
	if (view_is(found->item, "lifetime", "temporary"))
		return "a temporary address";
	if (!address->prefix_len || address->prefix_len == (address->family == 4 ? 32 : 128) ||
	    !conf_address_is_host(address))
		return "not a host address in a subnet";
	if (is_relocatable(survey->installed, address))
		return "the address of a package";
	each_address(survey, at) {
		struct conf_address network = conf_address_network(&at->address);

		if (at->node == found->node && conf_address_within(address, &network))
			return "the node has another address in this subnet";
	}
	return survey->count == ADDRESSES_MAX ? "too many addresses" : NULL;
}

static void add_address(struct survey *survey, struct survey_address *found)
{
	struct conf_address network = conf_address_network(&found->address);
	char text[CONF_ADDRESS_TEXT_MAX], name[CONF_ADDRESS_TEXT_MAX + 4];

	conf_address_print(&network, text);
	base_str_print(name, sizeof(name), "%s/%u", text, network.prefix_len);
	found->subnet = view_find(survey->report, "subnets", name);
	if (!found->subnet) {
		found->subnet = utf8_pack("{s:s,s:i,s:[],s:b}", "name", name,
					  "family", network.family, "nodes", "probed", false);
		json_array_append_new(json_object_get(survey->report, "subnets"), found->subnet);
	}
	json_array_append(json_object_get(found->subnet, "nodes"),
			  json_object_get(found->node, "name"));
	json_object_set_new(found->item, "subnet", utf8_string(name));
	if (base_json_flag(found->item, "assumed"))
		json_object_set_new(found->subnet, "assumed", json_true());
	/* The bridges of container and VM managers look like this. */
	each_address(survey, at)
		if (conf_address_same(&at->address, &found->address))
			set_use(found->subnet, "none", "several nodes have the same address");
	survey->address[survey->count++] = *found;
}

/* Nodes with different gateways may assume subnets that overlap. The widest serves them all. */
static void widen(const json_t *node, struct conf_address *address)
{
	const json_t *interface, *item;
	size_t i, k;

	survey_each(node, "interfaces", i, interface)
		survey_each(interface, "addresses", k, item) {
			const char *text = view_text(item, "address");
			struct conf_address other;

			if (!base_json_flag(item, "assumed") ||
			    conf_address_parse(text, strlen(text), &other))
				continue;
			other.prefix_len = (u8)base_json_int(item, "subnet_prefix");
			other = conf_address_network(&other);
			if (other.prefix_len < address->prefix_len &&
			    conf_address_within(address, &other))
				address->prefix_len = other.prefix_len;
		}
}

/* A /32 on Ethernet stands in the cluster file with the prefix length of its subnet. */
static void subnet_prefix_take(const struct survey *survey, struct survey_address *found)
{
	long long prefix = base_json_int(found->item, "subnet_prefix");
	const json_t *node;
	size_t n;

	if (prefix <= 0 || prefix > 32 || !json_object_get(found->interface, "mac"))
		return;
	found->address.prefix_len = (u8)prefix;
	survey_each(survey->report, "nodes", n, node)
		widen(node, &found->address);
	json_object_set_new(found->item, "prefix", json_integer(found->address.prefix_len));
}

static void add_interface(struct survey *survey, json_t *node, json_t *interface)
{
	struct survey_address found = { .node = node, .interface = interface };
	json_t *kept = json_array();
	size_t i;

	set_use(interface, "none", NULL);
	survey_each(interface, "addresses", i, found.item) {
		const char *text = view_text(found.item, "address"), *why;
		long long prefix = base_json_int(found.item, "prefix");

		if (conf_address_parse(text, strlen(text), &found.address) || prefix < 0 ||
		    prefix > (found.address.family == 4 ? 32 : 128) ||
		    is_link_local(&found.address))
			continue;
		found.address.prefix_len = (u8)prefix;
		subnet_prefix_take(survey, &found);
		json_array_append(kept, found.item);
		why = unfit(survey, &found);
		set_use(found.item, "none", why);
		if (!why)
			add_address(survey, &found);
	}
	json_object_set_new(interface, "addresses", kept);
}

int survey_subnets_find(struct survey *survey)
{
	json_t *node, *interface;
	size_t n, i;

	survey->address = calloc(ADDRESSES_MAX, sizeof(*survey->address));
	if (!survey->address)
		return cmd_error("out of memory");
	survey_each(survey->report, "nodes", n, node)
		survey_each(node, "interfaces", i, interface)
			add_interface(survey, node, interface);
	return 0;
}

/* ---- choosing ---- */

static bool overlaps_used(const struct survey *survey, const struct conf_address *address)
{
	struct conf_address own = conf_address_network(address);

	each_address(survey, at) {
		struct conf_address other = conf_address_network(&at->address);

		if ((conf_address_within(&own, &other) || conf_address_within(&other, &own)) &&
		    is_used(at->subnet))
			return true;
	}
	return false;
}

static const char *why_left_out(const struct survey *survey, const json_t *subnet)
{
	if (count_used(survey->report, "subnets") == CONF_SUBNETS_MAX)
		return "too many subnets";
	each_address(survey, at) {
		if (at->subnet != subnet)
			continue;
		if (overlaps_used(survey, &at->address))
			return "it overlaps another subnet: the prefix lengths differ";
		if (count_used(at->interface, "addresses") == CONF_ADDRESSES_MAX)
			return "too many addresses on one interface";
		if (!is_used(at->interface) &&
		    count_used(at->node, "interfaces") == CONF_INTERFACES_MAX)
			return "too many interfaces";
	}
	return NULL;
}

static bool is_other_family(const struct survey *survey, const json_t *subnet)
{
	return survey->heartbeat_family &&
	       base_json_int(subnet, "family") != survey->heartbeat_family;
}

bool survey_subnet_is_partial(const struct survey *survey, const json_t *subnet)
{
	return !json_object_get(subnet, "fault") && !is_other_family(survey, subnet) &&
	       json_array_size(json_object_get(subnet, "nodes")) < survey->hosts.count;
}

static const char *why_stationary(const struct survey *survey, const json_t *subnet)
{
	const json_t *other;
	size_t i, paths = 0;

	if (json_object_get(subnet, "fault"))
		return view_text(subnet, "fault");
	if (is_other_family(survey, subnet))
		return "-h asks for heartbeats in the other address family";
	if (survey_subnet_is_partial(survey, subnet))
		return "not all nodes are on it";
	survey_each(survey->report, "subnets", i, other)
		paths += view_is(other, "use", "heartbeat");
	if (paths == CORE_PATHS_MAX)
		return "there are enough heartbeat subnets";
	each_address(survey, at)
		if (at->subnet == subnet && !view_is(at->interface, "use", "heartbeat"))
			return NULL;
	return "its interfaces carry heartbeats already";
}

static void choose_subnet(const struct survey *survey, json_t *subnet)
{
	if (!json_object_get(subnet, "use")) {
		const char *out = why_left_out(survey, subnet);
		const char *why = out ? out : why_stationary(survey, subnet);

		set_use(subnet, out ? "none" : why ? "stationary" : "heartbeat", why);
	}
	each_address(survey, at) {
		const char *use = view_text(subnet, "use");

		if (at->subnet != subnet)
			continue;
		set_use(at->item, use, is_used(subnet) ? NULL : view_text(subnet, "why"));
		if (is_used(subnet) && !view_is(at->interface, "use", "heartbeat"))
			set_use(at->interface, use, NULL);
	}
}

static void choose_standby(const struct survey *survey, const json_t *node, json_t *interface)
{
	const json_t *subnet = view_find(survey->report, "subnets",
					 view_text(interface, "standby_for"));
	const char *why = NULL;

	if (json_object_get(interface, "port_of"))
		why = "a port of a bond or bridge";
	else if (!base_json_flag(interface, "up"))
		why = "it is down; set it up to have it probed as a standby";
	else if (!base_json_flag(interface, "link"))
		why = "no link";
	else if (survey->probing == SURVEY_NONE || survey->hosts.count == 1)
		why = "a possible standby, not probed";
	else if (!is_used(subnet))
		why = "it reaches no subnet of this node";
	else if (count_used(node, "interfaces") == CONF_INTERFACES_MAX)
		why = "too many interfaces";
	set_use(interface, why ? "none" : "standby", why);
}

/* Subnets with more nodes come first, then IPv4: the limits cut off the least useful ones. */
void survey_subnets_choose(struct survey *survey)
{
	json_t *subnet, *node, *interface;
	size_t n, i;

	for (n = survey->hosts.count; n; n--)
		for (int family = 4; family <= 6; family += 2)
			survey_each(survey->report, "subnets", i, subnet)
				if (base_json_int(subnet, "family") == family &&
				    json_array_size(json_object_get(subnet, "nodes")) == n)
					choose_subnet(survey, subnet);
	survey_each(survey->report, "nodes", n, node)
		survey_each(node, "interfaces", i, interface)
			if (!json_array_size(json_object_get(interface, "addresses")))
				choose_standby(survey, node, interface);
}
