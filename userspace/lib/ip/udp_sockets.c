// SPDX-License-Identifier: GPL-2.0-or-later
#include "udp_sockets.h"
#include "nl_route.h"

#include <dirent.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <linux/inet_diag.h>
#include <linux/sock_diag.h>

#include <base/base.h>
#include <base/base_pidfd.h>

#define PORT_RANGE	"/proc/sys/net/ipv4/ip_local_port_range"
#define LIST_CHUNK	64
/* A server opens its listening sockets early, and may have a million others. */
#define DESCRIPTORS_MAX	1024

/* @low, @high: the ports that the kernel gives to clients */
struct listing {
	struct udp_socket *entry;
	int count;
	unsigned int low, high;
};

static struct udp_socket socket_of(const struct nlmsghdr *message)
{
	const struct inet_diag_msg *head = mnl_nlmsg_get_payload(message);
	const u32 *word = head->id.idiag_src;
	bool six = head->idiag_family == AF_INET6;
	bool mapped = six && !word[0] && !word[1] && word[2] == htonl(0xffff);
	struct udp_socket found = {
		.local.family = six && !mapped ? 6 : 4, .port = ntohs(head->id.idiag_sport),
		.inode = head->idiag_inode,
	};

	memcpy(found.local.byte, &word[mapped ? 3 : 0], found.local.family == 4 ? 4 : 16);
	return found;
}

static int socket_take(const struct nlmsghdr *message, void *context)
{
	struct udp_socket found = socket_of(message);
	struct listing *listing = context;

	if (found.port >= listing->low && found.port <= listing->high)
		return MNL_CB_OK;
	if (!(listing->count % LIST_CHUNK)) {
		void *longer = realloc(listing->entry,
				       (size_t)(listing->count + LIST_CHUNK) * sizeof(found));

		if (!longer)
			return MNL_CB_ERROR;
		listing->entry = longer;
	}
	listing->entry[listing->count++] = found;
	return MNL_CB_OK;
}

static int family_list(u8 family, struct listing *listing)
{
	u32 buffer[32];
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct inet_diag_req_v2 *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));

	request->nlmsg_type = SOCK_DIAG_BY_FAMILY;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
	head->sdiag_family = family;
	head->sdiag_protocol = IPPROTO_UDP;
	head->idiag_states = 1 << TCP_CLOSE;
	return nl_route_run_on(NETLINK_SOCK_DIAG, request, socket_take, listing);
}

int udp_servers_list(struct udp_socket **list)
{
	struct listing listing = { 0 };
	char *range;
	ssize_t length = base_file_read(PORT_RANGE, 64, &range);
	int err;

	if (length < 0)
		return (int)length;
	err = sscanf(range, "%u %u", &listing.low, &listing.high) == 2 ? 0 : -EINVAL;
	free(range);
	err = err ?: family_list(AF_INET, &listing) ?: family_list(AF_INET6, &listing);
	if (err) {
		free(listing.entry);
		return err;
	}
	*list = listing.entry;
	return listing.count;
}

/* Reading a link, unlike stat(), does not wait for a file system that hangs. */
static int descriptor_find(const struct udp_socket *socket, pid_t pid)
{
	char path[64], wanted[32], target[32];
	const struct dirent *entry;
	int found = -ENOENT;
	DIR *directory;

	base_str_print(path, sizeof(path), "/proc/%d/fd", (int)pid);
	base_str_print(wanted, sizeof(wanted), "socket:[%u]", socket->inode);
	directory = opendir(path);
	if (!directory)
		return -errno;
	for (int i = 0; found < 0 && i < DESCRIPTORS_MAX && (entry = readdir(directory)); i++) {
		ssize_t length = readlinkat(dirfd(directory), entry->d_name, target,
					    sizeof(target));

		if (length == (ssize_t)strlen(wanted) && !memcmp(target, wanted, (size_t)length))
			found = (int)strtoul(entry->d_name, NULL, 10);
	}
	closedir(directory);
	return found;
}

static bool has_option(int fd, int level, int name)
{
	int value = 0;
	socklen_t size = sizeof(value);

	return !getsockopt(fd, level, name, &value, &size) && value;
}

int udp_socket_learns_destination(const struct udp_socket *socket, pid_t pid)
{
	int number = descriptor_find(socket, pid), pidfd, fd, result;

	if (number < 0)
		return number;
	pidfd = pidfd_open(pid, 0);
	if (pidfd < 0)
		return -errno;
	fd = pidfd_getfd(pidfd, number, 0);
	result = fd < 0 ? -errno : has_option(fd, IPPROTO_IP, IP_PKTINFO) ||
		 has_option(fd, IPPROTO_IP, IP_RECVORIGDSTADDR) ||
		 has_option(fd, IPPROTO_IPV6, IPV6_RECVPKTINFO) ||
		 has_option(fd, IPPROTO_IPV6, IPV6_2292PKTINFO) ||
		 has_option(fd, IPPROTO_IPV6, IPV6_RECVORIGDSTADDR);
	if (fd >= 0)
		close(fd);
	close(pidfd);
	return result;
}
