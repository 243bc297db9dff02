// SPDX-License-Identifier: GPL-2.0-or-later
/* How long a device took to stop its machine: milliseconds in decimal, in a file for its digest. */
#include "fence.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#define TEXT_MAX	16

static void path_print(char path[BASE_PATH_MAX], const char *directory, u64 digest)
{
	base_str_print(path, BASE_PATH_MAX, "%s/%016" PRIx64, directory, digest);
}

u64 fence_measured_digest(const struct conf *conf, const struct conf_fence_device *device)
{
	u64 digest = conf_fence_digest(conf, device);

	for (u16 i = 0; i < conf->cluster.node_count; i++)
		for (u8 k = 0; k < conf->cluster.node[i].fence_count; k++)
			if (device == &conf->cluster.node[i].fence[k])
				digest += conf->cluster.node[i].id;
	return digest;
}

/*
 * Finds the device's file, and gives one of release 0.6 the name that a new password does not
 * change. On a disk that is read-only, that file keeps its name.
 */
static void file_find(char path[BASE_PATH_MAX], const char *directory, u64 digest,
		      const struct conf_fence_params *params)
{
	char former[BASE_PATH_MAX];

	path_print(former, directory, digest);
	path_print(path, directory, digest - conf_fence_passwords_digest(params));
	if (!access(former, F_OK) && rename(former, path) && errno != ENOENT)
		path_print(path, directory, digest);
}

int fence_measured_save(const char *directory, u64 digest, const struct conf_fence_params *params,
			u32 stop_ms)
{
	char path[BASE_PATH_MAX], text[TEXT_MAX];

	if (mkdir(directory, 0700) && errno != EEXIST)
		return -errno;
	file_find(path, directory, digest, params);
	base_str_print(text, sizeof(text), "%u\n", stop_ms);
	return base_file_write(path, text, strlen(text), 0600);
}

int fence_measured_watch(const char *directory)
{
	int fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC), err;

	if (fd < 0)
		return -errno;
	if ((!mkdir(directory, 0700) || errno == EEXIST) &&
	    inotify_add_watch(fd, directory, IN_MOVED_TO) >= 0)
		return fd;
	err = -errno;
	close(fd);
	return err;
}

u32 fence_measured_load(const char *directory, u64 digest, const struct conf_fence_params *params)
{
	char path[BASE_PATH_MAX], *text, *end;
	unsigned long long stop_ms;

	file_find(path, directory, digest, params);
	if (base_file_read(path, TEXT_MAX, &text) < 0)
		return 0;
	stop_ms = strtoull(text, &end, 10);
	if (*end != '\n' || stop_ms > UINT32_MAX)
		stop_ms = 0;
	free(text);
	return (u32)stop_ms;
}
