// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_path.h"

#include <base/base.h>
#include <conf/conf_agent.h>
#include <conf/conf_service.h>

#include <limits.h>
#include <unistd.h>

/* As the kernel's MAXSYMLINKS. */
#define LINKS_MAX	40

/* Either @def, or the others. @provided: see assist_path_provided() */
struct owner {
	const struct assist_package *def;
	const struct conf *conf;
	const struct conf_package *package;
	bool provided;
	assist_link_reader *link_read;	/* NULL: readlink() */
};

static bool is_within(const char *path, const char *directory)
{
	size_t length = strlen(directory);

	return !strncmp(path, directory, length) && (!path[length] || path[length] == '/');
}

const char *assist_path_below(const struct conf *conf, const struct conf_package *package,
			      const char *path)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, "fs_directory")))
		if (is_within(path, conf_text(conf, item->value)))
			return conf_text(conf, item->value);
	return NULL;
}

static const char *agent_directory(const struct conf *conf, const struct conf_package *package,
				   const char *path)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, "ocf_agent"))) {
		struct conf_agent row = conf_agent_find(conf_text(conf, item->value));
		const char *directory;

		if (!row.mount_parameter)
			continue;
		directory = conf_service_param(conf, package, item->service - 1,
					       row.mount_parameter);
		if (*directory && is_within(path, directory))
			return directory;
	}
	return NULL;
}

static const char *provided_directory(const struct conf *conf, const struct conf_package *package,
				      const char *path, bool seen[CONF_PACKAGES_MAX])
{
	const char *found = assist_path_below(conf, package, path) ?:
			    agent_directory(conf, package, path);

	for (u8 i = 0; !found && i < package->placement.dependency_count; i++) {
		const struct conf_dependency *needed = &package->placement.dependency[i];

		if (needed->down || needed->location != CONF_SAME_NODE ||
		    needed->package >= conf->package_count || seen[needed->package])
			continue;
		seen[needed->package] = true;
		found = provided_directory(conf, &conf->package[needed->package], path, seen);
	}
	return found;
}

static const char *directory_of(const struct owner *owner, const char *path)
{
	if (owner->provided)
		return provided_directory(owner->conf, owner->package, path,
					  (bool[CONF_PACKAGES_MAX]){ false });
	if (!owner->def)
		return assist_path_below(owner->conf, owner->package, path);
	for (u16 at = 0; at < owner->def->word_count; at++) {
		const char *directory = assist_step_value(owner->def, at, ".fs_directory");

		if (directory && is_within(path, directory))
			return directory;
	}
	return NULL;
}

/* Resolves one name at a time. @done has no links, and is "" for the root. */
static const char *walk(const struct owner *owner, const char *path)
{
	char done[PATH_MAX] = "", todo[PATH_MAX], link[PATH_MAX], *rest = todo;
	const char *name, *found;

	base_str_print(todo, sizeof(todo), "%s", path);
	for (int links = 0; links < LINKS_MAX && (name = strsep(&rest, "/")); ) {
		size_t used = strlen(done);
		ssize_t length;

		if (!strcmp(name, "..") && used)
			*strrchr(done, '/') = 0;
		if (!*name || !strcmp(name, ".") || !strcmp(name, ".."))
			continue;
		base_str_print(done + used, sizeof(done) - used, "/%s", name);
		found = directory_of(owner, done);
		if (found)
			return found;
		length = owner->link_read ? owner->link_read(path, done, link, sizeof(link) - 1) :
			 readlink(done, link, sizeof(link) - 1);
		if (length <= 0)
			continue;
		base_str_print(link + length, sizeof(link) - (size_t)length, "/%s", rest ?: "");
		base_str_print(todo, sizeof(todo), "%s", link);
		done[*link == '/' ? 0 : used] = 0;
		rest = todo;
		links++;
	}
	return NULL;
}

const char *assist_path_configured(const struct conf *conf, const struct conf_package *package,
				   const char *path)
{
	return walk(&(struct owner){ .conf = conf, .package = package }, path);
}

const char *assist_path_defined(const struct assist_package *def, const char *path,
				assist_link_reader *link_read)
{
	return walk(&(struct owner){ .def = def, .link_read = link_read }, path);
}

const char *assist_path_provided(const struct conf *conf, const struct conf_package *package,
				 const char *path)
{
	return walk(&(struct owner){ .conf = conf, .package = package, .provided = true }, path);
}
