// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_disk.h"

#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <unistd.h>

#include <base/base_record.h>

#include "cmcld_canary.h"
#include "cmcld_log.h"
#include "cmcld_queue.h"
#include "cmcld_realtime.h"

#define WRITES_MAX	8
#define MARK_MAX	64
#define TYPE_WRITE	1
#define TYPE_STOP	2

struct cmcld_disk {
	const char *path;
	struct base_record record;	/* the thread's */
	bool lacking;			/* the thread's: no room could be reserved */
	char trial_path[BASE_PATH_MAX];
	struct base_record trial;	/* the thread's */
	_Atomic u64 busy_ns;		/* since when it writes; 0: it does not */
	_Atomic u64 trials;
	atomic_int error;
	pthread_t thread;
	struct cmcld_canary *canary;
	struct cmcld_queue *writes;	/* to the disk thread */
	struct cmcld_queue *done;	/* back */
	u32 under_way;			/* real-time thread's: not yet collected */
};

static void answer(struct cmcld_disk *disk, u64 tag, int err)
{
	struct cmcld_block *block = cmcld_queue_take(disk->done);

	/* No more than WRITES_MAX writes are under way. */
	core_assert(block);
	block->tag = tag;
	block->size = sizeof(err);
	memcpy(block->data, &err, sizeof(err));
	cmcld_queue_send(disk->done, block);
}

ssize_t cmcld_disk_read(const char *path, char **out)
{
	struct base_record record;
	/* cmclconfd may be writing a handover. */
	int lock = base_record_lock(path);
	ssize_t size = base_record_open(&record, path, MEMBER_DISK_BYTES_MAX, out);

	if (lock >= 0)
		close(lock);
	if (size)
		return size;
	/* Reserved, and never written. */
	free(*out);
	*out = NULL;
	return -ENOENT;
}

/*
 * What a vote needs is there before it is asked for, and a file of the former kind (STORED) is
 * taken over.  One that cannot be read is left for whoever looks into it.
 */
static int reserve(struct cmcld_disk *disk)
{
	char *bytes;
	ssize_t size = base_record_open(&disk->record, disk->path, MEMBER_DISK_BYTES_MAX, &bytes);
	int err = size < 0 ? (int)size : 0;

	if (size >= 0 ? !disk->record.whole : size == -ENOENT || size == -EBADMSG)
		err = base_record_write(&disk->record, bytes, size < 0 ? 0 : (size_t)size);
	free(bytes);
	return err;
}

static void reserve_again(struct cmcld_disk *disk)
{
	int err = reserve(disk);

	if (err && !disk->lacking)
		cmcld_log(LOG_ERR, "Cannot reserve room in %s for this node's vote: %s. Until that "
			  "is fixed this node may be unable to vote when another one fails.",
			  disk->path, strerror(-err));
	else if (!err && disk->lacking)
		cmcld_log(LOG_NOTICE, "Room for this node's vote is reserved in %s", disk->path);
	disk->lacking = err != 0;
}

/* Each trial leaves its time, from which the next cmcld learns when this one was last alive. */
static void mark_tell(struct cmcld_disk *disk)
{
	char *mark = NULL;

	if (base_record_open(&disk->trial, disk->trial_path, MARK_MAX, &mark) > 0 &&
	    disk->trial.sequence)
		cmcld_event("last-alive", "%s", mark);
	free(mark);
}

/* The trial has a file of its own, so that it can neither damage nor bring back a vote. */
static int trial_write(struct cmcld_disk *disk)
{
	char mark[MARK_MAX], *bytes = NULL;
	struct timespec wall;
	int err;

	if (!disk->trial.sequence)
		base_record_open(&disk->trial, disk->trial_path, MARK_MAX, &bytes);
	free(bytes);
	clock_gettime(CLOCK_REALTIME, &wall);
	base_str_print(mark, sizeof(mark), "wall_us=%lld mark_ns=%llu",
		       (long long)wall.tv_sec * 1000000 + wall.tv_nsec / 1000,
		       (unsigned long long)base_clock_ns());
	err = base_record_write_sector(&disk->trial, mark, strlen(mark));
	/* A full disk may have room for the votes, but none for a new file. */
	if ((err == -ENOSPC || err == -EDQUOT) && disk->record.whole &&
	    access(disk->trial_path, F_OK))
		return 0;
	if (!err && access(disk->path, W_OK) && errno != ENOENT)
		return -errno;
	return err;
}

static void disk_try(struct cmcld_disk *disk)
{
	disk->busy_ns = base_clock_ns();
	if (!disk->record.whole)
		reserve_again(disk);
	disk->error = trial_write(disk);
	disk->trials += !disk->error;
	disk->busy_ns = 0;
}

int cmcld_disk_health(struct cmcld_disk *disk, u64 now_ns, u64 *trials)
{
	u64 busy_ns = disk->busy_ns;

	*trials = disk->trials;
	if (busy_ns && now_ns > busy_ns + CMCLD_DISK_HUNG_NS &&
	    now_ns > cmcld_canary_since(disk->canary, now_ns) + CMCLD_DISK_HUNG_NS)
		return -ETIME;
	return disk->error;
}

static bool serve(struct cmcld_disk *disk)
{
	struct cmcld_block *block;
	int err;

	while ((block = cmcld_queue_receive(disk->writes))) {
		u32 type = block->type;
		u64 tag = block->tag;

		if (type == TYPE_STOP) {
			cmcld_queue_return(disk->writes, block);
			return false;
		}
		disk->busy_ns = base_clock_ns();
		err = base_record_write(&disk->record, block->data, block->size);
		disk->busy_ns = 0;
		if (err && !disk->error)
			cmcld_log(LOG_ERR, "Cannot write %s: %s. This node "
				  "cannot vote until it can; check the file system.",
				  disk->path, strerror(-err));
		cmcld_queue_return(disk->writes, block);
		answer(disk, tag, err);
	}
	return true;
}

static void *run(void *arg)
{
	struct cmcld_disk *disk = arg;
	struct pollfd poll_fd = {
		.fd = cmcld_queue_fd(disk->writes), .events = POLLIN,
	};
	u64 due_ns = 0;

	mark_tell(disk);
	do {
		u64 now_ns = base_clock_ns();

		if (now_ns < due_ns) {
			poll(&poll_fd, 1, (int)((due_ns - now_ns) / BASE_NS_PER_MS) + 1);
		} else {
			disk_try(disk);
			due_ns = base_clock_ns() + CMCLD_DISK_TRIAL_NS;
		}
		cmcld_queue_clear(disk->writes);
	} while (serve(disk));
	return NULL;
}

int cmcld_disk_start(const char *path, int priority, struct cmcld_disk **out)
{
	struct cmcld_disk *disk = calloc(1, sizeof(*disk));
	int err = -ENOMEM;

	if (!disk)
		return -ENOMEM;
	disk->path = path;
	base_str_print(disk->trial_path, BASE_PATH_MAX, "%s" CMCLD_DISK_TRIAL_SUFFIX, path);
	disk->writes = cmcld_queue_create(WRITES_MAX + 1, MEMBER_DISK_BYTES_MAX);
	disk->done = cmcld_queue_create(WRITES_MAX, sizeof(int));
	if (!disk->writes || !disk->done)
		goto err_free;
	err = cmcld_canary_start(&disk->canary);
	if (err)
		goto err_free;
	err = cmcld_realtime_thread(&disk->thread, priority, "cmcld-disk", run, disk);
	if (err)
		goto err_free;
	*out = disk;
	return 0;

err_free:
	cmcld_canary_stop(disk->canary);
	cmcld_queue_destroy(disk->writes);
	cmcld_queue_destroy(disk->done);
	free(disk);
	return err;
}

void cmcld_disk_stop(struct cmcld_disk *disk)
{
	struct cmcld_block *block;

	while (!(block = cmcld_queue_take(disk->writes)))
		usleep(1000);
	block->type = TYPE_STOP;
	cmcld_queue_send(disk->writes, block);
	pthread_join(disk->thread, NULL);
	cmcld_canary_stop(disk->canary);
	cmcld_queue_destroy(disk->writes);
	cmcld_queue_destroy(disk->done);
	free(disk);
}

int cmcld_disk_write(struct cmcld_disk *disk, u64 tag, const void *data, u32 size)
{
	struct cmcld_block *block;

	if (size > MEMBER_DISK_BYTES_MAX)
		return -EMSGSIZE;
	if (disk->under_way == WRITES_MAX)
		return -EAGAIN;
	block = cmcld_queue_take(disk->writes);
	if (!block)
		return -EAGAIN;
	disk->under_way++;
	block->type = TYPE_WRITE;
	block->tag = tag;
	block->size = size;
	memcpy(block->data, data, size);
	cmcld_queue_send(disk->writes, block);
	return 0;
}

int cmcld_disk_fd(const struct cmcld_disk *disk)
{
	return cmcld_queue_fd(disk->done);
}

void cmcld_disk_collect(struct cmcld_disk *disk, cmcld_disk_done_fn done, void *arg)
{
	struct cmcld_block *block;

	cmcld_queue_clear(disk->done);
	while ((block = cmcld_queue_receive(disk->done))) {
		u64 tag = block->tag;
		int err;

		memcpy(&err, block->data, sizeof(err));
		cmcld_queue_return(disk->done, block);
		disk->under_way--;
		done(arg, tag, err);
	}
}
