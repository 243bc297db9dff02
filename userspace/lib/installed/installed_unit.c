// SPDX-License-Identifier: GPL-2.0-or-later
#include "installed_unit.h"

#include <dirent.h>
#include <fnmatch.h>
#include <string.h>
#include <base/base.h>

#define OWN_UNITS	"/etc/systemd/system"

static void files_visit(const char *unit, installed_unit_visit_t *visit, const void *arg)
{
	char path[BASE_PATH_MAX];
	struct dirent *entry;
	DIR *stream;

	base_str_print(path, sizeof(path), OWN_UNITS "/%s", unit);
	visit(arg, path);
	base_str_print(path, sizeof(path), OWN_UNITS "/%s.d", unit);
	stream = visit(arg, path) ? opendir(path) : NULL;
	if (!stream)
		return;
	while ((entry = readdir(stream))) {
		base_str_print(path, sizeof(path), OWN_UNITS "/%s.d/%s", unit, entry->d_name);
		if (!fnmatch("*.conf", entry->d_name, FNM_PERIOD))
			visit(arg, path);
	}
	closedir(stream);
}

void installed_unit_walk(const char *unit, installed_unit_visit_t *visit, const void *arg)
{
	const char *at = strchr(unit, '@'), *type = strrchr(unit, '.');
	char template[BASE_PATH_MAX];

	files_visit(unit, visit, arg);
	if (!at || !type)
		return;
	base_str_print(template, sizeof(template), "%.*s@%s", (int)(at - unit), unit, type);
	files_visit(template, visit, arg);
}
