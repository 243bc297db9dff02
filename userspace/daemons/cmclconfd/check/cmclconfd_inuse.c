// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The nodes of the cluster are asked for their own addresses as well: so a hardware
 * address that answers for a package's address is known to be a node's, or a stranger's.
 */
#include "cmclconfd_inuse.h"
#include "cmclconfd_store.h"
#include "cmclconfd_verify.h"

#include <poll.h>
#include <stdarg.h>
#include <stdlib.h>
#include <base/base_json.h>
#include <conf/conf_address.h>
#include <conf/conf_agent.h>
#include <conf/conf_service.h>
#include <ip/neighbour_proxy.h>
#include <ip/relocatable.h>
#include <unistd.h>

#define ROUNDS		3		/* a frame may be lost */
#define ROUND_NS	(200 * BASE_NS_PER_MS)
#define ANSWERS_MAX	4
#define STATUS_WAIT_NS	(2 * BASE_NS_PER_S)

/* One of @package, or @node's own. @proxy: answered for it, and is not among @mac. */
struct question {
	struct conf_address address;
	u32 link;
	const struct conf_node *node;
	const struct conf_package *package;
	bool leads, proxied;		/* leads: the question before is of another subnet */
	u8 proxy[NEIGHBOUR_MAC];
	u8 count;
	u8 mac[ANSWERS_MAX][NEIGHBOUR_MAC];
};

struct inuse {
	const struct conf *conf;
	const struct conf *old;		/* the installed one, or NULL */
	bool applying;
	const struct conf_node *self;
	json_t *faults;
	json_t *status;			/* of this node's cmcld, or NULL */
	struct nl_route_address *own;
	int own_count;
	int fd[2];			/* IPv4, IPv6 */
	struct neighbour_proxies proxies;
	struct question *question;
	u32 count;
};

/* Only a new address is refused: the clients of an installed one need their package. */
static void __attribute__((format(printf, 3, 4)))
say(struct inuse *inuse, bool refused, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	clconfd_fault_add(inuse->faults, refused ? "error" : "warning", format, args);
	va_end(args);
}

/* ---- the addresses of a package ---- */

#define ADDRESSES_MAX	(CONF_PKG_ADDRESSES_MAX + CONF_SERVICES_MAX)

/* Return: false unless the agent of @service adds an address in one of the cluster's subnets. */
static bool agent_address(const struct conf *conf, const struct conf_package *package, u8 service,
			  struct conf_address *address)
{
	const struct conf_item *agent = conf_service_next(conf, package, service, NULL,
							  "ocf_agent");
	const struct conf_identity *identity =
		agent ? conf_agent_identity(conf_text(conf, agent->value), NULL) : NULL;
	const char *text = identity && !strcmp(identity->noun, CONF_NOUN_ADDRESS) ?
			   conf_service_param(conf, package, service, identity->parameters) : "";

	if (package->type != CONF_FAILOVER || conf_address_parse(text, strlen(text), address))
		return false;
	for (u16 i = 0; i < conf->cluster.subnet_count; i++) {
		address->prefix_len = conf->cluster.subnet[i].network.prefix_len;
		if (conf_address_within(address, &conf->cluster.subnet[i].network))
			return true;
	}
	return false;
}

/* Lists them with the prefix lengths of their subnets.  Return: their number. */
static u16 addresses_list(const struct conf *conf, const struct conf_package *package,
			  struct conf_address list[ADDRESSES_MAX])
{
	u16 count;

	for (count = 0; count < package->address_count; count++) {
		list[count] = package->address[count].address;
		list[count].prefix_len = package->address[count].subnet.prefix_len;
	}
	for (u8 i = 0; i < package->service_count; i++)
		count += agent_address(conf, package, i, &list[count]);
	return count;
}

/* @package: of @conf, or NULL */
static bool has_address(const struct conf *conf, const struct conf_package *package,
			const struct conf_address *address)
{
	struct conf_address list[ADDRESSES_MAX];

	for (u16 k = package ? addresses_list(conf, package, list) : 0; k--; )
		if (conf_address_same(&list[k], address))
			return true;
	return false;
}

/* A node that is being added cannot tell what is new, and leaves this to the others. */
static bool is_new(const struct inuse *inuse, const struct conf_address *address)
{
	const struct conf *old = inuse->old;

	for (u16 i = 0; old && i < old->package_count; i++)
		if (has_address(old, &old->package[i], address))
			return false;
	return old || inuse->conf->cluster.generation == 1;
}

/* ---- whom to ask ---- */

static struct question *question_add(struct inuse *inuse, const struct conf_address *address,
				     u8 prefix_len)
{
	struct question *question = &inuse->question[inuse->count];
	struct conf_address subnet;

	question->address = *address;
	question->address.prefix_len = prefix_len;
	question->link = relocatable_home(inuse->own, inuse->own_count, &question->address, 0);
	if (!question->link)
		return NULL;
	subnet = conf_address_network(&question->address);
	question->leads = !inuse->count || !conf_address_within(&question[-1].address, &subnet);
	inuse->count++;
	return question;
}

static void questions_of_package(struct inuse *inuse, const struct conf_package *package)
{
	struct conf_address list[ADDRESSES_MAX];
	u16 count = addresses_list(inuse->conf, package, list);
	const struct conf_package *installed =
		inuse->applying && inuse->old ? conf_package_by_name(inuse->old, package->name) :
						NULL;

	for (u16 i = 0; i < count && clconfd_runs_on(package, inuse->self); i++) {
		struct question *question;

		if (has_address(inuse->old, installed, &list[i]))
			continue;
		question = question_add(inuse, &list[i], list[i].prefix_len);
		if (question)
			question->package = package;
	}
}

static void questions_of_node(struct inuse *inuse, const struct conf_node *node)
{
	for (u8 i = 0; i < node->interface_count && node != inuse->self; i++)
		for (u8 k = 0; k < node->interface[i].address_count; k++) {
			const struct conf_address *own = &node->interface[i].address[k].address;
			struct question *question = question_add(inuse, own, own->prefix_len);

			if (question)
				question->node = node;
		}
}

/* Return: false when there is nothing to ask. */
static bool questions_make(struct inuse *inuse, const struct clconfd_scope *scope)
{
	const struct conf *conf = inuse->conf;
	size_t room = CONF_NODES_MAX * CONF_INTERFACES_MAX * CONF_ADDRESSES_MAX;

	for (u16 i = 0; i < conf->package_count; i++)
		room += conf->package[i].address_count + conf->package[i].service_count;
	inuse->question = calloc(room, sizeof(*inuse->question));
	for (u16 i = 0; inuse->question && i < conf->package_count; i++)
		if (!scope || scope->package[i])
			questions_of_package(inuse, &conf->package[i]);
	if (!inuse->count)
		return false;
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		questions_of_node(inuse, &conf->cluster.node[i]);
	return true;
}

/* ---- asking ---- */

static void answer_take(struct inuse *inuse, const struct neighbour_claim *claim)
{
	for (u32 i = 0; i < inuse->count; i++) {
		struct question *question = &inuse->question[i];
		bool known = question->count == ANSWERS_MAX;

		if (question->link != claim->link)
			continue;
		if (question->leads)
			neighbour_proxy_learn(&inuse->proxies, claim, &question->address);
		if (!conf_address_same(&question->address, &claim->address))
			continue;
		if (neighbour_proxy_made(&inuse->proxies, claim)) {
			question->proxied = true;
			memcpy(question->proxy, claim->mac, NEIGHBOUR_MAC);
			continue;
		}
		for (u8 k = 0; k < question->count; k++)
			known |= !memcmp(question->mac[k], claim->mac, NEIGHBOUR_MAC);
		if (!known && !neighbour_mac_own(claim->mac))
			memcpy(question->mac[question->count++], claim->mac, NEIGHBOUR_MAC);
	}
}

static void answers_read(struct inuse *inuse)
{
	struct neighbour_claim claim;

	for (int i = 0; i < 2; i++) {
		int got = inuse->fd[i] < 0 ? -EBADF : 0;

		while (got >= 0) {
			got = neighbour_read(inuse->fd[i], i ? 6 : 4, &claim);
			if (got > 0)
				answer_take(inuse, &claim);
		}
	}
}

static void ask_all(struct inuse *inuse)
{
	struct pollfd ready[2] = { { .fd = inuse->fd[0], .events = POLLIN },
				   { .fd = inuse->fd[1], .events = POLLIN } };

	for (int round = 0; round < ROUNDS; round++) {
		u64 end_ns, now_ns;

		for (u32 i = 0; i < inuse->count; i++) {
			const struct question *question = &inuse->question[i];

			if (question->leads)
				neighbour_proxy_ask(inuse->fd[0], question->link,
						    &question->address);
			/* The shared socket may be full of frames for another link. */
			if (neighbour_poll(inuse->fd[0], question->link, NULL, &question->address))
				neighbour_ask(question->link, &question->address);
			answers_read(inuse);
		}
		end_ns = base_clock_ns() + ROUND_NS;
		while ((now_ns = base_clock_ns()) < end_ns) {
			poll(ready, 2, (int)((end_ns - now_ns) / BASE_NS_PER_MS) + 1);
			answers_read(inuse);
		}
	}
}

/* ---- what came of it ---- */

static const struct conf_node *node_by_mac(const struct inuse *inuse, const u8 *mac)
{
	for (u32 i = 0; i < inuse->count; i++)
		for (u8 k = 0; inuse->question[i].node && k < inuse->question[i].count; k++)
			if (!memcmp(inuse->question[i].mac[k], mac, NEIGHBOUR_MAC))
				return inuse->question[i].node;
	return NULL;
}

/* One node warns: the first of the package's nodes that is there.  Each node refuses. */
static bool said_by_another(const struct inuse *inuse, const struct question *asked)
{
	const struct conf_package *package = asked->package;

	if (is_new(inuse, &asked->address))
		return false;
	for (u16 i = 0; i < package->node_count && package->node[i].id != inuse->self->id; i++)
		for (u32 k = 0; k < inuse->count; k++)
			if (inuse->question[k].node && inuse->question[k].count &&
			    inuse->question[k].node->id == package->node[i].id &&
			    inuse->question[k].link == asked->link)
				return true;
	return false;
}

/* A node without a status, or one that has not joined, does not know where the package runs. */
static bool may_run_on(const struct inuse *inuse, const struct conf_package *package,
		       const struct conf_node *node)
{
	json_t *item;
	size_t i;

	json_array_foreach(json_object_get(inuse->status, "packages"), i, item) {
		const char *name = json_string_value(json_object_get(item, "name"));
		const char *owner = json_string_value(json_object_get(item, "node"));

		if (name && !strcmp(name, package->name))
			return !strcmp(base_json_text(item, "status"), "unknown") ||
			       (owner && !strcmp(owner, node->name));
	}
	return !inuse->status;
}

/* Such a run may have addresses that no package lists.  cmcld gives them to no other package. */
static bool has_changed_run(const struct inuse *inuse, const struct conf_node *node)
{
	const json_t *item;
	size_t i;

	json_array_foreach(json_object_get(inuse->status, "packages"), i, item)
		if (base_json_is(item, "node", node->name) &&
		    base_json_flag(item, "changed_since_start"))
			return true;
	return false;
}

static void judge(struct inuse *inuse, const struct question *asked)
{
	char text[CONF_ADDRESS_TEXT_MAX], mac[NEIGHBOUR_MAC_TEXT];
	bool refused = is_new(inuse, &asked->address);

	conf_address_print(&asked->address, text);
	for (u8 i = 0; i < asked->count; i++) {
		const struct conf_node *node = node_by_mac(inuse, asked->mac[i]);

		neighbour_mac_print(asked->mac[i], mac);
		if (!node)
			say(inuse, refused, "package %s: ip_address %s is in use by another host, "
			    "hardware address %s: clients may reach that one; remove the address "
			    "from that host, or choose another", asked->package->name, text, mac);
		else if (!may_run_on(inuse, asked->package, node))
			say(inuse, refused && !has_changed_run(inuse, node), "package %s: "
			    "ip_address %s is on node %s, hardware address %s, where the package "
			    "does not run; remove it there (ip address del)", asked->package->name,
			    text, node->name, mac);
	}
}

/* Where nodes answer for themselves, a proxy is not the network, and competes with them. */
static void judge_proxy(struct inuse *inuse, const struct question *asked)
{
	char text[CONF_ADDRESS_TEXT_MAX], mac[NEIGHBOUR_MAC_TEXT];
	bool competes = false;

	for (u32 i = 0; i < inuse->count; i++)
		competes |= inuse->question[i].node && inuse->question[i].count &&
			    inuse->question[i].link == asked->link;
	if (!competes || said_by_another(inuse, asked))
		return;
	conf_address_print(&asked->address, text);
	neighbour_mac_print(asked->proxy, mac);
	say(inuse, is_new(inuse, &asked->address), "package %s: another host, hardware address "
	    "%s, answers for ip_address %s and its whole subnet: clients may reach that one; turn "
	    "off its proxy ARP", asked->package->name, mac, text);
}

static json_t *status_get(const struct clconfd *daemon)
{
	const struct ipc_call call = { .op = "status", .timeout_ns = STATUS_WAIT_NS };
	json_t *reply = NULL;

	if (!ipc_call_path(clconfd_run(daemon, "cmcld.sock"), &call, &reply))
		return reply;
	json_decref(reply);
	return NULL;
}

/* The status has all packages, so it is fetched only for an answer that this node must judge. */
static void judge_all(struct inuse *inuse, const struct clconfd *daemon)
{
	bool fetched = false;

	for (u32 i = 0; i < inuse->count; i++) {
		const struct question *asked = &inuse->question[i];

		if (asked->package && asked->proxied)
			judge_proxy(inuse, asked);
		if (!asked->package || !asked->count || said_by_another(inuse, asked))
			continue;
		if (!fetched)
			inuse->status = status_get(daemon);
		fetched = true;
		judge(inuse, asked);
	}
}

void clconfd_inuse(const struct clconfd *daemon, const struct conf *conf,
		   const struct clconfd_scope *scope, bool applying, json_t *faults)
{
	clconfd_conf_auto_t *old = clconfd_conf_installed(daemon);
	struct inuse inuse = {
		.conf = conf, .self = conf_node_by_name(conf, daemon->options.node),
		.old = old, .applying = applying, .faults = faults, .fd = { -1, -1 },
	};

	if (inuse.self)
		inuse.own_count = nl_route_addresses(&inuse.own);
	if (inuse.own_count <= 0 || !questions_make(&inuse, scope))
		goto out;
	for (int i = 0; i < 2; i++)
		inuse.fd[i] = neighbour_open(i ? 6 : 4);
	if (inuse.fd[0] < 0)
		say(&inuse, false, "whether other hosts have the addresses of packages is not "
		    "known: %s", strerror(-inuse.fd[0]));
	ask_all(&inuse);
	judge_all(&inuse, daemon);
out:
	for (int i = 0; i < 2; i++)
		if (inuse.fd[i] >= 0)
			close(inuse.fd[i]);
	json_decref(inuse.status);
	free(inuse.question);
	free(inuse.own);
}
