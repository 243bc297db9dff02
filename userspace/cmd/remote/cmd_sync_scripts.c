// SPDX-License-Identifier: GPL-2.0-or-later
/* Which files of a package have to be the same on its nodes. */
#include "cmd_sync.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include <base/base_space.h>
#include <conf/conf_item.h>
#include <installed/installed_unit.h>

const char *sync_storage_owner(const struct conf *conf, const char *path)
{
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, &conf->package[i], item, "fs_directory")))
			if (installed_is_below(path, conf_text(conf, item->value)))
				return conf->package[i].name;
	}
	return NULL;
}

static bool is_binary(const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	char head[4] = "";
	bool is = fd >= 0 && read(fd, head, sizeof(head)) == sizeof(head) &&
		  !memcmp(head, "\177ELF", sizeof(head));

	if (fd >= 0)
		close(fd);
	return is;
}

/* @named: the administrator has named the path, so it may be in a directory of the system */
struct finder {
	const struct conf *conf;
	json_t *paths;
	u64 nodes;
	bool named;
};

static void path_add(const struct finder *finder, const char *path)
{
	json_auto_t *hex = ipc_bytes_of_text(path);
	const char *key = json_string_value(hex);

	if (key && *path == '/' && (finder->named || !installed_is_system(path)) &&
	    !sync_storage_owner(finder->conf, path))
		utf8_object_set_new(finder->paths, key, json_integer(
			base_json_int(finder->paths, key) | (json_int_t)finder->nodes));
}

/* A script may be a symbolic link, which is of no use without the links and the file behind it. */
static void script_add(const struct finder *finder, const char *path)
{
	char real[BASE_PATH_MAX], step[BASE_PATH_MAX];

	if (*path != '/' || sync_storage_owner(finder->conf, path))
		return;
	if (realpath(path, real) && strcmp(real, path)) {
		path_add(finder, real);
		base_str_copy(step, sizeof(step), path);
		while (!installed_is_system(real) && !sync_storage_owner(finder->conf, real) &&
		       installed_link_follow(step))
			path_add(finder, step);
	}
	path_add(finder, path);
}

static void command_add(const struct finder *finder, const char *command)
{
	char path[BASE_PATH_MAX];
	struct stat st;

	base_str_print(path, sizeof(path), "%.*s", (int)strcspn(command, " \t;&|<>"), command);
	if (*path == '/' && !strpbrk(path, "$`*?\\\"'") &&
	    !sync_storage_owner(finder->conf, path) && !is_binary(path))
		script_add(finder, path);
	/* Some interpreters also take the directory of an application. */
	if (base_script_argument(command, path, sizeof(path)) &&
	    !sync_storage_owner(finder->conf, path) && !stat(path, &st) && S_ISREG(st.st_mode) &&
	    !is_binary(path))
		script_add(finder, path);
}

/* A mask is no file. It is meant for this node, and would keep the others from the package. */
static bool unit_file_add(const void *finder, const char *path)
{
	struct stat st;

	if (!stat(path, &st) && S_ISREG(st.st_mode))
		script_add(finder, path);
	return true;
}

/* @top: the directory that is walked */
struct linked {
	const struct finder *finder;
	const char *top;
};

static bool linked_visit(void *arg, const char *path, const struct stat *st)
{
	const struct linked *linked = arg;

	if (!installed_is_below(path, linked->top))
		path_add(linked->finder, path);
	return !S_ISDIR(st->st_mode) || !sync_storage_owner(linked->finder->conf, path);
}

void sync_linked_add(const struct conf *conf, json_t *paths)
{
	const struct installed_dirs dirs = { CMD_ETC, CMD_RUN, BASE_SPACE_STATE };
	json_auto_t *tops = json_deep_copy(paths);
	const char *hex;
	json_t *nodes;

	json_object_foreach(tops, hex, nodes) {
		const struct finder finder = { conf, paths, (u64)json_integer_value(nodes), false };
		char top[BASE_PATH_MAX] = "";

		base_hex_read(hex, top, strlen(hex) / 2);
		installed_tree_walk(&dirs, top, linked_visit, &(struct linked){ &finder, top });
	}
}

static void named_add(const struct finder *finder, const char *named)
{
	char path[BASE_PATH_MAX];

	if (!remote_path(named, path))
		script_add(&(struct finder){ finder->conf, finder->paths, finder->nodes, true },
			   path);
}

void sync_scripts_add(const struct conf *conf, const struct conf_package *package, json_t *paths)
{
	struct finder finder = { .conf = conf, .paths = paths };
	const struct conf_item *item = NULL;
	char module[BASE_PATH_MAX];

	for (u16 i = 0; i < package->node_count; i++)
		finder.nodes |= 1ULL << (conf_node_by_id(conf, package->node[i].id) -
					 conf->cluster.node);
	script_add(&finder, conf_text(conf, package->run_script));
	script_add(&finder, conf_text(conf, package->halt_script));
	for (u8 i = 0; i < package->service_count; i++)
		command_add(&finder, conf_text(conf, package->service[i].cmd));
	while ((item = conf_item_next(conf, package, item, NULL))) {
		if (conf_item_is_script(item))
			script_add(&finder, conf_text(conf, item->value));
		if (!strcmp(conf_item_keyword(item), "service_probe"))
			command_add(&finder, conf_text(conf, item->value));
		if (!strcmp(conf_item_keyword(item), "service_unit"))
			installed_unit_walk(conf_text(conf, item->value), unit_file_add, &finder);
		if (!strcmp(conf_item_keyword(item), "sync_path"))
			named_add(&finder, conf_text(conf, item->value));
		if (strcmp(conf_item_keyword(item), "module_name"))
			continue;
		base_str_print(module, sizeof(module), "%s/%s", cmd_path(CMD_ETC, "modules"),
			       conf_text(conf, item->value));
		if (!access(module, F_OK))
			script_add(&finder, module);
	}
}

void sync_monitors_add(const struct conf *conf, json_t *paths)
{
	const struct finder finder = { .conf = conf, .paths = paths, .nodes = UINT64_MAX };

	for (u16 i = 0; i < conf->cluster.monitors.count; i++)
		command_add(&finder, conf_text(conf, conf->cluster.monitors.entry[i].cmd));
}
