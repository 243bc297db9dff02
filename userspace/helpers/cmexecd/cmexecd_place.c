// SPDX-License-Identifier: GPL-2.0-or-later
/* Which file a request means. */
#include "cmexecd.h"

#include <fcntl.h>
#include <unistd.h>

#define DIRECTORY	(O_RDONLY | O_DIRECTORY | O_CLOEXEC)

int execd_place_fail(struct ipc_job *job, const struct execd_place *place, int error)
{
	return ipc_job_fail(job, error, "%.500s: %s", place->path, strerror(-error));
}

/* Goes from the leaf of @place into it, and makes @next the leaf. */
static int descend(struct execd_place *place, const char *next)
{
	int fd = openat(place->directory, place->leaf, DIRECTORY | O_NOFOLLOW);

	if (fd < 0)
		return -errno;
	close(place->directory);
	place->directory = fd;
	return strcmp(next, "..") ? base_str_copy(place->leaf, sizeof(place->leaf), next) : -EINVAL;
}

int execd_place_open(struct ipc_job *job, struct execd_place *place)
{
	char top[BASE_PATH_MAX], name[BASE_PATH_MAX], *slash, *rest = name, *next;
	int err;

	place->directory = -1;
	ipc_bytes_text(json_object_get(job->args, "path"), top, sizeof(top));
	ipc_bytes_text(json_object_get(job->args, "name"), name, sizeof(name));
	base_str_print(place->path, sizeof(place->path), "%s%s", top, name);
	if (*top != '/' || strlen(top) + strlen(name) >= sizeof(place->path))
		return ipc_job_fail(job, EINVAL, "a path must be absolute, and below %d bytes",
				    BASE_PATH_MAX);
	slash = strrchr(top, '/');
	err = base_str_copy(place->leaf, sizeof(place->leaf), slash[1] ? slash + 1 : ".");
	slash[1] = '\0';
	place->directory = err ? -1 : open(top, DIRECTORY);
	if (place->directory < 0)
		return execd_place_fail(job, place, err ?: -errno);
	while (!err && (next = strsep(&rest, "/")))
		if (*next)
			err = descend(place, next);
	if (!err)
		return 0;
	close(place->directory);
	place->directory = -1;
	return execd_place_fail(job, place, err);
}

int execd_place_real(const struct execd_place *place, char real[BASE_PATH_MAX])
{
	char link[40];
	ssize_t length;

	base_str_print(link, sizeof(link), "/proc/self/fd/%d", place->directory);
	length = readlink(link, real, BASE_PATH_MAX - 1);
	if (length < 0)
		return -errno;
	if (length == 1)
		length = 0;
	base_str_print(real + length, BASE_PATH_MAX - (size_t)length, "/%s", place->leaf);
	return 0;
}
