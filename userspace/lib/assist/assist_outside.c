// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_outside.h"

#include <base/base.h>

#include <glob.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

/* In the state directory. The links are named PACKAGE:NOTE. */
#define MARKS	"/outside"

void assist_outside_set(const char *package, const char *note, bool outside)
{
	const char *name = strrchr(note, '/');
	char marks[BASE_PATH_MAX], link[BASE_PATH_MAX];

	if (!name)
		return;
	base_str_print(marks, sizeof(marks), "%.*s/.." MARKS, (int)(name - note), note);
	base_str_print(link, sizeof(link), "%s/%s:%s", marks, package, name + 1);
	unlink(link);
	if (!outside)
		return;
	mkdir(marks, 0700);
	if (symlink(note, link))
		fprintf(stderr, "%s: %s\n", link, strerror(errno));
}

void assist_outside_find(const char *directory, char package[CONF_NAME_MAX + 1])
{
	char pattern[BASE_PATH_MAX];
	glob_t links = { 0 };

	*package = '\0';
	base_str_print(pattern, sizeof(pattern), "%s" MARKS "/*:*", directory);
	glob(pattern, GLOB_NOESCAPE, NULL, &links);
	for (size_t i = 0; i < links.gl_pathc && !*package; i++) {
		const char *name = strrchr(links.gl_pathv[i], '/') + 1;

		if (!access(links.gl_pathv[i], F_OK))
			base_str_print(package, CONF_NAME_MAX + 1, "%.*s", (int)strcspn(name, ":"),
				       name);
	}
	globfree(&links);
}
