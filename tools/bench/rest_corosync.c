// SPDX-License-Identifier: GPL-2.0-or-later
/* Preloaded into corosync, so that many of them can run in one machine. */
#include <dlfcn.h>
#include <err.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <unistd.h>

#define PAGE		4096
#define LARGE_CALLOC	(16 << 10)
#define LARGE_MEMSET	(1 << 20)
#define POLLS_MAX	8
#define SPIN_FILE	"/tmp/spin"

void *__libc_calloc(size_t count, size_t size);

static const volatile char *spin;

static void __attribute__((constructor)) spin_map(void)
{
	int fd = open(SPIN_FILE, O_RDONLY);

	spin = mmap(NULL, 1, PROT_READ, MAP_SHARED, fd, 0);
	if (spin == MAP_FAILED)
		err(1, SPIN_FILE);
	close(fd);
}

/*
 * libqb rounds its timeouts down to milliseconds and polls for the remainder.  That takes a
 * fixed time, not a number of instructions, so it is only allowed while SPIN_FILE holds 1.
 * Polling also begins when a packet arrives in a timer's last millisecond.
 */
int epoll_wait(int fd, struct epoll_event *events, int count, int timeout_ms)
{
	static __thread unsigned int empty_polls;
	bool waits = timeout_ms > 0 || (!timeout_ms && empty_polls >= POLLS_MAX);
	int ready;

	timeout_ms += waits && *spin != '1';
	ready = epoll_pwait(fd, events, count, timeout_ms, NULL);
	empty_polls = ready || timeout_ms ? 0 : empty_polls + 1;
	return ready;
}

/* Pages that are never used need no memory. The machine has no swap. */
int mlockall(int flags)
{
	return 0;
}

/* corosync clears large buffers when it starts. Let the kernel clear the pages that get used. */
static bool clear_lazily(char *block, size_t size)
{
	size_t head = -(uintptr_t)block % PAGE, pages = (size - head) / PAGE * PAGE;

	/* The first call fails unless the memory is private and anonymous. */
	if (madvise(block + head, pages, MADV_FREE) || madvise(block + head, pages, MADV_DONTNEED))
		return false;
	explicit_bzero(block, head);
	explicit_bzero(block + head + pages, size - head - pages);
	return true;
}

void *calloc(size_t count, size_t size)
{
	void *block;

	if (count * size < LARGE_CALLOC)
		return __libc_calloc(count, size);
	block = reallocarray(NULL, count, size);
	if (block && !clear_lazily(block, count * size))
		explicit_bzero(block, count * size);
	return block;
}

void *memset(void *block, int byte, size_t size)
{
	static void *(*real)(void *, int, size_t);

	if (size >= LARGE_MEMSET && !byte && clear_lazily(block, size))
		return block;
	if (!real)
		real = dlsym(RTLD_NEXT, "memset");
	return real(block, byte, size);
}
