// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A part of the package that waited at its own barrier would fail the start or halt. So a cgroup
 * passes in each case of doubt: if it is created later, and if it has a server, which an agent or
 * a script may use for the package.
 */
#include "cmsrvassistd_outsider.h"
#include "cmsrvassistd_freeze.h"

#include <dirent.h>
#include <sys/stat.h>

#include <assist/assist_tag.h>
#include <assist/assist_unit.h>
#include <base/base.h>
#include <ip/tcp_sockets.h>

/* A cgroup's id is its inode number. A user's manager may start containers for the package. */
static void slice_add(const char *slice, int level, struct barrier_parties *parties)
{
	DIR *directory = level <= BARRIER_CGROUP_LEVELS ? opendir(slice) : NULL;
	char path[BASE_PATH_MAX];
	const struct dirent *entry;

	if (!directory)
		return;
	while ((entry = readdir(directory)) && parties->cgroup_count < BARRIER_LIST_MAX) {
		const char *type = strrchr(entry->d_name, '.') ?: "";

		if (!strcmp(type, ".slice")) {
			base_str_print(path, sizeof(path), "%s/%s", slice, entry->d_name);
			slice_add(path, level + 1, parties);
		} else if ((!strcmp(type, ".service") || !strcmp(type, ".scope")) &&
			   strncmp(entry->d_name, "user@", strlen("user@"))) {
			parties->cgroup[parties->cgroup_count++] = entry->d_ino;
		}
	}
	closedir(directory);
}

static void id_remove(struct barrier_parties *parties, u64 id)
{
	for (u16 i = 0; i < parties->cgroup_count; i++)
		if (parties->cgroup[i] == id)
			parties->cgroup[i] = parties->cgroup[--parties->cgroup_count];
}

static bool path_remove(const char *cgroup, void *parties)
{
	char path[BASE_PATH_MAX];
	struct stat st;

	base_str_print(path, sizeof(path), "%s", cgroup);
	for (; strlen(path) > strlen(assist_cgroup_root()); *(strrchr(path, '/') ?: path) = 0)
		if (!stat(path, &st))
			id_remove(parties, st.st_ino);
	return true;
}

static void server_remove(void *parties, const struct tcp_socket *found)
{
	id_remove(parties, found->cgroup);
}

void assistd_outsiders_find(const struct assistd_package *package, struct barrier_parties *parties)
{
	slice_add(assist_cgroup_root(), 1, parties);
	path_remove(package->assistd->cgroup, parties);
	for (u16 i = 0; i < package->service_count; i++)
		assistd_unit_cgroups(package, i, path_remove, parties);
	if (tcp_sockets_visit(true, server_remove, parties))
		parties->cgroup_count = 0;
}
