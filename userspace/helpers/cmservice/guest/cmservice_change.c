// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_change.h"
#include "cmservice.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILES_MAX	16
#define STAMP_DIGITS	16
#define NAME_EVENTS	(IN_CREATE | IN_DELETE | IN_MOVE | IN_DELETE_SELF | IN_MOVE_SELF)
/* inotify misses writes through a memory mapping, and its instances may be used up. */
#define POLL_NS		(2 * BASE_NS_PER_S)
/* Two writes within one tick of the kernel's clock leave the same time in the inode. */
#define TICK_NS		(10 * BASE_NS_PER_MS)

/* Watches the file, or the nearest directory above it that exists. */
static void watch_add(int inotify, const char *file)
{
	u32 events = NAME_EVENTS | IN_MODIFY | IN_ATTRIB;
	char path[BASE_PATH_MAX];

	base_str_copy(path, sizeof(path), file);
	while (inotify_add_watch(inotify, path, events | IN_MASK_ADD) < 0 && strrchr(path, '/')) {
		*strrchr(path, '/') = '\0';
		events = NAME_EVENTS;
	}
}

static void stamp_write(char out[STAMP_DIGITS + 1], const char *path)
{
	struct stat st;
	u64 stamp = 0;

	if (!stat(path, &st))
		stamp = ((u64)st.st_ctim.tv_sec * BASE_NS_PER_S + (u64)st.st_ctim.tv_nsec) ^
			(u64)st.st_ino << 32;
	base_str_print(out, STAMP_DIGITS + 1, "%016" PRIx64, stamp);
}

static u64 earlier(u64 a_ns, u64 b_ns)
{
	return a_ns < b_ns ? a_ns : b_ns;
}

int service_change_await(int count, char *const *word)
{
	char stamp[FILES_MAX * STAMP_DIGITS + 1] = "", known[sizeof(stamp)] = "", events[4096];
	int files = count / 2 - 1, inotify;
	u64 timeout_ms, delay_ms[FILES_MAX], end_ns;
	bool valid = files > 0 && files <= FILES_MAX && !(count % 2) &&
		     !base_str_u64(word[1], 0, INT32_MAX, &timeout_ms);

	for (int i = 0; valid && i < files; i++)
		valid = !base_str_u64(word[2 + 2 * i], 0, INT32_MAX, &delay_ms[i]);
	if (!valid) {
		fputs("usage: cmservice --await-change STAMP MS {MS PATH}...\n", stderr);
		return 2;
	}
	base_str_copy(known, sizeof(known), word[0]);
	inotify = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	end_ns = base_clock_ns() + timeout_ms * BASE_NS_PER_MS;
	for (;;) {
		u64 now_ns = base_clock_ns();

		for (int i = 0, at = 0; i < files; i++, at += STAMP_DIGITS) {
			watch_add(inotify, word[3 + 2 * i]);
			stamp_write(stamp + at, word[3 + 2 * i]);
			if (memcmp(stamp + at, known + at, STAMP_DIGITS))
				end_ns = earlier(end_ns, now_ns + delay_ms[i] * BASE_NS_PER_MS);
		}
		service_wait(-1, base_clock_ns() + TICK_NS);
		if (now_ns >= end_ns)
			break;
		service_wait(inotify, earlier(end_ns, now_ns + POLL_NS));
		while (read(inotify, events, sizeof(events)) > 0)
			;
	}
	if (inotify >= 0)
		close(inotify);
	return puts(stamp) < 0;
}
