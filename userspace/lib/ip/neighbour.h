/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who has an address on a link: ARP (RFC 826, 5227) for IPv4, neighbour discovery
 * (RFC 4861) for IPv6.  Ethernet only; other links give -EAFNOSUPPORT.  Needs
 * CAP_NET_RAW.  Nothing here waits for an answer.
 */
#ifndef TOCSIN_NEIGHBOUR_H
#define TOCSIN_NEIGHBOUR_H

#include <conf/conf.h>

#define NEIGHBOUR_MAC		6
#define NEIGHBOUR_MAC_TEXT	18	/* "52:54:00:12:34:56" */
#define NEIGHBOUR_FILTER_MAX	1000

/* Somebody said on @link that @address is at @mac. @answer: to a question of ours. */
struct neighbour_claim {
	struct conf_address address;
	u32 link;
	u8 mac[NEIGHBOUR_MAC];
	bool answer;
};

/* Tell all hosts of @link that @address is here; it must be. 0 or -errno. */
int neighbour_announce(u32 link, const struct conf_address *address);

/*
 * Ask who has @address, as a host does that wants it: nobody's cache changes, and
 * this host's own answer is not provoked.  Claims follow.  0 or -errno.
 */
int neighbour_ask(u32 link, const struct conf_address *address);

/*
 * For frequent use: IPv4 goes through @arp_fd, of neighbour_open(4), because closing a packet
 * socket takes milliseconds.  A poll asks for @address from @own, an address of @link, or
 * like neighbour_ask() if that is NULL.  0 or -errno.
 */
int neighbour_announce_by(int arp_fd, u32 link, const struct conf_address *address);
int neighbour_poll(int arp_fd, u32 link, const struct conf_address *own,
		   const struct conf_address *address);

/* A non-blocking socket for the claims of IPv4 (@family 4) or IPv6 (6); -errno. */
int neighbour_open(u8 family);

/*
 * Let through claims of these IPv4 addresses only: a daemon must not wake for each ARP
 * packet of a large network. With more than NEIGHBOUR_FILTER_MAX all come. 0 or -errno.
 */
int neighbour_filter(int fd, const struct conf_address *address, u32 count);

/*
 * The next claim, on a socket of neighbour_open(@family). Return: 1; 0: something else
 * arrived; -EAGAIN: nothing more; -errno.
 */
int neighbour_read(int fd, u8 family, struct neighbour_claim *claim);

/* Is it the address of an interface of this host? Frames may come back. */
bool neighbour_mac_own(const u8 mac[NEIGHBOUR_MAC]);

void neighbour_mac_print(const u8 mac[NEIGHBOUR_MAC], char text[NEIGHBOUR_MAC_TEXT]);

#endif
