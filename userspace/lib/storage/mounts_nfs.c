// SPDX-License-Identifier: GPL-2.0-or-later
#include "mounts_nfs.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>

#define LINE_BYTES	512

/* "v3 c0a80a64  801 0:44 8:0 no": version, address, port, device (fs/nfs/client.c) */
bool mounts_nfs_find(FILE *volumes, unsigned int major, unsigned int minor,
		     struct mounts_server *server)
{
	char line[LINE_BYTES], address[33];
	unsigned int port, its_major, its_minor;

	while (fgets(line, sizeof(line), volumes)) {
		size_t bytes;

		if (sscanf(line, "v%*u %32s %4x %9u:%9u", address, &port, &its_major,
			   &its_minor) != 4 || its_major != major || its_minor != minor)
			continue;
		bytes = strlen(address) == 8 ? 4 : 16;
		*server = (struct mounts_server){ .port = (u16)port };
		if (!base_hex_read(address, server->address, bytes))
			server->family = bytes == 4 ? AF_INET : AF_INET6;
		return true;
	}
	return false;
}

/* The table prints an address as 32-bit words in the host's byte order. */
static void peer_print(const struct mounts_server *server, char out[40])
{
	size_t words = server->family == AF_INET ? 1 : 4;

	for (size_t i = 0; i < words; i++) {
		u32 word;

		memcpy(&word, server->address + 4 * i, sizeof(word));
		base_str_print(out + 8 * i, 9, "%08X", word);
	}
	base_str_print(out + 8 * words, 6, ":%04X", server->port);
}

/* number: local remote state tx_queue:rx_queue timer:expires retransmits ... */
struct mounts_backlog mounts_nfs_backlog(FILE *table, const struct mounts_server *server)
{
	struct mounts_backlog worst = { 0 };
	char line[LINE_BYTES], wanted[40], peer[40];
	unsigned int state, queued, timeouts;

	peer_print(server, wanted);
	while (fgets(line, sizeof(line), table)) {
		/* A SYN or a FIN counts as one byte. */
		if (sscanf(line, "%*s %*s %39s %2x %8x:%*s %*s %8x", peer, &state, &queued,
			   &timeouts) != 4 || strcmp(peer, wanted) || queued <= 1)
			continue;
		worst.unsent = true;
		worst.closed |= state != TCP_ESTABLISHED;
		if (timeouts > worst.timeouts)
			worst.timeouts = timeouts;
	}
	return worst;
}
