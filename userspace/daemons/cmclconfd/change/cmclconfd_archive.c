// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_archive.h"

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include <ipc/ipc_bytes.h>
#include <status/history.h>
#include <member/member_value.h>

#define FILE_MAX	(CONF_BINARY_MAX + IPC_FRAME_MAX)

const char *clconfd_archive_directory(const struct clconfd *daemon, char path[BASE_PATH_MAX])
{
	const char *disk = daemon->options.disk, *slash = strrchr(disk, '/');

	base_str_print(path, BASE_PATH_MAX, "%.*shistory", slash ? (int)(slash + 1 - disk) : 0,
		       disk);
	return path;
}

static const char *path_of(const struct clconfd *daemon, u64 cluster_id, u64 generation,
			   char path[BASE_PATH_MAX])
{
	size_t used = strlen(clconfd_archive_directory(daemon, path));

	base_str_print(path + used, BASE_PATH_MAX - used, "/%016llx-%llu",
		       (unsigned long long)cluster_id, (unsigned long long)generation);
	return path;
}

json_t *clconfd_archive_get(const struct clconfd *daemon, u64 cluster_id, u64 generation,
			    json_t **bytes)
{
	char path[BASE_PATH_MAX], *text, *end;
	ssize_t size = base_file_read(path_of(daemon, cluster_id, generation, path), FILE_MAX,
				      &text);
	struct conf_binary_head head;
	json_auto_t *origin = NULL;
	const char *reason;
	bool good;

	if (size < 0)
		return NULL;
	end = strchr(text, '\n');
	if (end && !conf_binary_head(&head, end + 1, (size_t)(text + size - end - 1), &reason) &&
	    head.cluster_id == cluster_id && head.generation == generation)
		origin = json_loadb(text, (size_t)(end - text), 0, NULL);
	good = !json_object_set_new(origin, "generation", json_integer((json_int_t)generation));
	history_redact(origin);
	if (good && bytes)
		*bytes = ipc_bytes(end + 1, (size_t)(text + size - end - 1));
	free(text);
	return good ? json_incref(origin) : NULL;
}

int clconfd_archive_put(const struct clconfd *daemon, const json_t *origin, const void *data,
			size_t size)
{
	size_t length = json_dumpb(origin, NULL, 0, JSON_COMPACT);
	char path[BASE_PATH_MAX], *file;
	struct conf_binary_head head;
	json_auto_t *kept = NULL;
	const char *reason;
	int err;

	if (!length || conf_binary_head(&head, data, size, &reason))
		return -EINVAL;
	if (!json_object_get(origin, "time"))
		kept = clconfd_archive_get(daemon, head.cluster_id, head.generation, NULL);
	if (kept)
		return 0;
	if (mkdir(clconfd_archive_directory(daemon, path), 0700) && errno != EEXIST)
		return -errno;
	file = malloc(length + 1 + size);
	if (!file)
		return -ENOMEM;
	json_dumpb(origin, file, length, JSON_COMPACT);
	file[length] = '\n';
	memcpy(file + length + 1, data, size);
	err = base_file_write(path_of(daemon, head.cluster_id, head.generation, path), file,
			      length + 1 + size, 0600);
	free(file);
	return err;
}

/* The numbers leap at an override. Those before it stay until the new era fills the history. */
bool clconfd_archive_covers(u64 installed, u64 generation)
{
	return generation <= installed && (installed - generation < CLCONFD_ARCHIVE_MAX ||
					   installed % MEMBER_ERA_EPOCHS < CLCONFD_ARCHIVE_MAX);
}

json_t *clconfd_archive_list(const struct clconfd *daemon, const struct conf_binary_head *installed)
{
	char path[BASE_PATH_MAX], rest;
	json_t *list = json_array();
	struct dirent **entry = NULL;
	int count = scandir(clconfd_archive_directory(daemon, path), &entry, NULL, versionsort);

	while (count-- > 0) {
		unsigned long long id, generation;

		if (sscanf(entry[count]->d_name, "%16llx-%18llu%c", &id, &generation, &rest) == 2 &&
		    id == installed->cluster_id && json_array_size(list) < CLCONFD_ARCHIVE_MAX &&
		    clconfd_archive_covers(installed->generation, generation))
			json_array_append_new(list, clconfd_archive_get(daemon, id, generation,
									NULL));
		free(entry[count]);
	}
	free(entry);
	return list;
}

void clconfd_archive_prune(const struct clconfd *daemon, const struct conf_binary_head *installed)
{
	char path[BASE_PATH_MAX];
	DIR *directory = opendir(clconfd_archive_directory(daemon, path));
	const struct dirent *entry;

	if (!directory)
		return;
	while ((entry = readdir(directory))) {
		unsigned long long id, generation;

		if (sscanf(entry->d_name, "%16llx-%18llu", &id, &generation) == 2 &&
		    (id != installed->cluster_id ||
		     (generation < installed->generation &&
		      !clconfd_archive_covers(installed->generation, generation))))
			unlinkat(dirfd(directory), entry->d_name, 0);
	}
	closedir(directory);
}
