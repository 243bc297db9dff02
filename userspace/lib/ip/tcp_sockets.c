// SPDX-License-Identifier: GPL-2.0-or-later
#include "tcp_sockets.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <unistd.h>

#include <linux/inet_diag.h>
#include <linux/sock_diag.h>

#include <conf/conf_address.h>

#include "nl_route.h"

/* The application has closed, and the peer may not have heard of it. */
#define CLOSED		(1 << TCP_FIN_WAIT1 | 1 << TCP_CLOSING | 1 << TCP_LAST_ACK)
#define CONNECTED	(1 << TCP_ESTABLISHED | 1 << TCP_CLOSE_WAIT | CLOSED)
/* idiag_timer while nothing can be sent */
#define TIMER_PROBE	4
/* Packets count against it while they wait for ARP. */
#define SEND_BUFFER	(1024 * 1024)

struct visitor {
	void (*visit)(void *arg, const struct tcp_socket *found);
	void *arg;
};

struct chooser {
	bool (*choose)(void *arg, const struct tcp_socket *found);
	void *arg;
};

union endpoint {
	struct sockaddr_in6 six;
	struct sockaddr_in four;
	struct sockaddr any;
};

static struct conf_address address_of(u8 family, const u32 word[4])
{
	bool mapped = family == AF_INET6 && !word[0] && !word[1] && word[2] == htonl(0xffff);
	struct conf_address address = { .family = family == AF_INET || mapped ? 4 : 6 };

	if (address.family == 4)
		memcpy(address.byte, &word[mapped ? 3 : 0], 4);
	else
		memcpy(address.byte, word, 16);
	return address;
}

static struct tcp_socket socket_of(const struct nlmsghdr *message)
{
	const struct inet_diag_msg *head = mnl_nlmsg_get_payload(message);
	const struct nlattr *attr;
	struct tcp_socket found = {
		address_of(head->idiag_family, head->id.idiag_src),
		address_of(head->idiag_family, head->id.idiag_dst),
		ntohs(head->id.idiag_sport), ntohs(head->id.idiag_dport),
		.stuck = CLOSED & 1 << head->idiag_state &&
			 (head->idiag_timer == TIMER_PROBE || head->idiag_retrans),
		.orphan = CLOSED & 1 << head->idiag_state && !head->idiag_inode,
		.unread = head->idiag_rqueue, .unsent = head->idiag_wqueue,
	};

	mnl_attr_for_each(attr, message, sizeof(*head))
		if (mnl_attr_get_type(attr) == INET_DIAG_CGROUP_ID)
			found.cgroup = mnl_attr_get_u64(attr);
	return found;
}

static int socket_take(const struct nlmsghdr *message, void *context)
{
	const struct inet_diag_msg *head = mnl_nlmsg_get_payload(message);
	const struct visitor *visitor = context;
	const struct nlattr *attr;
	struct tcp_socket found = socket_of(message);

	visitor->visit(visitor->arg, &found);
	if (memcmp(found.local.byte, &in6addr_any, sizeof(in6addr_any)))
		return MNL_CB_OK;
	found.local.family = 4;
	mnl_attr_for_each(attr, message, sizeof(*head))
		if (mnl_attr_get_type(attr) == INET_DIAG_SKV6ONLY && !mnl_attr_get_u8(attr))
			visitor->visit(visitor->arg, &found);
	return MNL_CB_OK;
}

static int sockets_dump(u32 states, mnl_cb_t take, void *context)
{
	u32 buffer[32];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct inet_diag_req *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));

	/* Unlike SOCK_DIAG_BY_FAMILY, it finds both families in one pass over the hash table. */
	request->nlmsg_type = TCPDIAG_GETSOCK;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
	head->idiag_states = states;
	return nl_route_run_on(NETLINK_SOCK_DIAG, request, take, context);
}

int tcp_sockets_visit(bool listening, void (*visit)(void *arg, const struct tcp_socket *found),
		      void *arg)
{
	struct visitor visitor = { visit, arg };

	return sockets_dump(listening ? 1 << TCP_LISTEN : CONNECTED, socket_take, &visitor);
}

static int socket_abort(const struct nlmsghdr *message, void *context)
{
	const struct inet_diag_msg *found = mnl_nlmsg_get_payload(message);
	const struct tcp_socket connection = socket_of(message);
	const struct chooser *chooser = context;
	u32 buffer[32];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct inet_diag_req_v2 *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));

	if (!chooser->choose(chooser->arg, &connection))
		return MNL_CB_OK;
	request->nlmsg_type = SOCK_DESTROY;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_ACK;
	head->sdiag_family = found->idiag_family;
	head->sdiag_protocol = IPPROTO_TCP;
	head->id = found->id;
	/* ENOENT: it has been closed meanwhile. */
	errno = -nl_route_run_on(NETLINK_SOCK_DIAG, request, NULL, NULL);
	return !errno || errno == ENOENT ? MNL_CB_OK : MNL_CB_ERROR;
}

int tcp_sockets_abort_if(bool (*choose)(void *arg, const struct tcp_socket *found), void *arg)
{
	struct chooser chooser = { choose, arg };

	return sockets_dump(CONNECTED, socket_abort, &chooser);
}

static bool leads_to(void *address, const struct tcp_socket *found)
{
	return conf_address_same(&found->remote, address);
}

int tcp_sockets_abort_to(const struct conf_address *remote)
{
	struct conf_address address = *remote;
	struct chooser chooser = { leads_to, &address };

	/* A socket whose peer has closed needs no waking, and may have unread data. */
	return sockets_dump(1 << TCP_ESTABLISHED | 1 << TCP_SYN_SENT, socket_abort, &chooser);
}

static union endpoint endpoint_of(const struct conf_address *address)
{
	union endpoint end = { .six.sin6_family = address->family == 4 ? AF_INET : AF_INET6 };

	if (address->family == 4)
		memcpy(&end.four.sin_addr, address->byte, 4);
	else
		memcpy(&end.six.sin6_addr, address->byte, 16);
	return end;
}

int tcp_tickle_open(const struct conf_address *local)
{
	union endpoint end = endpoint_of(local);
	int fd = socket(end.any.sa_family, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_TCP);
	int size = SEND_BUFFER, err;

	if (fd < 0)
		return -errno;
	setsockopt(fd, SOL_SOCKET, SO_SNDBUFFORCE, &size, sizeof(size));
	if (!bind(fd, &end.any, sizeof(end)))
		return fd;
	err = -errno;
	close(fd);
	return err;
}

static u32 words_sum(const void *data, size_t size)
{
	const u8 *byte = data;
	u32 sum = 0;

	for (size_t i = 0; i < size; i += 2)
		sum += (u32)(byte[i] << 8 | byte[i + 1]);
	return sum;
}

int tcp_tickle_send(int fd, const struct tcp_socket *connection)
{
	union endpoint end = endpoint_of(&connection->remote);
	struct tcphdr head = {
		.th_sport = htons(connection->local_port),
		.th_dport = htons(connection->remote_port),
		.th_off = sizeof(head) / 4, .th_flags = TH_ACK, .th_win = htons(1024),
	};
	/* The pseudo-headers of both families add up in the same way. */
	u32 sum = words_sum(connection->local.byte, 16) + words_sum(connection->remote.byte, 16) +
		  IPPROTO_TCP + (u32)sizeof(head) + words_sum(&head, sizeof(head));

	while (sum >> 16)
		sum = (sum & 0xffff) + (sum >> 16);
	head.th_sum = htons((u16)~sum);
	return sendto(fd, &head, sizeof(head), 0, &end.any, sizeof(end)) < 0 ? -errno : 0;
}
