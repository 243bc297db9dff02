// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_chain.h"

#include <bytes/bytes_sum.h>

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define BLOCK_MAX	65536

/* Where a block is. @image: NULL if no image has it; @kind: enum qcow2_cluster, or -errno */
struct block {
	const struct chain *image;
	int kind;
	u64 place;
};

bool chain_is_same_file(const struct stat *a, const struct stat *b)
{
	if (S_ISBLK(a->st_mode) && S_ISBLK(b->st_mode))
		return a->st_rdev == b->st_rdev;
	return a->st_mode && a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

bool chain_backing_path(const struct chain *image, char path[BASE_PATH_MAX])
{
	const char *name = image->header.backing, *slash = strrchr(image->path, '/');
	int directory = *name != '/' && slash ? (int)(slash + 1 - image->path) : 0;

	base_str_print(path, BASE_PATH_MAX, "%.*s%s", directory, image->path, name);
	return *name && name[strcspn(name, ":/")] != ':' && !strchr(name, '\n');
}

/* On NFS an open also renews the cached time of the last write. */
static int image_open(struct chain *image)
{
	int fd = open(image->path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	off_t size;

	image->header.fd = fd;
	if (fd < 0 || fstat(fd, &image->st))
		return -errno;
	/* Another node may have written to the device. */
	if (S_ISBLK(image->st.st_mode))
		posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
	if (!strcmp(image->format, "qcow2"))
		return qcow2_header_read(&image->header, fd);
	if (!image->raw)
		return -EOPNOTSUPP;
	size = lseek(fd, 0, SEEK_END);
	image->header.size = size < 0 ? 0 : (u64)size;
	return size < 0 ? -errno : 0;
}

/* A format is never guessed, because a guest can write any header to a raw disk. */
struct chain *chain_open(const char *format, const char *path, unsigned int depth)
{
	struct chain *image = calloc(1, sizeof(*image));
	char next[BASE_PATH_MAX];

	if (!image)
		return NULL;
	image->raw = !strcmp(format, "raw");
	base_str_copy(image->format, sizeof(image->format),
		      image->raw || !strcmp(format, "qcow2") ? format : "-");
	base_str_copy(image->path, sizeof(image->path), path);
	image->error = image_open(image);
	if (!image->error && depth > 1 && chain_backing_path(image, next))
		image->backing = chain_open(image->header.backing_format, next, depth - 1);
	return image;
}

void chain_close(struct chain *chain)
{
	if (!chain)
		return;
	chain_close(chain->backing);
	if (chain->header.fd >= 0)
		close(chain->header.fd);
	free(chain);
}

static u32 cluster_size_min(const struct chain *image, u32 size)
{
	for (; image; image = image->backing)
		if (!image->error && !image->raw && 1U << image->header.cluster_bits < size)
			size = 1U << image->header.cluster_bits;
	return size;
}

u32 chain_block_size(const struct chain *active, const struct chain *target)
{
	return cluster_size_min(active, cluster_size_min(target, BLOCK_MAX));
}

static struct block block_find(struct chain *image, u64 offset)
{
	for (; image; image = image->backing) {
		struct block block = { image, QCOW2_DATA, offset };

		if (image->error)
			block.kind = image->error;
		else if (offset >= image->header.size)
			break;
		else if (!image->raw)
			block.kind = qcow2_cluster_find(&image->header, offset, &block.place);
		if (block.kind == QCOW2_UNALLOCATED && *image->header.backing && !image->backing)
			block.kind = -EOPNOTSUPP;
		if (block.kind != QCOW2_UNALLOCATED)
			return block;
	}
	return (struct block){ .kind = QCOW2_ZERO };
}

static int block_read(const struct block *block, u8 *out, u32 size)
{
	if (block->kind == QCOW2_DATA)
		return qcow2_file_read(block->image->header.fd, out, size, block->place);
	memset(out, 0, size);
	return block->kind == QCOW2_ZERO ? 0 : -EOPNOTSUPP;
}

int chain_block_compare(struct chain *active, struct chain *target, u64 offset, u32 size, u32 *sum)
{
	const struct block own = block_find(active, offset), other = block_find(target, offset);
	static u8 own_data[BLOCK_MAX], other_data[BLOCK_MAX];
	int err;

	if (own.image && other.image ? chain_is_same_file(&own.image->st, &other.image->st) :
				       own.image == other.image)
		return CHAIN_SHARED;
	if (own.kind == QCOW2_ZERO && other.kind == QCOW2_ZERO)
		return CHAIN_SAME;
	/* Neither a block job nor a guest writes compressed clusters. */
	if (own.kind == QCOW2_DATA && other.kind == QCOW2_COMPRESSED)
		return CHAIN_UNCOPIED;
	err = block_read(&own, own_data, size) ?: block_read(&other, other_data, size);
	if (err)
		return err;
	if (!memcmp(own_data, other_data, size))
		return CHAIN_SAME;
	if (sum)
		*sum = bytes_fnv32(BYTES_FNV32_BASIS, other_data, size);
	return other.image == target || target->raw ? CHAIN_DIFFERS : CHAIN_UNCOPIED;
}
