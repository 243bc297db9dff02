// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: helpers/cmservice/guest/cmservice_qcow2.c
/* Any bytes as a qcow2 image. A guest can write any header to a raw disk beside other images. */
#include "cmservice_qcow2.h"
#include "must.h"

#include <sys/mman.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	int fd = memfd_create("image", 0);
	struct qcow2 image;
	u64 place;

	must(write(fd, data, size) == (ssize_t)size);
	if (!qcow2_header_read(&image, fd)) {
		u64 cluster = 1ULL << image.cluster_bits;

		must(memchr(image.backing, 0, sizeof(image.backing)));
		must(memchr(image.backing_format, 0, sizeof(image.backing_format)));
		for (u64 offset = image.size; offset; offset /= 3)
			if (qcow2_cluster_find(&image, offset, &place) == QCOW2_DATA)
				must(place > offset % cluster && place % 512 == offset % 512);
	}
	close(fd);
	return 0;
}
