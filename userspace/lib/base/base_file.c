// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_save.h"
#include "base_spare.h"

#include <fcntl.h>
#include <linux/fs.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

/* How long somebody may take to open the other end of a pipe. */
#define WRITER_MS	2000

/* A pipe or terminal without data. 0: there may be some; -ETIMEDOUT; -errno. */
static int wait_for_data(int fd, u64 deadline_ns)
{
	struct pollfd poll_fd = { .fd = fd, .events = POLLIN };

	for (;;) {
		u64 now_ns = base_clock_ns();
		u64 left_ns = deadline_ns > now_ns ? deadline_ns - now_ns : 0;
		int timeout_ms = 60000;
		int ready;

		if (left_ns < 60 * BASE_NS_PER_S)
			timeout_ms = (int)(left_ns / BASE_NS_PER_MS) + 1;
		ready = poll(&poll_fd, 1, left_ns ? timeout_ms : 0);
		if (ready > 0)
			return 0;
		if (ready < 0 && errno != EINTR)
			return -errno;
		if (!left_ns)
			return -ETIMEDOUT;
	}
}

static ssize_t read_all(int fd, char *buffer, size_t size, u64 deadline_ns)
{
	size_t have = 0;

	while (have < size) {
		ssize_t got = read(fd, buffer + have, size - have);

		if (!got)
			break;
		if (got > 0) {
			have += (size_t)got;
			continue;
		}
		if (errno == EAGAIN) {
			int err = wait_for_data(fd, deadline_ns);

			if (err)
				return err;
		} else if (errno != EINTR) {
			return -errno;
		}
	}
	return (ssize_t)have;
}

/* Without blocking: a pipe that nobody writes to would never be opened. */
static int open_input(const char *path, struct stat *st)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
	struct pollfd poll_fd = { .fd = fd, .events = POLLIN };

	if (fd < 0)
		return -errno;
	if (fstat(fd, st) < 0)
		memset(st, 0, sizeof(*st));
	/* Its writer may be about to come. */
	if (S_ISFIFO(st->st_mode))
		poll(&poll_fd, 1, WRITER_MS);
	return fd;
}

ssize_t base_file_read_within(const char *path, size_t max, u64 wait_ns, char **out)
{
	u64 deadline_ns = wait_ns ? base_clock_ns() + wait_ns : UINT64_MAX;
	struct stat st;
	int fd = open_input(path, &st);
	ssize_t size;
	size_t room;
	char *buffer;

	*out = NULL;
	if (fd < 0)
		return fd;
	/* Size by stat where it is known, so that small files cost little. */
	room = max + 1;
	if (S_ISREG(st.st_mode) && (u64)st.st_size <= max && st.st_size > 0)
		room = (size_t)st.st_size + 1;
	buffer = malloc(room + 1);
	if (!buffer) {
		close(fd);
		return -ENOMEM;
	}
	size = read_all(fd, buffer, room, deadline_ns);
	close(fd);
	if (size == (ssize_t)room)
		size = room > max ? -EFBIG : -EAGAIN;	/* -EAGAIN: it grew meanwhile */
	if (!size && S_ISFIFO(st.st_mode))
		size = -ENXIO;
	if (size < 0) {
		free(buffer);
		return size;
	}
	buffer[size] = '\0';
	*out = buffer;
	return size;
}

ssize_t base_file_read(const char *path, size_t max, char **out)
{
	return base_file_read_within(path, max, 0, out);
}

const char *base_file_error(int error)
{
	switch (error < 0 ? -error : error) {
	case ENXIO:
		return "a pipe that nobody writes to, or a socket; give a file";
	case ETIMEDOUT:
		return "a pipe or device that gives no data; give a file";
	case EISDIR:
		return "a directory; give a file";
	case EILSEQ:
		return "it has NUL bytes, as UTF-16 has; save it as plain text in UTF-8";
	case EAGAIN:
		return "it was being written; try again";
	default:
		return strerror(error < 0 ? -error : error);
	}
}

static int write_all(int fd, const char *data, size_t size)
{
	while (size) {
		ssize_t put = write(fd, data, size);

		if (put < 0 && errno == EINTR)
			continue;
		if (put < 0)
			return -errno;
		data += put;
		size -= (size_t)put;
	}
	return 0;
}

static int sync_directory_of(const char *path)
{
	char directory[BASE_PATH_MAX];
	const char *slash = strrchr(path, '/');
	int fd, err = 0;

	if (!slash)
		base_str_print(directory, sizeof(directory), ".");
	else
		base_str_print(directory, sizeof(directory), "%.*s",
			       (int)(slash == path ? 1 : slash - path), path);
	fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	if (fsync(fd) < 0)
		err = -errno;
	close(fd);
	return err;
}

/* While the file is empty; other file systems than btrfs have no need of it, and refuse. */
static void stay_in_place(int fd)
{
	int flags = 0;

	if (ioctl(fd, FS_IOC_GETFLAGS, &flags) < 0)
		return;
	flags |= FS_NOCOW_FL;
	ioctl(fd, FS_IOC_SETFLAGS, &flags);
}

static int write_new(const char *path, const void *data, size_t size, mode_t mode, bool in_place)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, mode);
	int err;

	if (fd < 0)
		return -errno;
	/* The mode asked for, whatever the umask or an old temporary file say. */
	err = fchmod(fd, mode) < 0 ? -errno : 0;
	if (in_place)
		stay_in_place(fd);
	if (!err)
		err = write_all(fd, data, size);
	if (!err && fsync(fd) < 0)
		err = -errno;
	if (close(fd) < 0 && !err)
		err = -errno;
	return err;
}

static int replace(const char *path, const void *data, size_t size, mode_t mode, bool in_place)
{
	char temporary[BASE_PATH_MAX];
	int err;

	if (strlen(path) + sizeof(".new") > sizeof(temporary))
		return -ENAMETOOLONG;
	base_str_print(temporary, sizeof(temporary), "%s.new", path);
	err = write_new(temporary, data, size, mode, in_place);
	if (!err && rename(temporary, path) < 0)
		err = -errno;
	if (err) {
		unlink(temporary);
		return err;
	}
	return sync_directory_of(path);
}

int base_file_write(const char *path, const void *data, size_t size, mode_t mode)
{
	return replace(path, data, size, mode, false);
}

int base_file_reserve(const char *path, const void *data, size_t size, mode_t mode)
{
	return replace(path, data, size, mode, true);
}

/* ---- files with a spare ---- */

#define SPARE_SUFFIX	".spare"

static int room_reserve(const char *path, size_t room)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600), err;

	if (fd < 0)
		return -errno;
	if (!lseek(fd, 0, SEEK_END))
		stay_in_place(fd);
	err = fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, (off_t)room) ? -errno : 0;
	close(fd);
	return err == -EOPNOTSUPP ? 0 : err;
}

int base_spare_reserve(struct base_spare *file)
{
	char spare[BASE_PATH_MAX];
	int err = room_reserve(file->path, file->room);

	base_str_print(spare, sizeof(spare), "%s" SPARE_SUFFIX, file->path);
	return room_reserve(spare, file->room) ?: err;
}

static int overwrite(const char *path, const void *data, size_t size, bool *shrunk)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC | O_NOFOLLOW), err;

	if (fd < 0)
		return -errno;
	err = write_all(fd, data, size);
	*shrunk = lseek(fd, 0, SEEK_END) > (off_t)size;
	if (!err && ((*shrunk && ftruncate(fd, (off_t)size)) || fsync(fd)))
		err = -errno;
	close(fd);
	return err;
}

int base_spare_write(struct base_spare *file, const void *data, size_t size)
{
	bool reserved = file->ready || !base_spare_reserve(file), shrunk = false;
	/* Until an interrupted exchange is on disk, a crash would make the spare the file again. */
	int err = file->ready ? 0 : sync_directory_of(file->path);
	char spare[BASE_PATH_MAX];

	base_str_print(spare, sizeof(spare), "%s" SPARE_SUFFIX, file->path);
	file->ready = false;
	err = err ?: overwrite(spare, data, size, &shrunk);
	if (shrunk)
		reserved = !base_spare_reserve(file);
	/* One of the two was removed, or the file system cannot exchange names. */
	if (err || renameat2(AT_FDCWD, spare, AT_FDCWD, file->path, RENAME_EXCHANGE))
		return base_file_reserve(file->path, data, size, 0600);
	err = sync_directory_of(file->path);
	file->ready = reserved && !err;
	return err;
}

/* ---- files that a user has named ---- */

int base_file_publish(const char *temporary, const char *path, mode_t mode, bool force)
{
	int fd = open(temporary, O_RDONLY | O_CLOEXEC | O_NOFOLLOW), err;

	if (fd < 0)
		return -errno;
	/* Where this fails, as on FAT, the file keeps the mode that it has. */
	fchmod(fd, mode);
	err = fsync(fd) ? -errno : 0;
	close(fd);
	if (!err && (force ? rename(temporary, path) : link(temporary, path)))
		err = -errno;
	return err ?: sync_directory_of(path);
}

static int write_and_close(int fd, const void *data, size_t size)
{
	int err = write_all(fd, data, size);

	return close(fd) && !err ? -errno : err;
}

int base_file_save(const char *path, const void *data, size_t size, mode_t mode, bool force)
{
	char temporary[BASE_PATH_MAX];
	struct stat st;
	int fd, err;

	if (force && !lstat(path, &st) && !S_ISREG(st.st_mode)) {
		fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOCTTY, mode);
		return fd < 0 ? -errno : write_and_close(fd, data, size);
	}
	if (strlen(path) + sizeof(".XXXXXX") > sizeof(temporary))
		return -ENAMETOOLONG;
	base_str_print(temporary, sizeof(temporary), "%s.XXXXXX", path);
	fd = mkostemp(temporary, O_CLOEXEC);
	if (fd < 0)
		return -errno;
	err = write_and_close(fd, data, size) ?: base_file_publish(temporary, path, mode, force);
	unlink(temporary);
	return err;
}

bool base_program_is_replaced(void)
{
	struct stat st;

	return !stat("/proc/self/exe", &st) && !st.st_nlink;
}
