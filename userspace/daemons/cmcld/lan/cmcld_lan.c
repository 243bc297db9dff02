// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_lan.h"

#include <poll.h>
#include <stdlib.h>

#include <base/base.h>
#include <conf/conf_address.h>
#include <conf/conf_subnet.h>
#include <ip/host_prefix.h>

#include "cmcld_lan_move.h"
#include "cmcld_lan_poll.h"
#include "cmcld_lan_route.h"
#include "cmcld_log.h"
#include "cmcld_queue.h"
#include "cmcld_realtime.h"

#define BLOCKS		8
#define MARK_STOP	0
/* The kernel tells of a lost carrier up to a second late: too late for heartbeats. */
#define GLANCE_NS	(100 * BASE_NS_PER_MS)
/* The shortest time between two looks, however much news there is. */
#define LOOK_GAP_NS	(20 * BASE_NS_PER_MS)
/* Announcements after a move: the pause doubles, so the last comes after 6.35 s. */
#define ANNOUNCEMENTS	8
#define ANNOUNCE_NS	(50 * BASE_NS_PER_MS)

/* @announce: interfaces that have got addresses. @routes: by primary. @gateway: by subnet. */
struct cmcld_lan {
	pthread_t thread;
	struct cmcld_queue *plans, *states;
	int kernel_fd;
	bool changed, routes_changed, blind;
	u64 tick_ns, looked_ns, announce_ns;
	u16 announce;
	u8 announced;
	struct lan_node node;
	struct cmcld_lan_news told;
	struct cmcld_lan_poll poll;
	struct cmcld_lan_reach reach;
	struct cmcld_lan_link link[CONF_INTERFACES_MAX];
	struct cmcld_lan_list routes[CONF_INTERFACES_MAX];
	struct conf_address gateway[CONF_SUBNETS_MAX];
};

/* ---- facts ---- */

static void quiet(const char *name)
{
	int err = cmcld_lan_link_quiet(name);

	if (err && err != -ENOENT)
		cmcld_log(LOG_WARNING, "arp_ignore of interface %s cannot be set: %s; it may "
			  "attract traffic while it is idle", name, strerror(-err));
}

static void link_appeared(const struct conf_interface *own, const struct cmcld_lan_link *link)
{
	int err;

	if (link->blind_bond)
		cmcld_log(LOG_WARNING, "Bond %s has neither miimon nor arp_interval: it will not "
			  "notice a failed port", own->name);
	if (own->address_count || link->status == LAN_PORT)
		return;
	quiet(own->name);
	err = cmcld_lan_link_raise(link->index);
	if (err)
		cmcld_log(LOG_WARNING, "Standby interface %s cannot be brought up: %s",
			  own->name, strerror(-err));
}

static void address_note(const struct conf_node *self, const struct conf_address *address,
			 struct lan_link *link, u32 *host_prefix)
{
	for (u8 i = 0; i < self->interface_count; i++)
		for (u8 k = 0; k < self->interface[i].address_count; k++) {
			const struct conf_interface_address *own = &self->interface[i].address[k];

			if (!conf_address_same(&own->address, address))
				continue;
			link->has[i] |= 1U << own->subnet;
			*host_prefix |= (u32)host_prefix_has(address) << own->subnet;
		}
}

static int links_read(struct cmcld_lan *lan)
{
	const struct conf_node *self = &lan->node.plan.node;
	struct lan_link links[CONF_INTERFACES_MAX] = { 0 };
	struct nl_route_address *all = NULL;
	int count = nl_route_addresses(&all), err = count < 0 ? count : 0;

	for (u8 i = 0; i < self->interface_count && !err; i++) {
		struct cmcld_lan_link *link = &lan->link[i];
		u32 index = link->index;

		err = cmcld_lan_link_read(self->interface[i].name, link);
		if (link->index && link->index != index)
			link_appeared(&self->interface[i], link);
		links[i].status = link->status;
		memcpy(links[i].dead_port, link->dead_port, LAN_NAME_SIZE);
		for (int k = 0; k < count; k++)
			if (all[k].link == link->index)
				address_note(self, &all[k].address, &links[i], &link->host_prefix);
	}
	free(all);
	if (!err)
		lan_node_links(&lan->node, base_clock_ns(), links);
	return err;
}

/* What was read counts only if the interface still works afterwards. */
static void routes_save(struct cmcld_lan *lan, const struct lan_state *state)
{
	const struct conf_node *self = &lan->node.plan.node;

	lan->routes_changed = false;
	for (u8 i = 0; i < self->interface_count; i++) {
		struct cmcld_lan_list fresh = { 0 };
		struct cmcld_lan_link after = { 0 };
		u8 at = state->at[i];

		if (!(conf_interface_subnets(&self->interface[i]) & state->linked))
			continue;
		if (cmcld_lan_routes_read(lan->link[at].index, &fresh) ||
		    cmcld_lan_link_read(self->interface[at].name, &after) ||
		    after.status != LAN_UP) {
			cmcld_lan_list_free(&fresh);
			continue;
		}
		cmcld_lan_list_free(&lan->routes[i]);
		lan->routes[i] = fresh;
	}
}

/* Gives the library @plan, with the gateways as the targets of the subnets that have no others. */
static void plan_complete(struct cmcld_lan *lan, struct lan_plan *plan)
{
	for (u8 s = 0; s < CONF_SUBNETS_MAX; s++)
		if ((plan->by_gateway & plan->clients) >> s & 1)
			plan->polled[s] = (struct lan_polled){
				!!lan->gateway[s].family, { lan->gateway[s] },
			};
	cmcld_lan_poll_prepare(&lan->poll, plan);
	lan_node_plan(&lan->node, plan);
}

/* Return: the default gateway, if the subnet's own interface leads to it; else no address. */
static struct conf_address gateway_find(const struct cmcld_lan *lan, u8 subnet)
{
	for (u8 i = 0; i < lan->node.plan.node.interface_count; i++) {
		const struct conf_address *own = lan_node_source(&lan->node, i, subnet);
		struct route route;

		if (own && cmcld_lan_route_gateway(own, &lan->link[i], &route) &&
		    route.link == lan->link[i].index && route.gateway.family == own->family)
			return route.gateway;
	}
	return (struct conf_address){ 0 };
}

static void gateways_follow(struct cmcld_lan *lan)
{
	struct lan_plan plan = lan->node.plan;
	bool changed = false;

	for (u8 s = 0; s < CONF_SUBNETS_MAX; s++) {
		struct conf_address gateway = { 0 };

		if ((plan.by_gateway & plan.clients) >> s & 1)
			gateway = gateway_find(lan, s);
		changed |= memcmp(&gateway, &lan->gateway[s], sizeof(gateway)) != 0;
		lan->gateway[s] = gateway;
	}
	if (changed)
		plan_complete(lan, &plan);
}

/* ---- effects ---- */

static void announce(struct cmcld_lan *lan)
{
	for (u8 i = 0; i < CONF_INTERFACES_MAX; i++)
		if (lan->announce >> i & 1)
			cmcld_lan_poll_announce(&lan->poll, i);
	lan->announce_ns = base_clock_ns() + (ANNOUNCE_NS << lan->announced);
	if (++lan->announced == ANNOUNCEMENTS)
		lan->announce = 0;
}

static void carry_out(struct cmcld_lan *lan, const struct lan_move *move)
{
	const struct conf_interface *all = lan->node.plan.node.interface;
	int err = cmcld_lan_move(&all[move->primary], lan->link[move->from].index,
				 lan->link[move->to].index, &lan->routes[move->primary]);

	lan_node_moved(&lan->node, base_clock_ns(), move, !err);
	if (err) {
		cmcld_log(LOG_ERR, "The addresses of interface %s cannot be moved to %s: %s",
			  all[move->primary].name, all[move->to].name, strerror(-err));
		return;
	}
	quiet(all[move->from].name);
	lan->announce |= (u16)(1U << move->to);
	lan->announced = 0;
	announce(lan);
}

static bool fetch(struct cmcld_queue *queue, void *data, size_t size)
{
	struct cmcld_block *block;

	cmcld_queue_clear(queue);
	block = cmcld_queue_receive(queue);
	if (!block)
		return false;
	memcpy(data, block->data, size);
	cmcld_queue_return(queue, block);
	return true;
}

/* ---- the thread ---- */

static void look(struct cmcld_lan *lan)
{
	struct cmcld_lan_news news = { .order = lan->node.plan.order };
	int err = links_read(lan);
	u64 now_ns = base_clock_ns();
	bool tick = now_ns >= lan->tick_ns, round;
	struct lan_move move;

	lan->changed = false;
	lan->looked_ns = now_ns;
	if (tick)
		lan->tick_ns = now_ns + lan->node.plan.interval_ns / 2;
	if (err && !lan->blind)
		cmcld_log(LOG_ERR, "Interfaces cannot be read: %s", strerror(-err));
	lan->blind = err;
	if (err)
		return;
	cmcld_lan_poll_collect(&lan->poll);
	if (tick)
		gateways_follow(lan);
	round = tick && lan_node_tick(&lan->node, now_ns);
	while (lan_node_move(&lan->node, now_ns, &move))
		carry_out(lan, &move);
	if (round)
		cmcld_lan_poll_send(&lan->poll);
	cmcld_lan_route_check(&lan->node, lan->link);
	lan_node_state(&lan->node, &news.state);
	cmcld_lan_reach_check(&lan->reach, &lan->node, lan->link, &news.state);
	news.reach = lan->reach.found;
	news.checked_ns = lan->node.checked_ns;
	if (tick && lan->routes_changed && conf_node_has_standby(&lan->node.plan.node))
		routes_save(lan, &news.state);
	if ((tick || memcmp(&news, &lan->told, sizeof(news))) &&
	    cmcld_queue_post(lan->states, &news, sizeof(news)))
		memcpy(&lan->told, &news, sizeof(news));
}

static bool heartbeat_has_standby(const struct cmcld_lan *lan)
{
	const struct conf_node *self = &lan->node.plan.node;
	u32 covered = 0;

	for (u8 i = 0; i < self->interface_count; i++)
		covered |= lan->told.state.lan[i];
	for (u8 i = 0; i < self->interface_count; i++)
		for (u8 k = 0; k < self->interface[i].address_count; k++)
			if (self->interface[i].address[k].heartbeat &&
			    covered >> self->interface[i].address[k].subnet & 1)
				return true;
	return false;
}

static u64 look_due_ns(const struct cmcld_lan *lan)
{
	u64 soon_ns = lan->looked_ns + (lan->changed ? LOOK_GAP_NS : GLANCE_NS);
	u64 due_ns = lan->tick_ns;

	if (lan->node.plan.tie_ns && !lan->blind && lan->reach.due_ns < due_ns)
		due_ns = lan->reach.due_ns;
	if (!lan->changed && !heartbeat_has_standby(lan))
		return due_ns;
	return soon_ns < due_ns ? soon_ns : due_ns;
}

static void sleep_until_due(struct cmcld_lan *lan)
{
	struct pollfd fds[2 + CMCLD_LAN_SOCKETS] = {
		{ lan->kernel_fd, POLLIN, 0 }, { cmcld_queue_fd(lan->plans), POLLIN, 0 },
	};
	u64 due_ns = look_due_ns(lan), now_ns = base_clock_ns();

	for (int i = 0; i < CMCLD_LAN_SOCKETS; i++)
		fds[2 + i] = (struct pollfd){ lan->poll.fd[i], POLLIN, 0 };
	if (lan->announce && lan->announce_ns < due_ns)
		due_ns = lan->announce_ns;
	if (poll(fds, 2 + CMCLD_LAN_SOCKETS,
		 due_ns > now_ns ? (int)((due_ns - now_ns) / BASE_NS_PER_MS) + 1 : 0) <= 0)
		return;
	if (fds[0].revents) {
		lan->changed |= cmcld_lan_news_read(lan->kernel_fd);
		lan->routes_changed = true;
	}
	cmcld_lan_poll_collect(&lan->poll);
}

static void plan_take(struct cmcld_lan *lan, struct lan_plan *plan)
{
	if (plan->layout != lan->node.plan.layout) {
		for (u8 i = 0; i < CONF_INTERFACES_MAX; i++)
			cmcld_lan_list_free(&lan->routes[i]);
		cmcld_lan_reach_exit(&lan->reach);
		memset(lan->link, 0, sizeof(lan->link));
		memset(lan->gateway, 0, sizeof(lan->gateway));
		lan->routes_changed = true;
		lan->tick_ns = 0;
		cmcld_lan_news_routes(lan->kernel_fd, conf_node_has_standby(&plan->node));
	}
	if (plan->order != lan->node.plan.order && plan->back != LAN_NONE)
		lan->link[plan->back].uplink_rank = 0;
	plan_complete(lan, plan);
	lan->changed = true;
}

static void *run(void *arg)
{
	struct cmcld_lan *lan = arg;
	struct lan_plan plan;

	for (;;) {
		while (fetch(lan->plans, &plan, sizeof(plan)))
			plan_take(lan, &plan);
		if (cmcld_queue_marked(lan->plans) == MARK_STOP)
			return NULL;
		if (base_clock_ns() >= look_due_ns(lan))
			look(lan);
		if (lan->announce && base_clock_ns() >= lan->announce_ns)
			announce(lan);
		sleep_until_due(lan);
	}
}

/* ---- for the other thread ---- */

bool cmcld_lan_plan(struct cmcld_lan *lan, const struct lan_plan *plan)
{
	return cmcld_queue_post(lan->plans, plan, sizeof(*plan));
}

int cmcld_lan_fd(const struct cmcld_lan *lan)
{
	return cmcld_queue_fd(lan->states);
}

bool cmcld_lan_news(struct cmcld_lan *lan, struct cmcld_lan_news *news)
{
	return fetch(lan->states, news, sizeof(*news));
}

static void lan_free(struct cmcld_lan *lan)
{
	for (u8 i = 0; i < CONF_INTERFACES_MAX; i++)
		cmcld_lan_list_free(&lan->routes[i]);
	cmcld_lan_poll_exit(&lan->poll);
	cmcld_lan_reach_exit(&lan->reach);
	if (lan->kernel_fd >= 0)
		close(lan->kernel_fd);
	cmcld_queue_destroy(lan->plans);
	cmcld_queue_destroy(lan->states);
	free(lan);
}

int cmcld_lan_start(const struct lan_plan *plan, struct cmcld_lan **out)
{
	struct cmcld_lan *lan = calloc(1, sizeof(*lan));
	int err = -ENOMEM;

	if (!lan)
		return err;
	cmcld_lan_poll_init(&lan->poll, &lan->node, lan->link);
	lan->plans = cmcld_queue_create(BLOCKS, sizeof(*plan));
	lan->states = cmcld_queue_create(BLOCKS, sizeof(struct cmcld_lan_news));
	lan->kernel_fd = cmcld_lan_news_open();
	if (lan->kernel_fd < 0)
		err = lan->kernel_fd;
	else if (lan->plans && lan->states && cmcld_lan_plan(lan, plan))
		err = cmcld_realtime_thread(&lan->thread, 0, "cmcld-lan", run, lan);
	if (err)
		lan_free(lan);
	else
		*out = lan;
	return err;
}

void cmcld_lan_stop(struct cmcld_lan *lan)
{
	cmcld_queue_mark(lan->plans, MARK_STOP);
	pthread_join(lan->thread, NULL);
	lan_free(lan);
}
