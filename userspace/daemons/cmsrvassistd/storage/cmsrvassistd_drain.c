// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * An unmount can succeed while the file system lives on: through another mount, in another
 * namespace, after a lazy unmount, or, with NFS, by the requests of processes that were killed.
 * Its writes would then reach the storage after another node has started the package.
 */
#include "cmsrvassistd_drain.h"
#include "cmsrvassistd_holders.h"
#include "cmsrvassistd_namespace.h"
#include "cmsrvassistd_trace.h"
#include "cmsrvassistd_unmount.h"
#include "cmsrvassistd_users.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>

#include <fcntl.h>
#include <linux/limits.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define ROUNDS_MAX	5	/* of a second each, in which nothing changes */
#define GLANCE_MS	100
#define GLANCES		10

/**
 * struct drain - one file system
 * @end: its users may be killed, and its other mounts taken away
 * @other: a path of a mount that it still has, "": none; @holder: that mount, for people
 * @user: the process that was last seen to use it, "": none
 */
struct drain {
	const struct assistd_volume *volume;
	struct assistd_trace trace;
	u64 retries;
	bool end;
	int fd;
	char other[PATH_MAX + 32];
	char holder[140];
	char user[ASSISTD_USER_MAX];
};

static bool is_of_it(const struct drain *drain, const struct mount_entry *entry)
{
	if (drain->trace.device)
		return assistd_trace_device(entry) == drain->trace.device;
	return entry->major == drain->trace.major && entry->minor == drain->trace.minor;
}

/* An NFS mount at another place may be somebody else's mount of the same export. */
static void copy_end(pid_t pid, const struct mount_entry *entry, void *arg)
{
	struct drain *drain = arg;
	bool copy = drain->trace.device || !strcmp(entry->point, drain->volume->directory);

	if (!is_of_it(drain, entry))
		return;
	if (copy && drain->end && assistd_namespace_detach(pid, entry)) {
		assistd_work_say(drain->fd, "umount %s in the mount namespace of process %d",
				 entry->point, pid);
		return;
	}
	base_str_print(drain->other, sizeof(drain->other), "/proc/%d/root%s", pid, entry->point);
	base_str_print(drain->holder, sizeof(drain->holder), "%.80s in the mount namespace of "
		       "process %d", entry->point, pid);
}

/* Takes away the mounts that it can, and notes one that stays. */
static int mounts_end(struct drain *drain)
{
	int code = ASSISTD_EXIT_DONE;
	struct mounts mounts;

	drain->other[0] = drain->holder[0] = 0;
	if (mounts_read(&mounts, "/proc/self/mountinfo"))
		return ASSISTD_EXIT_FAILED;
	for (u32 i = mounts.count; !code && i--; ) {
		const struct mount_entry *entry = &mounts.entry[i];

		if (!is_of_it(drain, entry))
			continue;
		if (drain->trace.device)
			code = assistd_volume_unmount_tree(drain->volume, entry->id, drain->retries,
							   drain->fd);
		else
			base_str_print(drain->other, sizeof(drain->other), "%s", entry->point);
	}
	mounts_free(&mounts);
	if (!code && !drain->other[0])
		assistd_namespaces_visit(copy_end, drain);
	return code;
}

/* btrfs shows other numbers to stat() than in the mount table. */
static unsigned int users_end(struct drain *drain)
{
	const struct assistd_used used = {
		.device = makedev(drain->trace.major, drain->trace.minor), .kind = S_IFDIR,
		.name = drain->volume->directory, .last = drain->user };

	drain->user[0] = 0;
	if (drain->trace.device && drain->trace.device != used.device)
		return 0;
	return assistd_users_end(&used, drain->end, drain->fd);
}

static int give_up(const struct drain *drain)
{
	const char *how = drain->user[0] ? " by " : drain->holder[0] ? " as " :
			  ": after a lazy unmount, or in a mount namespace without processes";

	assistd_work_say(drain->fd, "%s is unmounted, but its file system is still in use%s%s",
			 drain->volume->directory, how,
			 drain->user[0] ? drain->user : drain->holder);
	return ASSISTD_EXIT_FAILED;
}

/* ---- a block device: the superblock claims it until its last write has ended ---- */

static bool device_claimed(const char *directory)
{
	char real[PATH_MAX], path[PATH_MAX];

	if (!realpath(directory, real))
		return false;
	base_str_print(path, sizeof(path), "/dev%s", strrchr(real, '/'));
	return assistd_work_claimed(path);
}

static int device_drain(struct drain *drain)
{
	unsigned int rounds = 0;
	char directory[64];

	base_str_print(directory, sizeof(directory), "/sys/dev/block/%u:%u",
		       major(drain->trace.device), minor(drain->trace.device));
	while (assistd_trace_device_stays(&drain->trace) && device_claimed(directory)) {
		struct assistd_requests before = assistd_work_requests(directory), after;
		bool held;

		if (rounds == ROUNDS_MAX)
			return give_up(drain);
		if (mounts_end(drain))
			return ASSISTD_EXIT_FAILED;
		if (!device_claimed(directory))
			break;
		held = users_end(drain) || drain->holder[0];
		assistd_work_pause();
		/* Without a holder it may be writing back, for as long as that takes. */
		after = assistd_work_requests(directory);
		rounds += held || (after.written == before.written && !after.pending);
	}
	return ASSISTD_EXIT_DONE;
}

/* ---- NFS: the superblock outlives its last request, and a socket may outlive both ---- */

/*
 * A superblock that other mounts share never ends. Its dirty pages are written, and new requests
 * are sent behind those that the package has left, twice.
 */
static bool server_has_answered(const char *path)
{
	struct statfs st;
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	bool answered = fd >= 0;

	for (int i = 0; answered && i < 2; i++) {
		poll(NULL, 0, i * GLANCES * GLANCE_MS);
		syncfs(fd);
		answered = !fstatfs(fd, &st) || errno == ESTALE;
	}
	if (fd < 0)
		return !statfs(path, &st) || errno == ESTALE;
	close(fd);
	return answered;
}

/* Other mounts may keep a connection busy; it is enough that it flows. */
static bool connections_flow(const struct assistd_trace *trace)
{
	for (int i = 0; trace->tcp && i < GLANCES; i++) {
		struct mounts_backlog backlog = assistd_trace_backlog(trace);

		if (!backlog.unsent)
			break;
		if (backlog.closed || backlog.timeouts)
			return false;
		poll(NULL, 0, GLANCE_MS);
	}
	return true;
}

static int server_drain(struct drain *drain)
{
	unsigned int rounds = 0;

	for (bool said = false; ; said = true) {
		bool ended = !assistd_trace_nfs_lives(&drain->trace);

		if (!ended && !said)
			assistd_work_say(drain->fd, "the kernel's last requests for %s",
					 drain->volume->directory);
		if (!ended && mounts_end(drain))
			return ASSISTD_EXIT_FAILED;
		if (!ended && drain->other[0])
			ended = server_has_answered(drain->other);
		else if (!ended && users_end(drain) && !drain->end && ++rounds == ROUNDS_MAX)
			return give_up(drain);
		if (ended && connections_flow(&drain->trace))
			return ASSISTD_EXIT_DONE;
		if (ended && !said)
			assistd_work_say(drain->fd, "unsent data for %s", drain->volume->directory);
		poll(NULL, 0, said ? GLANCES * GLANCE_MS : GLANCE_MS);
	}
}

int assistd_volume_drain(const struct assistd_volume *volume, u64 retries, int fd)
{
	struct drain drain = { .volume = volume, .retries = retries, .end = retries, .fd = fd };
	int code = ASSISTD_EXIT_DONE;

	if (!assistd_trace_load(volume, &drain.trace))
		return code;
	if (drain.trace.server.family)
		code = server_drain(&drain);
	else if (!drain.trace.shared && !assistd_volume_bind(volume))
		code = device_drain(&drain);
	if (!code)
		assistd_trace_remove(volume);
	return code;
}
