// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_read.h"
#include "cmclconfd_replaced.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <base/version.h>
#include <conf/conf_item.h>

#define DELETED	" (deleted)\n"

/* An alias is a link to the unit's file. */
void clconfd_unit_names_add(json_t *units, const char *name)
{
	static const char *const roots[] = { "/etc", "/run", "/usr/local/lib", "/usr/lib" };
	char link[BASE_PATH_MAX];

	utf8_object_set_new(units, name, json_true());
	for (size_t i = 0; i < sizeof(roots) / sizeof(roots[0]); i++) {
		char *file;

		base_str_print(link, sizeof(link), "%s/systemd/system/%s", roots[i], name);
		file = realpath(link, NULL);
		if (!file)
			continue;
		utf8_object_set_new(units, strrchr(file, '/') + 1, json_true());
		free(file);
		return;
	}
}

static json_t *package_units(const struct conf *conf)
{
	json_t *units = json_object();

	for (u16 i = 0; conf && i < conf->package_count; i++) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, &conf->package[i], item, "service_unit")))
			clconfd_unit_names_add(units, conf_text(conf, item->value));
	}
	return units;
}

static bool is_ours(const char *process, const json_t *units)
{
	char *text = clconfd_slurp("%s/cgroup", process), *rest = text, *name;
	/* Packages with limits run outside of cmsrvassistd's unit. */
	bool ours = text && strstr(text, "::/tocsin/");

	while (!ours && (name = strsep(&rest, "/\n")))
		ours = !fnmatch("tocsin-cm*.service", name, 0) || json_object_get(units, name);
	free(text);
	return ours;
}

/* Compilers at run time map deleted files, too: in /tmp, in /dev/shm, or of memfd_create(). */
static const char *replaced_in(char *line)
{
	char *path = strchr(line, '/'), *end = path ? strstr(path, DELETED) : NULL;
	char rights[5];

	if (!end || sscanf(line, "%*s %4s", rights) != 1 || !strchr(rights, 'x'))
		return NULL;
	*end = '\0';
	return fnmatch("/@(usr|lib|lib64|bin|sbin|opt)/*", path, FNM_EXTMATCH) ? NULL : path;
}

static void examine(json_t *all, const char *process)
{
	char path[BASE_PATH_MAX], *line = NULL, *name;
	const char *file = NULL;
	size_t size = 0;
	FILE *maps;

	base_str_print(path, sizeof(path), "%s/maps", process);
	maps = fopen(path, "re");
	if (!maps)
		return;
	while (!file && getline(&line, &size, maps) > 0)
		file = replaced_in(line);
	fclose(maps);
	name = file ? clconfd_slurp("%s/comm", process) : NULL;
	if (name)
		utf8_object_set_new(all, base_str_trim(name), utf8_string(file));
	free(name);
	free(line);
}

json_t *clconfd_replaced(const char *proc, const struct conf *conf)
{
	json_t *all = json_object(), *units = package_units(conf);
	char pattern[BASE_PATH_MAX];
	glob_t found;

	base_str_print(pattern, sizeof(pattern), "%s/[1-9]*", proc);
	clconfd_find(&found, pattern);
	for (size_t i = 0; i < found.gl_pathc; i++)
		if (is_ours(found.gl_pathv[i], units))
			examine(all, found.gl_pathv[i]);
	globfree(&found);
	json_decref(units);
	return all;
}

const char *clconfd_installed_version(void)
{
	return base_program_is_replaced() ? NULL : TOCSIN_VERSION;
}
