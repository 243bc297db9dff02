// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_unit_files.h"

#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <base/child.h>

#define QUERY_NS	(30 * BASE_NS_PER_S)
#define ANSWER_MAX	(8 << 20)
#define ETC		"/etc/"
/* It has the settings of all units, and of the node's network. */
#define SYSTEMD_ETC	"/etc/systemd"

/* Return: the output, which the caller frees; NULL if the query has failed. */
static char *query(const char *const *argv)
{
	struct child_run run = { .timeout_ns = QUERY_NS, .output_max = ANSWER_MAX };

	if (!child_exec(&run, argv, NULL))
		return run.output;
	free(run.output);
	return NULL;
}

/* Return: the files of the software that owns @path, one on a line, or NULL. Sets its @name. */
static char *software_list(const char *path, char name[NAME_MAX])
{
	char *owner = query((const char *[]){ "dpkg-query", "-S", path, NULL });
	bool dpkg = owner;

	owner = owner ?: query((const char *[]){ "rpm", "-qf", "--qf", "%{NAME}\n", path, NULL });
	if (!owner)
		return NULL;
	base_str_print(name, NAME_MAX, "%.*s", (int)strcspn(owner, ":, \n"), owner);
	free(owner);
	return query((const char *[]){ dpkg ? "dpkg-query" : "rpm", dpkg ? "-L" : "-ql", name,
				       NULL });
}

/* Do both begin with the same word, as "php" and "php8.2-fpm" do? */
static bool is_namesake(const char *one, const char *other)
{
	size_t length = 0;

	while (isalpha((unsigned char)one[length]))
		length++;
	return length && !strncmp(one, other, length) && !isalpha((unsigned char)other[length]);
}

/*
 * Adds the topmost directory on the way to @path that is named after the software, because the
 * administrator's own files go there. Other directories may be shared, so then only a file counts.
 */
static void path_add(json_t *paths, char *path, const char *software)
{
	bool named = false;
	struct stat st;

	if (strncmp(path, ETC, strlen(ETC)))
		return;
	for (char *slash = path + strlen(ETC) - 1; slash && !named; ) {
		named = is_namesake(slash + 1, software);
		slash = strchr(slash + 1, '/');
		if (named && slash)
			*slash = '\0';
	}
	if (strcmp(path, SYSTEMD_ETC) && !lstat(path, &st) && (named || !S_ISDIR(st.st_mode)))
		utf8_object_set_new(paths, path, json_true());
}

void unit_files_find(const char *unit, json_t *paths)
{
	static const char *const places[] = { "/lib/systemd/system", "/usr/lib/systemd/system" };
	const char *at = strchr(unit, '@'), *type = strrchr(unit, '.');
	char path[BASE_PATH_MAX], software[NAME_MAX], *list = NULL, *rest, *line;

	for (size_t i = 0; i < sizeof(places) / sizeof(places[0]) && type && !list; i++) {
		/* An instance has the file of its template. */
		base_str_print(path, sizeof(path), "%s/%.*s%s", places[i],
			       (int)((at ? at + 1 : type) - unit), unit, type);
		if (!access(path, F_OK))
			list = software_list(path, software);
	}
	if (!list)
		return;
	/* NAME-server often leaves its directory to NAME-common. */
	base_str_print(path, sizeof(path), ETC "%.*s", (int)strcspn(software, "-"), software);
	path_add(paths, path, software);
	for (rest = list; (line = strsep(&rest, "\n")); )
		path_add(paths, line, software);
	free(list);
}
