// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_probe.h"
#include "cmclconfd_peer.h"

#include <net/if.h>
#include <poll.h>
#include <stdlib.h>
#include <base/base_pool.h>
#include <bytes/previous_release.h>
#include <conf/conf_address.h>
#include <ip/neighbour.h>
#include <ip/nl_route.h>
#include <ip/route_get.h>
#include <unistd.h>

#define TARGETS_MAX	4096
#define ROUNDS		3		/* a frame may be lost */
#define ROUND_NS	(300 * BASE_NS_PER_MS)
/* Each interface of the other node that is on the LAN may answer. */
#define MACS_MAX	CONF_INTERFACES_MAX
/* All nodes call at the same time, so each keeps few connections open. */
#define CALLS		4
#define ROUTED_NS	(2200 * BASE_NS_PER_MS)

/*
 * @node: call its cmclconfd too, unless NULL
 * @source: unless NULL, the target is behind a router, and is only called, from this address
 * @answer: belongs to the job's result
 */
struct target {
	struct conf_address address;
	u32 link;
	const char *node, *source;
	json_t *answer;
};

struct probe {
	const struct clconfd *daemon;
	struct pollfd socket[2];	/* IPv4, IPv6 */
	size_t count, routed;
	struct target target[TARGETS_MAX];
};

static void take_claim(const struct probe *probe, const struct neighbour_claim *claim)
{
	char mac[2 * NEIGHBOUR_MAC + 1];

	base_hex_write(mac, claim->mac, NEIGHBOUR_MAC);
	for (size_t i = 0; i < probe->count; i++) {
		const struct target *target = &probe->target[i];
		json_t *macs;

		if (target->link != claim->link ||
		    !conf_address_same(&target->address, &claim->address))
			continue;
		macs = json_object_get(target->answer, "macs");
		if (json_object_size(macs) < MACS_MAX)
			utf8_object_set_new(macs, mac, json_true());
	}
}

static void read_claims(const struct probe *probe)
{
	struct neighbour_claim claim;

	for (int i = 0; i < 2; i++) {
		for (int n = 0, got = 0; got >= 0 && n < TARGETS_MAX; n++) {
			got = neighbour_read(probe->socket[i].fd, i ? 6 : 4, &claim);
			if (got > 0)
				take_claim(probe, &claim);
		}
	}
}

static void ask_round(struct probe *probe)
{
	u64 end_ns, now_ns;

	for (size_t i = 0; i < probe->count; i++) {
		if (!probe->target[i].source)
			neighbour_ask(probe->target[i].link, &probe->target[i].address);
		read_claims(probe);
	}
	end_ns = base_clock_ns() + ROUND_NS;
	while ((now_ns = base_clock_ns()) < end_ns) {
		poll(probe->socket, 2, (int)((end_ns - now_ns) / BASE_NS_PER_MS) + 1);
		read_claims(probe);
	}
}

/* A node may have IPv6 disabled: only the socket for ARP is required. */
static int ask_links(struct probe *probe)
{
	int arp = neighbour_open(4);

	if (arp < 0)
		return arp;
	probe->socket[0] = (struct pollfd){ .fd = arp, .events = POLLIN };
	probe->socket[1] = (struct pollfd){ .fd = neighbour_open(6), .events = POLLIN };
	for (int round = 0; round < ROUNDS; round++)
		ask_round(probe);
	close(arp);
	if (probe->socket[1].fd >= 0)
		close(probe->socket[1].fd);
	return 0;
}

/* Names the interface of the route to the target, if that is not the one with the source. */
static void detour_find(const struct target *target)
{
	struct nl_route_address *all;
	struct conf_address source;
	char name[IF_NAMESIZE];
	struct route route;
	int count, i = 0;

	if (conf_address_parse(target->source, strlen(target->source), &source) ||
	    route_get(&source, &target->address, 0, &route) || !route.found ||
	    !if_indextoname(route.link, name))
		return;
	count = nl_route_addresses(&all);
	if (count < 0)
		return;
	while (i < count && !conf_address_same(&all[i].address, &source))
		i++;
	if (i < count && all[i].link != route.link)
		json_object_set_new(target->answer, "detour", utf8_string(name));
	free(all);
}

static void target_call(void *arg, size_t index)
{
	const struct probe *probe = arg;
	const struct target *target = &probe->target[index];
	struct clconfd_call call = { .address_count = 1, .op = "ping" };

	if (!target->node)
		return;
	base_str_print(call.node, sizeof(call.node), "%s", target->node);
	conf_address_print(&target->address, call.address[0]);
	if (target->source) {
		call.source = target->source;
		call.connect_ns = ROUTED_NS;
		detour_find(target);
	}
	clconfd_call_run(probe->daemon, &call);
	if (call.error)
		json_object_set_new(target->answer, "error", utf8_string(call.text));
	clconfd_call_clear(&call);
}

static int read_targets(struct probe *probe, const json_t *list, json_t *answers)
{
	json_t *item;
	size_t i;

	if (!json_is_array(list) || json_array_size(list) > TARGETS_MAX)
		return -EINVAL;
	json_array_foreach(list, i, item) {
		struct target *target = &probe->target[probe->count++];
		const char *interface, *address;

		if (json_unpack(item, "[ss]", &interface, &address) ||
		    conf_address_parse(address, strlen(address), &target->address))
			return -EINVAL;
		target->node = json_string_value(json_array_get(item, 2));
		target->source = json_string_value(json_array_get(item, 3));
		probe->routed += !!target->source;
		target->link = if_nametoindex(interface);
		target->answer = utf8_pack("{s:{}}", "macs");
		json_array_append_new(answers, target->answer);
	}
	return 0;
}

static void run_probe(struct ipc_job *job)
{
	struct probe *probe = calloc(1, sizeof(*probe));
	json_t *answers = json_array();
	int err = -ENOMEM;

	if (probe)
		err = read_targets(probe, json_object_get(job->args, "targets"), answers);
	if (!err && probe->routed < probe->count)
		err = ask_links(probe);
	if (!err) {
		probe->daemon = clconfd_of(job);
		base_pool_each(probe->count, CALLS, target_call, probe);
	}
	if (err == -EINVAL)
		ipc_job_fail(job, err, "probe: up to %d targets [interface, address] are expected",
			     TARGETS_MAX);
	else if (err)
		ipc_job_fail(job, err, "probe: %s", strerror(-err));
	else
		job->result = utf8_pack("{s:O,s:b}", "answers", answers, PREVIOUS_ROUTES, 1);
	json_decref(answers);
	free(probe);
}

void clconfd_probe(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_probe };

	clconfd_job_start(&job);
}
