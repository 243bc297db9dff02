// SPDX-License-Identifier: GPL-2.0-or-later
/* Reading: what is at a path and below it, and pieces of a file. */
#include "cmexecd.h"

#include <base/base_label.h>
#include <fcntl.h>
#include <fts.h>
#include <gnutls/crypto.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define ENTRIES_MAX	20000
#define NAMES_SIZE	(64 * 1024)

static json_t *user_of(uid_t uid)
{
	struct passwd entry, *found = NULL;
	char room[NAMES_SIZE];

	getpwuid_r(uid, &entry, room, sizeof(room), &found);
	return found ? utf8_string(found->pw_name) : utf8_sprintf("%u", (unsigned int)uid);
}

static json_t *group_of(gid_t gid)
{
	struct group entry, *found = NULL;
	char room[NAMES_SIZE];

	getgrgid_r(gid, &entry, room, sizeof(room), &found);
	return found ? utf8_string(found->gr_name) : utf8_sprintf("%u", (unsigned int)gid);
}

/* Why a file is not copied; NULL: it is. Fewer rules apply to the one that was named. */
static const char *why_left_out(const struct ipc_job *job, const FTSENT *file, const char *real)
{
	const struct execd *daemon = job->arg;
	mode_t mode = file->fts_statp->st_mode;

	if (file->fts_level || (!S_ISREG(mode) && !S_ISDIR(mode) && !S_ISLNK(mode)) ||
	    (base_json_flag(job->args, "for_all") && installed_is_identity(real)))
		return installed_left_out(&daemon->dirs, real, mode);
	return NULL;
}

static json_t *entry_of(const FTSENT *file, const char *name, const char *left_out)
{
	const struct stat *st = file->fts_statp;
	char target[BASE_PATH_MAX], label[BASE_LABEL_MAX];
	const char *type = S_ISREG(st->st_mode) ? "file" : S_ISDIR(st->st_mode) ? "directory" :
			   S_ISLNK(st->st_mode) ? "link" : "special file";
	ssize_t length = S_ISLNK(st->st_mode) ?
			 readlink(file->fts_path, target, sizeof(target)) : 0;

	return utf8_pack("{s:o,s:s,s:i,s:o,s:o,s:I,s:o*,s:o*,s:s*}",
			 "name", ipc_bytes_of_text(name),
			 "type", type, "mode", (int)(st->st_mode & 07777),
			 "user", user_of(st->st_uid),
			 "group", group_of(st->st_gid), "time", (json_int_t)st->st_mtime,
			 "target", length > 0 ? ipc_bytes(target, (size_t)length) : NULL,
			 "label",
			 base_label_read(file->fts_path, label) ? utf8_string(label) : NULL,
			 "left_out", left_out);
}

static int by_name(const FTSENT **a, const FTSENT **b)
{
	return strcmp((*a)->fts_name, (*b)->fts_name);
}

/* Return: 0, also if nothing is at @top; or -errno after ipc_job_fail(). */
static int walk(struct ipc_job *job, char *top, json_t *entries)
{
	char *roots[] = { top, NULL }, real[2 * BASE_PATH_MAX], *base = realpath(top, NULL);
	FTS *tree = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, by_name);
	size_t skipped = strcmp(top, "/") ? strlen(top) : 0;
	FTSENT *file;

	if (!tree)
		ipc_job_fail(job, errno, "%.500s: %s", top, strerror(errno));
	while (!job->error && (file = fts_read(tree))) {
		const char *name = file->fts_level ? file->fts_path + skipped : "", *left_out;

		if (file->fts_info == FTS_DP || file->fts_errno == ENOENT)
			continue;
		if (file->fts_errno) {
			ipc_job_fail(job, file->fts_errno, "%.500s: %s", file->fts_path,
				     strerror(file->fts_errno));
			break;
		}
		base_str_print(real, sizeof(real), "%s%s", base && skipped ? base : "", name);
		left_out = why_left_out(job, file, real);
		json_array_append_new(entries, entry_of(file, name, left_out));
		if (!base_json_flag(job->args, "recursive"))
			break;
		if (left_out)
			fts_set(tree, file, FTS_SKIP);
		if (json_array_size(entries) > ENTRIES_MAX)
			ipc_job_fail(job, E2BIG, "%.500s has more than %d files; name parts of it",
				     top, ENTRIES_MAX);
	}
	if (tree)
		fts_close(tree);
	free(base);
	return job->error;
}

/* Return: a descriptor of the regular file that the job names, or -errno after ipc_job_fail(). */
static int file_open(struct ipc_job *job, struct execd_place *place)
{
	struct stat st;
	int fd = execd_place_open(job, place), err;

	if (fd)
		return fd;
	fd = openat(place->directory, place->leaf,
		    O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY);
	err = fd < 0 || fstat(fd, &st) ? -errno : S_ISREG(st.st_mode) ? 0 : -EINVAL;
	close(place->directory);
	if (err && fd >= 0)
		close(fd);
	return err ? execd_place_fail(job, place, err) : fd;
}

/* The size is that of what was read: a log may grow meanwhile. */
static void digest_add(struct ipc_job *job, json_t *entry)
{
	struct execd_place place;
	u8 sum[EXECD_SHA256_SIZE];
	gnutls_hash_hd_t hash;
	json_int_t size = 0;
	ssize_t got;
	int fd;

	json_object_set(job->args, "name", json_object_get(entry, "name"));
	fd = file_open(job, &place);
	if (fd < 0)
		return;
	if (gnutls_hash_init(&hash, GNUTLS_DIG_SHA256)) {
		execd_place_fail(job, &place, -ENOMEM);
		close(fd);
		return;
	}
	for (; (got = read(fd, job->data, IPC_BYTES_PIECE)) > 0; size += got)
		gnutls_hash(hash, job->data, (size_t)got);
	if (got)
		execd_place_fail(job, &place, -errno);
	gnutls_hash_deinit(hash, sum);
	close(fd);
	json_object_set_new(entry, "size", json_integer(size));
	json_object_set_new(entry, "sha256", ipc_bytes(sum, sizeof(sum)));
}

static void run_list(struct ipc_job *job)
{
	char top[BASE_PATH_MAX], real[PATH_MAX];
	json_t *entries = json_array(), *entry;
	size_t i;

	job->result = utf8_pack("{s:o}", "entries", entries);
	ipc_bytes_text(json_object_get(job->args, "path"), top, sizeof(top));
	if (*top != '/') {
		ipc_job_fail(job, EINVAL, "a path must be absolute");
		return;
	}
	if (base_json_flag(job->args, "follow") && realpath(top, real))
		base_str_copy(top, sizeof(top), real);
	json_object_set_new(job->args, "path", ipc_bytes_of_text(top));
	json_object_set_new(job->result, "path", ipc_bytes_of_text(top));
	if (walk(job, top, entries) || !base_json_flag(job->args, "digests"))
		return;
	json_array_foreach(entries, i, entry)
		if (!job->error && base_json_is(entry, "type", "file") &&
		    !json_object_get(entry, "left_out"))
			digest_add(job, entry);
}

static void run_get(struct ipc_job *job)
{
	u64 size = (u64)base_json_int(job->args, "size");
	struct execd_place place;
	int fd = file_open(job, &place);
	ssize_t got;

	if (fd < 0)
		return;
	got = pread(fd, job->data, size < IPC_BYTES_PIECE ? size : IPC_BYTES_PIECE,
		    base_json_int(job->args, "offset"));
	if (got < 0)
		execd_place_fail(job, &place, -errno);
	else
		job->result = utf8_pack("{s:o}", "data", ipc_bytes(job->data, (size_t)got));
	close(fd);
}

static void start(struct ipc_request *request, json_t *args, struct execd *daemon,
		  void (*run)(struct ipc_job *job))
{
	struct ipc_job job = {
		.arg = daemon, .request = request, .args = args, .run = run,
		.data = malloc(IPC_BYTES_PIECE),
	};

	if (job.data)
		ipc_job_start(daemon->jobs, &job);
	else
		ipc_reply_error(request, ENOMEM, "out of memory");
}

void execd_list(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, arg, run_list);
}

void execd_get(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, arg, run_get);
}
