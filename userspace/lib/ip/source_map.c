// SPDX-License-Identifier: GPL-2.0-or-later
#include "source_map.h"
#include "nl_route.h"

#include <linux/rtnetlink.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <base/base.h>
#include <base/base_bpf.h>
#include <conf/conf_address.h>

#define ROUTES_MAX	65536
#define MAPPED_BITS	96
#define KEYS_CHUNK	64

/* Unspecified, link-local (which includes a cloud's metadata), multicast and broadcast. */
static const struct conf_address untouched[] = {
	{ .family = 4, .prefix_len = 8 },
	{ .family = 4, .prefix_len = 16, .byte = { 169, 254 } },
	{ .family = 4, .prefix_len = 3, .byte = { 224 } },
	{ .family = 6, .prefix_len = 128 },
	{ .family = 6, .prefix_len = 10, .byte = { 0xfe, 0x80 } },
	{ .family = 6, .prefix_len = 8, .byte = { 0xff } },
};

static struct source_key key_of(const struct conf_address *network)
{
	struct source_key key = { network->prefix_len + MAPPED_BITS, { [10] = 0xff, 0xff } };

	if (network->family == 4) {
		memcpy(&key.byte[MAPPED_BITS / 8], network->byte, 4);
	} else {
		key.prefix_len = network->prefix_len;
		memcpy(key.byte, network->byte, sizeof(key.byte));
	}
	return key;
}

/**
 * struct update
 * @key: of the entries that this round has written, in the order of the kernel's list
 */
struct update {
	struct source_map *map;
	struct source_key *key;
	size_t count;
};

/* Of the routes to one network the kernel lists the preferred one first. */
static int entry_put(struct update *update, const struct conf_address *network, u32 link)
{
	struct source_value value = { network->family, link, update->map->round };
	struct source_key key = key_of(network);

	if (update->count && !memcmp(&update->key[update->count - 1], &key, sizeof(key)))
		return 0;
	if (!(update->count % KEYS_CHUNK)) {
		void *longer = realloc(update->key, (update->count + KEYS_CHUNK) * sizeof(key));

		if (!longer)
			return -ENOMEM;
		update->key = longer;
	}
	update->key[update->count++] = key;
	return base_bpf_element(update->map->fd, BPF_MAP_UPDATE_ELEM, &key, &value);
}

/* Return: the interface of all next hops, or 0 if they differ. */
static u32 common_link(const struct nlattr *multipath)
{
	struct rtnexthop *hop = mnl_attr_get_payload(multipath);
	int left = mnl_attr_get_payload_len(multipath), link = 0;

	while (left >= (int)sizeof(*hop) && RTNH_OK(hop, left)) {
		if (link && link != hop->rtnh_ifindex)
			return 0;
		link = hop->rtnh_ifindex;
		left -= RTNH_ALIGN(hop->rtnh_len);
		hop = RTNH_NEXT(hop);
	}
	return (u32)link;
}

static bool is_untouched(const struct conf_address *network)
{
	for (size_t i = 0; i < sizeof(untouched) / sizeof(untouched[0]); i++)
		if (network->prefix_len >= untouched[i].prefix_len &&
		    conf_address_within(network, &untouched[i]))
			return true;
	return false;
}

static int route_take(const struct nlmsghdr *message, void *context)
{
	const struct rtmsg *head = mnl_nlmsg_get_payload(message);
	struct conf_address network = { .family = head->rtm_family == AF_INET ? 4 : 6,
					.prefix_len = head->rtm_dst_len };
	const struct nlattr *attr;
	u32 link = 0;

	if ((head->rtm_family != AF_INET && head->rtm_family != AF_INET6) ||
	    (head->rtm_table != RT_TABLE_MAIN && head->rtm_table != RT_TABLE_LOCAL) ||
	    head->rtm_flags & (RTM_F_CLONED | RTNH_F_DEAD))
		return MNL_CB_OK;
	mnl_attr_for_each(attr, message, sizeof(*head)) {
		u16 type = mnl_attr_get_type(attr);

		if (type == RTA_DST)
			memcpy(network.byte, mnl_attr_get_payload(attr),
			       network.family == 4 ? 4 : 16);
		else if (type == RTA_OIF)
			link = mnl_attr_get_u32(attr);
		else if (type == RTA_MULTIPATH)
			link = common_link(attr);
	}
	if (is_untouched(&network))
		return MNL_CB_OK;
	errno = -entry_put(context, &network, head->rtm_type == RTN_UNICAST ? link : 0);
	return errno ? MNL_CB_ERROR : MNL_CB_OK;
}

static int routes_put(struct update *update)
{
	u32 buffer[32];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	int err = 0;

	request->nlmsg_type = RTM_GETROUTE;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
	mnl_nlmsg_put_extra_header(request, sizeof(struct rtmsg));
	for (size_t i = 0; !err && i < sizeof(untouched) / sizeof(untouched[0]); i++)
		err = entry_put(update, &untouched[i], 0);
	return err ?: nl_route_run(request, route_take, update);
}

static int map_create(void)
{
	union bpf_attr attr = base_bpf_no_attr;

	attr.map_type = BPF_MAP_TYPE_LPM_TRIE;
	attr.key_size = sizeof(struct source_key);
	attr.value_size = sizeof(struct source_value);
	attr.max_entries = ROUTES_MAX;
	attr.map_flags = BPF_F_NO_PREALLOC;
	base_str_copy(attr.map_name, sizeof(attr.map_name), "tocsin_routes");
	return base_bpf(BPF_MAP_CREATE, &attr);
}

/* A lookup with the whole key of an entry finds that entry. */
static void stale_entries_remove(const struct source_map *map)
{
	struct source_value value;

	for (size_t i = 0; i < map->count; i++)
		if (!base_bpf_element(map->fd, BPF_MAP_LOOKUP_ELEM, &map->key[i], &value) &&
		    value.round != map->round)
			base_bpf_element(map->fd, BPF_MAP_DELETE_ELEM, &map->key[i], NULL);
}

/* After a failure the entries of both rounds stay, and the next update sorts them out. */
static void keys_merge(struct source_map *map, const struct update *update)
{
	size_t size = sizeof(*map->key);
	struct source_key *all = update->count ?
		realloc(map->key, (map->count + update->count) * size) : NULL;

	if (!all)
		return;
	memcpy(&all[map->count], update->key, update->count * size);
	map->key = all;
	map->count += update->count;
}

int source_map_update(struct source_map *map)
{
	struct update update = { .map = map };
	int err;

	if (map->fd < 0)
		map->fd = map_create();
	if (map->fd < 0)
		return map->fd;
	map->round++;
	err = routes_put(&update);
	if (!err || map->count > ROUTES_MAX) {
		stale_entries_remove(map);
		map->count = 0;
	}
	keys_merge(map, &update);
	free(update.key);
	return err;
}

void source_map_close(struct source_map *map)
{
	if (map->fd >= 0)
		close(map->fd);
	free(map->key);
	*map = (struct source_map){ .fd = -1 };
}
