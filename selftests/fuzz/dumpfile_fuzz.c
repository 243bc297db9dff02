// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: cmd/crash/dumpfile*.c
/*
 * Any bytes as a flattened dump, once as they are and once behind a good file header.  What
 * is taken must read as the file that its records make when they are written one by one.
 */
#include <endian.h>
#include <sys/mman.h>
#include "dumpfile.h"
#include <unistd.h>

#include "must.h"

#define HEADER	4096
/* Beyond that an offset is read, but not compared. */
#define IMAGE	65536

static u8 image[IMAGE], got[IMAGE];

/* The plain reading of the format: seek, write, next. Return: up to where it goes. */
static u64 unflatten(const u8 *data, size_t size)
{
	u64 end = 0;
	size_t at = HEADER;

	memset(image, 0, sizeof(image));
	while (size >= 16 && at <= size - 16) {
		u64 head[2], offset, length, i;

		memcpy(head, data + at, sizeof(head));
		offset = be64toh(head[0]);
		length = be64toh(head[1]);
		at += 16;
		if (offset == ~0ULL)
			break;
		if (length > size - at)
			length = size - at;
		for (i = 0; i < length && offset + i < IMAGE; i++)
			image[offset + i] = data[at + i];
		if (length && offset + length > end)
			end = offset + length;
		at += length;
	}
	return end;
}

static void take(int fd, const u8 *data, size_t size, size_t piece)
{
	struct dumpfile *file;
	u64 end, at;

	must(ftruncate(fd, 0) == 0 && pwrite(fd, data, size, 0) == (ssize_t)size);
	if (dumpfile_open(fd, &file))
		return;
	if (size >= HEADER && !memcmp(data, "makedumpfile\0\0\0", 16)) {
		end = unflatten(data, size);
		must(dumpfile_size(file) == end);
		end = end < IMAGE ? end : IMAGE;
		for (at = 0; at < end; at += piece) {
			size_t want = piece < end - at ? piece : end - at;

			must(dumpfile_read(file, got, want, at) == (ssize_t)want);
			must(!memcmp(got, image + at, want));
		}
		must(dumpfile_read(file, got, 1, dumpfile_size(file)) == 0);
	}
	dumpfile_close(file);
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	static u8 whole[HEADER + 65536] = "makedumpfile";
	static int fd = -1;

	if (fd < 0)
		fd = memfd_create("dump", MFD_CLOEXEC);
	must(fd >= 0);
	if (!size || size > sizeof(whole) - HEADER)
		return 0;
	take(fd, data, size, 4096);
	whole[23] = 1;
	whole[31] = 1;
	memcpy(whole + HEADER, data, size);
	take(fd, whole, HEADER + size, 1 + data[size - 1] * 16U);
	return 0;
}
