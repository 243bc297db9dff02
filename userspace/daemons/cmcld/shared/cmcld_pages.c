// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_pages.h"

#include <errno.h>
#include <stdint.h>
#include <sys/mman.h>
#include <unistd.h>

static bool locked;

int cmcld_pages_lock(void)
{
	if (mlockall(MCL_CURRENT | MCL_FUTURE))
		return -errno;
	locked = true;
	return 0;
}

void *cmcld_pages_map(size_t size)
{
	/* MCL_FUTURE would populate an accessible mapping at once. */
	void *start = mmap(NULL, size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	if (start == MAP_FAILED)
		return NULL;
	/* If this fails, the whole mapping becomes resident, which only costs memory. */
	if (locked)
		mlock2(start, size, MLOCK_ONFAULT);
	if (!mprotect(start, size, PROT_READ | PROT_WRITE))
		return start;
	munmap(start, size);
	return NULL;
}

void cmcld_pages_unmap(void *start, size_t size)
{
	if (start)
		munmap(start, size);
}

int cmcld_pages_populate(const void *start, size_t size)
{
	return locked && size && mlock(start, size) ? -errno : 0;
}

void cmcld_pages_release(void *start, size_t size)
{
	size_t page = (size_t)sysconf(_SC_PAGESIZE), skipped = -(uintptr_t)start % page;

	if (!locked || size < skipped + page)
		return;
	start = (char *)start + skipped;
	size = (size - skipped) / page * page;
	/* The kernel does not discard locked pages. */
	munlock(start, size);
	madvise(start, size, MADV_DONTNEED);
	if (mlock2(start, size, MLOCK_ONFAULT))
		mlock(start, size);
}
