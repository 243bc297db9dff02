// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_pause.h"

#include <fcntl.h>
#include <stdatomic.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define STOPPED		(1ULL << 63)
#define GLANCE_NS	(100 * BASE_NS_PER_MS)

/**
 * struct pause - the file
 * @word: STOPPED and the time at which the clock stands; or else how far it is behind
 * @recovered_ns: on this clock
 * @purge: an enum base_purge; @why: written before it
 */
struct pause {
	_Atomic u64 word;
	_Atomic u64 recovered_ns;
	_Atomic u64 purge;
	char why[BASE_PURGE_WHY_MAX];
};

static struct pause *shared;
static const char *shared_path;

int base_pause_open(const char *path)
{
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600), err;
	void *memory;

	if (fd < 0)
		return -errno;
	/* A hole on a full file system would end in SIGBUS. */
	err = -posix_fallocate(fd, 0, sizeof(*shared));
	memory = mmap(NULL, sizeof(*shared), PROT_READ | PROT_WRITE, MAP_SHARED, err ? -1 : fd, 0);
	if (memory != MAP_FAILED) {
		shared = memory;
		shared_path = path;
	} else if (!err) {
		err = -errno;
	}
	close(fd);
	return err;
}

int base_pause_follow(void)
{
	int err = base_pause_open(BASE_PAUSE_FILE);

	if (!err)
		base_clock_replace(base_pause_clock_ns);
	return err;
}

bool base_pause_holds(void)
{
	return shared && shared->word & STOPPED;
}

u64 base_pause_clock_ns(void)
{
	static _Atomic u64 latest_ns;
	u64 word, now_ns, known_ns;

	if (!shared)
		return base_clock_machine_ns();
	/* This process may be frozen between the two readings. */
	do {
		word = shared->word;
		now_ns = word & STOPPED ? word & ~STOPPED : base_clock_machine_ns() - word;
	} while (word != shared->word);
	/* The clock stops at a time that cmcld has read a moment earlier. */
	known_ns = latest_ns;
	while (now_ns > known_ns && !atomic_compare_exchange_weak(&latest_ns, &known_ns, now_ns))
		continue;
	return now_ns > known_ns ? now_ns : known_ns;
}

u64 base_pause_wake_ns(u64 due_ns)
{
	u64 now_ns = base_pause_clock_ns();

	if (due_ns == UINT64_MAX || due_ns <= now_ns)
		return due_ns;
	return base_clock_machine_ns() + (base_pause_holds() ? GLANCE_NS : due_ns - now_ns);
}

bool base_pause_recovers(void)
{
	return base_pause_holds() || (shared && base_pause_clock_ns() < shared->recovered_ns);
}

void base_pause_set(bool paused)
{
	static u64 began_ns;
	u64 now_ns = base_pause_clock_ns(), machine_ns = base_clock_machine_ns();
	u64 length_ns = machine_ns - began_ns;

	if (!shared || paused == base_pause_holds())
		return;
	if (length_ns > BASE_RECOVERY_NS_MAX)
		length_ns = BASE_RECOVERY_NS_MAX;
	if (paused)
		began_ns = machine_ns;
	else if (now_ns + length_ns > shared->recovered_ns)
		shared->recovered_ns = now_ns + length_ns;
	shared->word = paused ? STOPPED | now_ns : machine_ns - now_ns;
	utimensat(AT_FDCWD, shared_path, NULL, 0);
}

void base_purge_set(enum base_purge state, const char *why)
{
	if (!shared)
		return;
	base_str_print(shared->why, sizeof(shared->why), "%s", why);
	shared->purge = state;
}

enum base_purge base_purge_state(void)
{
	return shared ? shared->purge : BASE_PURGE_NONE;
}

const char *base_purge_why(void)
{
	return shared ? shared->why : "";
}
