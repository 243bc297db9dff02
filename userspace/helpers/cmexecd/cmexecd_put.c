// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Writing. A file has no name until it is whole, has the digest of its source and is synced; then
 * it is renamed into its place. Where the file system has no O_TMPFILE it has a hidden name.
 */
#include "cmexecd.h"

#include <fcntl.h>
#include <gnutls/crypto.h>
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define COPIES_MAX	32
#define NAMES_SIZE	(64 * 1024)

/**
 * struct copy - a file on its way here; the loop's, or while @busy its job's
 * @named: @hidden exists
 * @open: more pieces follow
 */
struct copy {
	struct execd *daemon;
	char id[EXECD_ID_MAX];
	bool busy, named, open;
	u64 asked_ns;
	struct execd_place place;
	char hidden[32];
	int fd;
	uid_t uid;
	gid_t gid;
	json_int_t size;
	gnutls_hash_hd_t hash;
};

static struct copy copies[COPIES_MAX];

static void copy_close(struct copy *copy)
{
	if (copy->hash)
		gnutls_hash_deinit(copy->hash, NULL);
	if (copy->fd >= 0)
		close(copy->fd);
	if (copy->named)
		unlinkat(copy->place.directory, copy->hidden, 0);
	if (copy->place.directory >= 0)
		close(copy->place.directory);
	copy->open = false;
}

/* ---- in the job ---- */

/* Owners go by name, since numbers differ between hosts; one without a name goes by number. */
static int owner_find(struct ipc_job *job, struct copy *copy)
{
	const char *user = base_json_text(job->args, "user");
	const char *group = base_json_text(job->args, "group");
	struct passwd user_entry, *user_found = NULL;
	struct group group_entry, *group_found = NULL;
	char room[NAMES_SIZE];
	u64 number = 0;

	getpwnam_r(user, &user_entry, room, sizeof(room), &user_found);
	if (!user_found && base_str_u64(user, 0, UINT32_MAX - 1, &number))
		return ipc_job_fail(job, EINVAL, "%.500s: its owner %s is no user on this node",
				    copy->place.path, user);
	copy->uid = user_found ? user_found->pw_uid : (uid_t)number;
	getgrnam_r(group, &group_entry, room, sizeof(room), &group_found);
	if (!group_found && base_str_u64(group, 0, UINT32_MAX - 1, &number))
		return ipc_job_fail(job, EINVAL, "%.500s: its group %s does not exist on this node",
				    copy->place.path, group);
	copy->gid = group_found ? group_found->gr_gid : (gid_t)number;
	return 0;
}

static int place_check(struct ipc_job *job, const struct copy *copy)
{
	const struct execd_place *place = &copy->place;
	bool directory = base_json_is(job->args, "type", "directory");
	char real[BASE_PATH_MAX];
	int err = execd_place_real(place, real);
	struct stat st;
	bool device;

	if (err)
		return execd_place_fail(job, place, err);
	if (installed_is_kept(&copy->daemon->dirs, real))
		return ipc_job_fail(job, EPERM,
				    "%.500s is not written: the cluster keeps it itself",
				    place->path);
	if (fstatat(place->directory, place->leaf, &st, AT_SYMLINK_NOFOLLOW))
		return errno == ENOENT ? 0 : execd_place_fail(job, place, -errno);
	/* Such as /dev/stdout, or a logical volume. */
	device = S_ISLNK(st.st_mode) && !strncmp(real, "/dev/", strlen("/dev/"));
	if (!device &&
	    (directory ? S_ISDIR(st.st_mode) : S_ISREG(st.st_mode) || S_ISLNK(st.st_mode)))
		return 0;
	return ipc_job_fail(job, EEXIST, "%.500s is not replaced: it is %s", place->path,
			    directory ? "no directory" : S_ISDIR(st.st_mode) ? "a directory" :
			    "a special file");
}

/* In this order: a change of the owner clears the set-user-ID bit. */
static int attributes_set(const struct ipc_job *job, const struct copy *copy)
{
	if (fchown(copy->fd, copy->uid, copy->gid) ||
	    fchmod(copy->fd, (mode_t)base_json_int(job->args, "mode") & 07777))
		return -errno;
	return 0;
}

static int publish(const struct ipc_job *job, struct copy *copy)
{
	int directory = copy->place.directory;
	int err = execd_label_set(job, &copy->place, copy->hidden);

	if (err)
		return err;
	if (renameat(directory, copy->hidden, directory, copy->place.leaf))
		return -errno;
	copy->named = false;
	return 0;
}

static int directory_put(const struct ipc_job *job, struct copy *copy)
{
	const struct execd_place *place = &copy->place;

	if (!mkdirat(place->directory, place->leaf, 0700))
		execd_label_set(job, place, place->leaf);
	else if (errno != EEXIST)
		return -errno;
	copy->fd = openat(place->directory, place->leaf,
			  O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	return copy->fd < 0 ? -errno : attributes_set(job, copy);
}

static int link_put(const struct ipc_job *job, struct copy *copy)
{
	char target[BASE_PATH_MAX];

	ipc_bytes_text(json_object_get(job->args, "target"), target, sizeof(target));
	if (symlinkat(target, copy->place.directory, copy->hidden))
		return -errno;
	copy->named = true;
	if (fchownat(copy->place.directory, copy->hidden, copy->uid, copy->gid,
		     AT_SYMLINK_NOFOLLOW))
		return -errno;
	return publish(job, copy);
}

static int file_begin(struct copy *copy)
{
	copy->fd = openat(copy->place.directory, ".", O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
	if (copy->fd < 0 && errno == EOPNOTSUPP) {
		copy->fd = openat(copy->place.directory, copy->hidden,
				  O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0600);
		copy->named = copy->fd >= 0;
	}
	if (copy->fd < 0)
		return -errno;
	return gnutls_hash_init(&copy->hash, GNUTLS_DIG_SHA256) ? -ENOMEM : 0;
}

static int file_append(const struct ipc_job *job, struct copy *copy)
{
	size_t size = 0;
	char *data = ipc_bytes_read(json_object_get(job->args, "data"), &size);
	int err = data && base_json_int(job->args, "offset") == copy->size ? 0 : -EINVAL;

	for (size_t done = 0; !err && done < size; ) {
		ssize_t put = write(copy->fd, data + done, size - done);

		if (put < 0)
			err = -errno;
		else
			done += (size_t)put;
	}
	if (!err)
		gnutls_hash(copy->hash, data, size);
	copy->size += (json_int_t)size;
	free(data);
	return err;
}

static int file_finish(struct ipc_job *job, struct copy *copy)
{
	const struct timespec times[2] = {
		{ .tv_nsec = UTIME_NOW }, { .tv_sec = base_json_int(job->args, "time") },
	};
	char hex[2 * EXECD_SHA256_SIZE + 1], link[40];
	u8 sum[EXECD_SHA256_SIZE];
	int err;

	gnutls_hash_output(copy->hash, sum);
	base_hex_write(hex, sum, sizeof(sum));
	if (!base_json_is(job->args, "sha256", hex))
		return ipc_job_fail(job, EAGAIN, "%.500s is not written: its source changed during "
				    "the copy; run the command again", copy->place.path);
	err = attributes_set(job, copy);
	if (err)
		return err;
	base_str_print(link, sizeof(link), "/proc/self/fd/%d", copy->fd);
	if (futimens(copy->fd, times) || fsync(copy->fd) ||
	    (!copy->named &&
	     linkat(AT_FDCWD, link, copy->place.directory, copy->hidden, AT_SYMLINK_FOLLOW)))
		return -errno;
	copy->named = true;
	return publish(job, copy);
}

static int file_put(struct ipc_job *job, struct copy *copy)
{
	int err = (copy->open ? 0 : file_begin(copy)) ?: file_append(job, copy);

	copy->open = !err && copy->size < base_json_int(job->args, "size");
	return err || copy->open ? err : file_finish(job, copy);
}

static int put(struct ipc_job *job, struct copy *copy)
{
	if (copy->open)
		return file_put(job, copy);
	if (execd_place_open(job, &copy->place) || place_check(job, copy) || owner_find(job, copy))
		return job->error;
	if (base_json_is(job->args, "type", "directory"))
		return directory_put(job, copy);
	return base_json_is(job->args, "type", "link") ? link_put(job, copy) : file_put(job, copy);
}

static void run_put(struct ipc_job *job)
{
	struct copy *copy = job->arg;
	int err = put(job, copy);

	if (copy->open)
		return;
	if (!err && fsync(copy->place.directory) && errno != EINVAL)
		err = -errno;
	if (err && !job->error)
		execd_place_fail(job, &copy->place, err);
	if (!err)
		base_log(BASE_LOG_NOTICE, "Asked for by %s: write %s: done",
			 base_json_text_or(job->args, "by", "root"), copy->place.path);
	copy_close(copy);
}

/* ---- in the loop ---- */

static void done_put(struct ipc_job *job)
{
	struct copy *copy = job->arg;

	copy->busy = false;
	copy->asked_ns = base_clock_ns();
}

static struct copy *copy_find(const json_t *args, struct execd *daemon)
{
	bool first = !base_json_int(args, "offset");

	for (struct copy *copy = copies; copy < copies + COPIES_MAX; copy++) {
		if (copy->busy || copy->open == first)
			continue;
		if (first) {
			*copy = (struct copy){ .daemon = daemon, .fd = -1, .place.directory = -1 };
			base_str_copy(copy->id, sizeof(copy->id), base_json_text(args, "id"));
			base_str_print(copy->hidden, sizeof(copy->hidden), ".tocsin-%016llx",
				       (unsigned long long)base_random_u64());
		}
		if (base_json_is(args, "id", copy->id))
			return copy;
	}
	return NULL;
}

void execd_put(struct ipc_request *request, json_t *args, void *arg)
{
	struct execd *daemon = arg;
	struct copy *copy = copy_find(args, daemon);
	struct ipc_job job = {
		.arg = copy, .request = request, .args = args, .run = run_put, .done = done_put,
	};

	if (copy)
		copy->busy = !ipc_job_start(daemon->jobs, &job);
	else if (base_json_int(args, "offset"))
		ipc_reply_error(request, ESRCH, "a copy was interrupted; run the command again");
	else
		ipc_reply_error(request, EBUSY, "too many copies at once; try again in a minute");
}

unsigned int execd_puts_tend(u64 now_ns)
{
	unsigned int count = 0;

	for (struct copy *copy = copies; copy < copies + COPIES_MAX; copy++) {
		if (copy->busy || !copy->open)
			continue;
		count++;
		if (now_ns - copy->asked_ns > EXECD_ABANDONED_S * BASE_NS_PER_S)
			copy_close(copy);
	}
	return count;
}
