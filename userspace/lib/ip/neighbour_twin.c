// SPDX-License-Identifier: GPL-2.0-or-later
#include "neighbour_twin.h"

#include <arpa/inet.h>
#include <endian.h>
#include <gnutls/crypto.h>
#include <linux/filter.h>
#include <sys/socket.h>
#include <unistd.h>

#define MAGIC		0x54435457U	/* "TCTW" */
#define DIGEST_SIZE	32

/* Big-endian. */
struct frame {
	u32 magic;
	u16 node;
	u8 rank, step;
	u64 cluster, nonce, echo;
	u8 mac[16];
};

static_assert(sizeof(struct frame) == NEIGHBOUR_TWIN_SIZE, "as on the wire");

static bool sign(const struct frame *frame, const u8 *key, u8 digest[DIGEST_SIZE])
{
	return !gnutls_hmac_fast(GNUTLS_MAC_SHA256, key, BASE_KEY_SIZE, frame,
				 offsetof(struct frame, mac), digest);
}

void neighbour_twin_encode(const struct neighbour_twin *twin, const u8 key[BASE_KEY_SIZE],
			   u8 bytes[NEIGHBOUR_TWIN_SIZE])
{
	struct frame frame = {
		.magic = htobe32(MAGIC), .node = htobe16(twin->node), .rank = twin->rank,
		.step = twin->step, .cluster = htobe64(twin->cluster),
		.nonce = htobe64(twin->nonce), .echo = htobe64(twin->echo),
	};
	u8 digest[DIGEST_SIZE];

	if (sign(&frame, key, digest))
		memcpy(frame.mac, digest, sizeof(frame.mac));
	memcpy(bytes, &frame, sizeof(frame));
}

bool neighbour_twin_decode(const u8 *bytes, size_t size, const u8 key[BASE_KEY_SIZE],
			   struct neighbour_twin *twin)
{
	u8 digest[DIGEST_SIZE];
	struct frame frame;

	if (size < sizeof(frame))
		return false;
	memcpy(&frame, bytes, sizeof(frame));
	if (be32toh(frame.magic) != MAGIC || !sign(&frame, key, digest) ||
	    gnutls_memcmp(digest, frame.mac, sizeof(frame.mac)))
		return false;
	*twin = (struct neighbour_twin){
		.cluster = be64toh(frame.cluster), .nonce = be64toh(frame.nonce),
		.echo = be64toh(frame.echo), .node = be16toh(frame.node), .rank = frame.rank,
		.step = frame.step,
	};
	return true;
}

int neighbour_twin_open(u16 node)
{
	struct sock_filter code[] = {
		BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(struct frame, node)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, node, 0, 1),
		BPF_STMT(BPF_RET | BPF_K, UINT32_MAX),
		BPF_STMT(BPF_RET | BPF_K, 0),
	};
	struct sock_fprog program = { .len = sizeof(code) / sizeof(code[0]), .filter = code };
	int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK,
			htons(NEIGHBOUR_TWIN_TYPE)), err;

	if (fd < 0)
		return -errno;
	if (!setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof(program)))
		return fd;
	err = -errno;
	close(fd);
	return err;
}
