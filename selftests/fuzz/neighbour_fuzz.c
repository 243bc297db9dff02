// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/ip/neighbour.c lib/ip/neighbour_[!pq]*.c
// libs: -lgnutls
/* Any bytes as an ARP packet, a neighbour advertisement and a twin's frame. */
#include <stdlib.h>

#include <ip/neighbour_twin.h>

#include "neighbour_link.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

/* The bytes are not signed; as the fields of a frame they pass, until one bit differs. */
static void twin_check(const u8 *data, size_t size)
{
	static const u8 key[BASE_KEY_SIZE] = { 1 };
	struct neighbour_twin in = { 0 }, out;
	u8 frame[NEIGHBOUR_TWIN_SIZE];

	if (neighbour_twin_decode(data, size, key, &out))
		abort();
	memcpy(&in, data, size < sizeof(in) ? size : sizeof(in));
	neighbour_twin_encode(&in, key, frame);
	if (!neighbour_twin_decode(frame, sizeof(frame), key, &out) || out.nonce != in.nonce ||
	    out.echo != in.echo || out.cluster != in.cluster || out.node != in.node)
		abort();
	frame[size % sizeof(frame)] ^= 1;
	if (neighbour_twin_decode(frame, sizeof(frame), key, &out))
		abort();
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	struct neighbour_claim arp = { 0 }, advert = { 0 };

	if (neighbour_arp_parse(data, size, &arp) && (size < 28 || arp.address.family != 4))
		abort();
	if (neighbour_advert_parse(data, size, &advert) &&
	    (size < 32 || advert.address.family != 6))
		abort();
	twin_check(data, size);
	return 0;
}
