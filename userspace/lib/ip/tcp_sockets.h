/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This node's TCP sockets (sock_diag), and tickles for connections that it does not have. */
#ifndef TOCSIN_TCP_SOCKETS_H
#define TOCSIN_TCP_SOCKETS_H

#include <conf/conf.h>

/*
 * IPv4-mapped addresses are given as IPv4, and padded with zeros. A listener on :: that also
 * accepts IPv4 is visited a second time, with 0.0.0.0.
 */
struct tcp_socket {
	struct conf_address local, remote;
	u16 local_port, remote_port;
	u64 cgroup;		/* the id; 0: not known */
	bool stuck;		/* its program has closed it, and the rest does not arrive */
	bool orphan;		/* no program has it any more, and the kernel sends the rest */
	bool unread;		/* a connection has data that its program has not read yet */
	bool unsent;		/* it has data that the peer has not acknowledged yet */
};

/* Visits the @listening sockets, or those whose peer may still wait for data. 0 or -errno. */
int tcp_sockets_visit(bool listening, void (*visit)(void *arg, const struct tcp_socket *found),
		      void *arg);

/*
 * Aborts this node's open connections to @remote; their programs get ECONNABORTED. Needs
 * CAP_NET_ADMIN. 0 or -errno; -EOPNOTSUPP: the kernel lacks CONFIG_INET_DIAG_DESTROY.
 */
int tcp_sockets_abort_to(const struct conf_address *remote);
/* The same for the chosen ones among those whose peer may still wait. The peer gets a reset. */
int tcp_sockets_abort_if(bool (*choose)(void *arg, const struct tcp_socket *found), void *arg);

/* A raw socket for tickles from @local, or -errno. Needs CAP_NET_RAW. Close it after use. */
int tcp_tickle_open(const struct conf_address *local);

/*
 * Sends an ACK with the sequence number 0. The peer answers with its real numbers (RFC 9293,
 * 3.10.7.4), and the kernel resets the connection unless it has it. 0 or -errno.
 */
int tcp_tickle_send(int fd, const struct tcp_socket *connection);

#endif
