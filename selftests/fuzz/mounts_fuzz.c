// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/storage/mounts*.c lib/storage/latency.c lib/base/base*.c
// libs: -lsystemd -lgnutls -ljansson
/* Any text as a list of mounts, of NFS volumes and of TCP connections. */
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
	struct mounts mounts;

	memcpy(text, data, size);
	text[size] = 0;
	as_tables(text, size);
	if (mounts_parse(&mounts, text))
		return 0;
	for (u32 i = 0; i < mounts.count; i++)
		if (!mounts_at(&mounts, mounts.entry[i].point))
			abort();
	for (u32 i = 0; i < mounts.count; i++) {
		mounts_is_bind_of(&mounts, &mounts.entry[i], mounts.entry[i].source);
		mounts_bind_kind(mounts.entry[i].super_options);
	}
	mounts_of_path(&mounts, "/a/b");
	mounts_free(&mounts);
	return 0;
}
