/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This node's UDP servers (sock_diag), and from which address they answer. */
#ifndef TOCSIN_UDP_SOCKETS_H
#define TOCSIN_UDP_SOCKETS_H

#include <conf/conf.h>

#include <sys/types.h>

/* @local: all zeros for all addresses; an IPv4-mapped address is given as IPv4 */
struct udp_socket {
	struct conf_address local;
	u16 port;
	u32 inode;
};

/*
 * Lists the sockets that are not connected, and whose port the kernel would not give to a client.
 * The caller frees @list. Return: how many, or -errno.
 */
int udp_servers_list(struct udp_socket **list);

/**
 * udp_socket_learns_destination - does the server ask to which address each datagram was sent?
 * @pid: a process that may hold @socket
 * Only a server that does so, by IP_PKTINFO or the like, can answer from that address.
 * Return: 1 or 0; -ENOENT: the process does not hold the socket; another -errno.
 */
int udp_socket_learns_destination(const struct udp_socket *socket, pid_t pid);

#endif
