// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_drill.h"
#include "cmservice.h"

#include <conf/conf_address.h>
#include <ip/udp_sockets.h>

#include <inttypes.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define PAUSE_NS	(100 * BASE_NS_PER_MS)
#define ANSWER_NS	(10 * BASE_NS_PER_S)
/* TCP's growing pauses between two SYNs would be measured as a part of the outage. */
#define CONNECT_US	500000
#define PACKETS_MAX	100

int service_drill_client(const char *probe)
{
	const struct service client = { .probe = probe, .probe_timeout_ns = ANSWER_NS };
	u64 begin_ns = base_clock_ns();
	char why[200];

	service_child_init();
	do {
		bool served = service_probe_within(&client, CONNECT_US, why, sizeof(why));

		printf("%c %" PRIu64 " %s\n", served ? '+' : '-',
		       (u64)((base_clock_ns() - begin_ns) / BASE_NS_PER_MS), served ? "" : why);
	} while (!fflush(stdout) && !service_wait(-1, base_clock_ns() + PAUSE_NS));
	return 1;
}

/* A raw socket of IPv4 delivers the IP header, too. Return: the packet was printed. */
static bool answer_print(int fd, const char *ports)
{
	struct sockaddr_storage from;
	socklen_t length = sizeof(from);
	char host[NI_MAXHOST], word[16];
	u8 packet[64];
	ssize_t size = recvfrom(fd, packet, sizeof(packet), 0, (struct sockaddr *)&from, &length);
	int at = size > 0 && from.ss_family == AF_INET ? 4 * (packet[0] & 15) : 0;

	if (size < at + 2)
		return false;
	base_str_print(word, sizeof(word), " %u ", packet[at] << 8 | packet[at + 1]);
	return strstr(ports, word) &&
	       !getnameinfo((struct sockaddr *)&from, length, host, sizeof(host), NULL, 0,
			    NI_NUMERICHOST) &&
	       printf("%s %u\n", host, packet[at] << 8 | packet[at + 1]) > 0;
}

int service_drill_answers(const char *ports)
{
	struct pollfd raw[] = {
		{ socket(AF_INET, SOCK_RAW | SOCK_NONBLOCK, IPPROTO_UDP), POLLIN, 0 },
		{ socket(AF_INET6, SOCK_RAW | SOCK_NONBLOCK, IPPROTO_UDP), POLLIN, 0 },
	};
	u64 end_ns = base_clock_ns() + ANSWER_NS + BASE_NS_PER_S;
	char words[1000];
	int count = 0;

	if (raw[0].fd < 0 && raw[1].fd < 0)
		return 1;
	base_str_print(words, sizeof(words), " %s ", ports);
	while (base_clock_ns() < end_ns && count < PACKETS_MAX) {
		poll(raw, 2, PAUSE_NS / BASE_NS_PER_MS);
		for (int i = 0; i < 2; i++)
			if (raw[i].revents && answer_print(raw[i].fd, words) && !count++)
				end_ns = base_clock_ns() + BASE_NS_PER_S;
	}
	return fflush(stdout) != 0;
}

static void destination_print(const struct udp_socket *socket, int count, char **pids)
{
	const struct conf_address any = { .family = socket->local.family };
	int learns = -ENOENT;

	if (!conf_address_same(&socket->local, &any))
		return;
	for (int i = 0; learns < 0 && i < count; i++)
		learns = udp_socket_learns_destination(socket, (pid_t)strtol(pids[i], NULL, 10));
	if (learns >= 0)
		printf("%u %d\n", socket->port, learns);
}

int service_drill_destinations(int count, char **pids)
{
	struct udp_socket *list = NULL;
	int sockets = udp_servers_list(&list);

	for (int i = 0; i < sockets; i++)
		destination_print(&list[i], count, pids);
	free(list);
	return sockets < 0 || fflush(stdout);
}
