// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each barrier is a table of nf_tables. It keeps its own set of outgoing connections, because
 * conntrack would track the whole node, and cannot tell the direction of an older connection.
 */
#include "barrier.h"
#include "nft_batch.h"
#include "tcp_sockets.h"

#include <netinet/icmp6.h>
#include <netinet/ip6.h>
#include <netinet/ip_icmp.h>
#include <netinet/tcp.h>

#include <base/base.h>
#include <conf/conf_address.h>

#define OWN		"own"
#define EXEMPT		"exempt"
#define CGROUPS		"cgroups"
#define PORTS		"ports"
#define LOOPBACK	1
/* A container's published port: before DNAT on the way in, and after it on the way out. */
#define PRIORITY_IN	(-310)
#define PRIORITY_OUT	0
/* The data types of nft(8). */
#define TYPE_IPV4	7U
#define TYPE_IPV6	8U
#define TYPE_PORT	13U
#define TYPE_CGROUP	46U
#define TYPE_BITS	6

/* @out: in @chain, which gets the next rule, the address is the packets' source */
struct table {
	const struct conf_address *address;
	u32 size;
	const char *chain;
	bool out;
	struct nft_batch batch;
};

/* The key of OWN. Each port fills a register. */
struct flow {
	u16 local_port[2], remote_port[2];
	u8 remote[16];
};

struct sorting {
	struct table table;
	const struct barrier_parties *parties;
	bool abort_clients;
	u32 own;
	u16 port_count, port[BARRIER_LIST_MAX];
	u8 listening[(UINT16_MAX + 1) / 8];
};

static void table_init(struct table *table, const struct conf_address *address)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(address, text);
	for (char *colon = text; (colon = strchr(colon, ':')); )
		*colon = '_';	/* nft(8) reads no colon in a name */
	base_str_print(table->batch.table, sizeof(table->batch.table), "tocsin-%s", text);
	table->batch.family = address->family == 4 ? NFPROTO_IPV4 : NFPROTO_IPV6;
	table->address = address;
	table->size = address->family == 4 ? 4 : 16;
}

static u32 flow_size(const struct table *table)
{
	return (u32)offsetof(struct flow, remote) + table->size;
}

static void load_address(struct table *table, u32 word, bool source)
{
	u32 offset = table->size == 4 ? offsetof(struct iphdr, saddr) :
					offsetof(struct ip6_hdr, ip6_src);

	nft_load_payload(&table->batch, word, NFT_PAYLOAD_NETWORK_HEADER,
			 source ? offset : offset + table->size, table->size);
}

static void load_flow(struct table *table)
{
	nft_load_payload(&table->batch, 0, NFT_PAYLOAD_TRANSPORT_HEADER, table->out ? 0 : 2, 2);
	nft_load_payload(&table->batch, 1, NFT_PAYLOAD_TRANSPORT_HEADER, table->out ? 2 : 0, 2);
	load_address(table, 2, !table->out);
}

static void rule(struct table *table)
{
	nft_rule_begin(&table->batch, table->chain);
}

static void rule_protocol(struct table *table, u32 op, u8 protocol)
{
	rule(table);
	nft_load_meta(&table->batch, NFT_META_L4PROTO);
	nft_compare(&table->batch, op, &protocol, 1);
}

static void rule_tcp(struct table *table, u8 with, u8 without)
{
	rule_protocol(table, NFT_CMP_EQ, IPPROTO_TCP);
	nft_load_payload(&table->batch, 0, NFT_PAYLOAD_TRANSPORT_HEADER,
			 offsetof(struct tcphdr, th_flags), 1);
	nft_mask(&table->batch, with | without);
	nft_compare(&table->batch, NFT_CMP_EQ, &with, 1);
}

static void chain_begin(struct table *table, const char *chain, u32 hook, bool out)
{
	table->chain = chain;
	table->out = out;
	nft_chain_add(&table->batch, chain, hook, out ? PRIORITY_OUT : PRIORITY_IN);
	rule(table);
	load_address(table, 0, out);
	nft_compare(&table->batch, NFT_CMP_NEQ, table->address->byte, table->size);
	nft_verdict(&table->batch, NF_ACCEPT);
}

/* PORTS has the clients on this node whose connections are older than the barrier. */
static void ports_drop(struct table *table)
{
	rule_tcp(table, 0, TH_RST);
	nft_load_meta(&table->batch, NFT_META_OIF);
	nft_compare(&table->batch, NFT_CMP_EQ, &(u32){ LOOPBACK }, sizeof(u32));
	nft_load_payload(&table->batch, 0, NFT_PAYLOAD_TRANSPORT_HEADER, table->out ? 2 : 0, 2);
	nft_lookup(&table->batch, PORTS);
	nft_verdict(&table->batch, NF_DROP);
}

static void hosts_accept(struct table *table)
{
	rule(table);
	nft_load_meta(&table->batch, table->out ? NFT_META_OIF : NFT_META_IIF);
	nft_compare(&table->batch, NFT_CMP_EQ, &(u32){ LOOPBACK }, sizeof(u32));
	nft_verdict(&table->batch, NF_ACCEPT);
	rule(table);
	load_address(table, 0, !table->out);
	nft_lookup(&table->batch, EXEMPT);
	nft_verdict(&table->batch, NF_ACCEPT);
}

/* The end of a connection passes, without data, so that no side waits for a dead connection. */
static void chain_end(struct table *table)
{
	rule(table);
	load_flow(table);
	nft_lookup(&table->batch, OWN);
	nft_verdict(&table->batch, NF_ACCEPT);
	rule_tcp(table, TH_FIN, TH_PUSH);
	nft_verdict(&table->batch, NF_ACCEPT);
	rule_tcp(table, TH_RST, 0);
	nft_verdict(&table->batch, NF_ACCEPT);
	rule(table);
	nft_verdict(&table->batch, NF_DROP);
}

static void chain_in_add(struct table *table)
{
	u8 echo = table->size == 4 ? ICMP_ECHO : ICMP6_ECHO_REQUEST;

	chain_begin(table, "in", NF_INET_PRE_ROUTING, false);
	hosts_accept(table);
	/* Neighbour discovery, and errors for the node's own connections. */
	rule_protocol(table, NFT_CMP_EQ, table->size == 4 ? IPPROTO_ICMP : IPPROTO_ICMPV6);
	nft_load_payload(&table->batch, 0, NFT_PAYLOAD_TRANSPORT_HEADER, 0, 1);
	nft_compare(&table->batch, NFT_CMP_NEQ, &echo, 1);
	nft_verdict(&table->batch, NF_ACCEPT);
	/* OWN can have connections of a server that has died, and NFS clients reuse their port. */
	rule_tcp(table, TH_SYN, TH_ACK);
	nft_verdict(&table->batch, NF_DROP);
	chain_end(table);
}

/* A server that stops would answer the requests in its queue with errors. */
static void chain_out_add(struct table *table)
{
	chain_begin(table, "out", NF_INET_LOCAL_OUT, true);
	rule_tcp(table, TH_SYN, TH_ACK);
	load_flow(table);
	nft_remember(&table->batch, OWN);
	rule_protocol(table, NFT_CMP_EQ, IPPROTO_UDP);
	load_flow(table);
	nft_remember(&table->batch, OWN);
	rule_protocol(table, NFT_CMP_NEQ, IPPROTO_TCP);
	nft_verdict(&table->batch, NF_ACCEPT);
	ports_drop(table);
	hosts_accept(table);
	chain_end(table);
}

int barrier_open(void)
{
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_NETFILTER);

	return fd < 0 ? -errno : fd;
}

bool barrier_exists(int fd, const struct conf_address *address)
{
	struct table table;

	table_init(&table, address);
	return !nft_table_find(&table.batch, fd);
}

int barrier_add(int fd, const struct conf_address *address, const struct barrier_parties *parties)
{
	u32 type = address->family == 4 ? TYPE_IPV4 : TYPE_IPV6;
	struct table table;

	table_init(&table, address);
	nft_batch_begin(&table.batch);
	nft_table_add(&table.batch);
	nft_set_add(&table.batch, OWN, (TYPE_PORT << TYPE_BITS | TYPE_PORT) << TYPE_BITS | type,
		    flow_size(&table), NFT_SET_EVAL);
	nft_set_add(&table.batch, PORTS, TYPE_PORT, sizeof(u16), 0);
	nft_set_add(&table.batch, EXEMPT, type, table.size, 0);
	nft_elements_begin(&table.batch, EXEMPT);
	for (u16 i = 0; i < parties->host_count; i++)
		if (parties->host[i].family == address->family)
			nft_element_add(&table.batch, parties->host[i].byte, table.size);
	chain_in_add(&table);
	chain_out_add(&table);
	return nft_batch_commit(&table.batch, fd);
}

int barrier_add_cgroups(int fd, const struct conf_address *address,
			const struct barrier_parties *parties)
{
	struct table table;

	table_init(&table, address);
	nft_batch_begin(&table.batch);
	nft_set_add(&table.batch, CGROUPS, TYPE_CGROUP, sizeof(u64), 0);
	nft_elements_begin(&table.batch, CGROUPS);
	for (u16 i = 0; i < parties->cgroup_count; i++)
		nft_element_add(&table.batch, &parties->cgroup[i], sizeof(u64));
	chain_begin(&table, "within", NF_INET_LOCAL_OUT, false);
	for (u32 level = 1; level <= BARRIER_CGROUP_LEVELS; level++) {
		rule_tcp(&table, TH_SYN, TH_ACK);
		nft_load_cgroup(&table.batch, level);
		nft_lookup(&table.batch, CGROUPS);
		nft_verdict(&table.batch, NF_DROP);
	}
	ports_drop(&table);
	return nft_batch_commit(&table.batch, fd);
}

int barrier_remove(int fd, const struct conf_address *address)
{
	struct table table;

	table_init(&table, address);
	nft_batch_begin(&table.batch);
	nft_table_remove(&table.batch);
	return nft_batch_commit(&table.batch, fd);
}

static void listener_note(void *arg, const struct tcp_socket *found)
{
	struct sorting *sorting = arg;

	sorting->listening[found->local_port / 8] |= (u8)(1 << found->local_port % 8);
}

static void local_client_note(struct sorting *sorting, const struct tcp_socket *found)
{
	const struct barrier_parties *parties = sorting->parties;

	for (u16 i = 0; i < parties->cgroup_count && sorting->port_count < BARRIER_LIST_MAX; i++)
		if (parties->cgroup[i] == found->cgroup)
			sorting->port[sorting->port_count++] = htons(found->local_port);
}

/* Return: the connection is to be aborted. */
static bool connection_sort(void *arg, const struct tcp_socket *found)
{
	struct flow flow = { .local_port = { htons(found->local_port) },
			     .remote_port = { htons(found->remote_port) } };
	struct sorting *sorting = arg;
	bool accepted = sorting->listening[found->local_port / 8] & 1 << found->local_port % 8;

	if (conf_address_same(&found->remote, sorting->table.address)) {
		if (!accepted)
			local_client_note(sorting, found);
		return false;
	}
	if (!conf_address_same(&found->local, sorting->table.address))
		return false;
	for (u16 i = 0; i < sorting->parties->host_count; i++)
		if (conf_address_same(&found->remote, &sorting->parties->host[i]))
			return false;
	if (accepted)
		return sorting->abort_clients;
	memcpy(flow.remote, found->remote.byte, sizeof(flow.remote));
	if (sorting->own++ < BARRIER_LIST_MAX)
		nft_element_add(&sorting->table.batch, &flow, flow_size(&sorting->table));
	return false;
}

int barrier_sort_connections(int fd, const struct conf_address *address,
			     const struct barrier_parties *parties, bool abort_clients)
{
	struct sorting sorting = { .parties = parties, .abort_clients = abort_clients };
	int err = tcp_sockets_visit(true, listener_note, &sorting);

	if (err)
		return err;
	table_init(&sorting.table, address);
	nft_batch_begin(&sorting.table.batch);
	nft_elements_begin(&sorting.table.batch, OWN);
	err = tcp_sockets_abort_if(connection_sort, &sorting);
	nft_elements_begin(&sorting.table.batch, PORTS);
	for (u16 i = 0; i < sorting.port_count; i++)
		nft_element_add(&sorting.table.batch, &sorting.port[i], sizeof(u16));
	return nft_batch_commit(&sorting.table.batch, fd) ?: err;
}
