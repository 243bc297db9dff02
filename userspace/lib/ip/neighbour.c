// SPDX-License-Identifier: GPL-2.0-or-later
#include "neighbour_link.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netpacket/packet.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <unistd.h>

int neighbour_link_mac(int fd, u32 link, u8 mac[NEIGHBOUR_MAC])
{
	struct ifreq request = { .ifr_ifindex = (int)link };

	if (ioctl(fd, SIOCGIFNAME, &request) || ioctl(fd, SIOCGIFHWADDR, &request))
		return -errno;
	if (request.ifr_hwaddr.sa_family != ARPHRD_ETHER)
		return -EAFNOSUPPORT;
	memcpy(mac, request.ifr_hwaddr.sa_data, NEIGHBOUR_MAC);
	return 0;
}

int neighbour_announce_by(int arp_fd, u32 link, const struct conf_address *address)
{
	return address->family == 4 ? neighbour_arp_announce(arp_fd, link, address) :
				      neighbour_advert_announce(link, address);
}

int neighbour_poll(int arp_fd, u32 link, const struct conf_address *own,
		   const struct conf_address *address)
{
	return address->family == 4 ? neighbour_arp_ask(arp_fd, link, own, address) :
				      neighbour_advert_ask(link, address);
}

/* Through a socket that receives nothing. */
static int arp_once(u32 link, const struct conf_address *address, bool ask)
{
	int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), err;

	if (fd < 0)
		return -errno;
	err = ask ? neighbour_arp_ask(fd, link, NULL, address) :
		    neighbour_arp_announce(fd, link, address);
	close(fd);
	return err;
}

int neighbour_announce(u32 link, const struct conf_address *address)
{
	return address->family == 4 ? arp_once(link, address, false) :
				      neighbour_advert_announce(link, address);
}

int neighbour_ask(u32 link, const struct conf_address *address)
{
	return address->family == 4 ? arp_once(link, address, true) :
				      neighbour_advert_ask(link, address);
}

int neighbour_open(u8 family)
{
	return family == 4 ? neighbour_arp_open() : neighbour_advert_open();
}

int neighbour_read(int fd, u8 family, struct neighbour_claim *claim)
{
	memset(claim, 0, sizeof(*claim));
	return family == 4 ? neighbour_arp_read(fd, claim) : neighbour_advert_read(fd, claim);
}

bool neighbour_mac_own(const u8 mac[NEIGHBOUR_MAC])
{
	struct ifaddrs *all;
	bool own = false;

	if (getifaddrs(&all))
		return false;
	for (const struct ifaddrs *at = all; at && !own; at = at->ifa_next) {
		const struct sockaddr_ll *link = (const struct sockaddr_ll *)at->ifa_addr;

		own = link && link->sll_family == AF_PACKET &&
		      link->sll_halen == NEIGHBOUR_MAC &&
		      !memcmp(link->sll_addr, mac, NEIGHBOUR_MAC);
	}
	freeifaddrs(all);
	return own;
}

void neighbour_mac_print(const u8 mac[NEIGHBOUR_MAC], char text[NEIGHBOUR_MAC_TEXT])
{
	snprintf(text, NEIGHBOUR_MAC_TEXT, "%02x:%02x:%02x:%02x:%02x:%02x", mac[0], mac[1],
		 mac[2], mac[3], mac[4], mac[5]);
}
