// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/storage/mounts*.c lib/storage/latency.c lib/base/base*.c
// libs: -lsystemd -lgnutls -ljansson -lmount
/* Any text as options of mount, as statistics, and as a list of NFS volumes or TCP connections. */
#include <stdlib.h>
#include <string.h>

#include <storage/latency.h>
#include <storage/mounts.h>
#include <storage/mounts_nfs.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

static void as_tables(char *text, size_t size)
{
	FILE *file = size ? fmemopen(text, size, "r") : NULL;
	struct mounts_server server = { 0 };
	struct latency latency = { .sampled_ns = 1 };

	if (!file)
		return;
	mounts_nfs_find(file, 0, 44, &server);
	rewind(file);
	mounts_nfs_backlog(file, &server);
	rewind(file);
	latency_sample_nfs(&latency, file, "/a");
	latency_sample_disk(&latency, text);
	fclose(file);
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	char *text = malloc(size + 1);

	memcpy(text, data, size);
	text[size] = 0;
	as_tables(text, size);
	mounts_bind_kind(text);
	free(text);
	return 0;
}
