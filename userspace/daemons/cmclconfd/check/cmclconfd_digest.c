// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_digest.h"
#include "cmclconfd_store.h"
#include "cmclconfd_tree.h"
#include "cmclconfd_verify.h"

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <assist/assist_path.h>
#include <conf/conf_item.h>
#include <conf/conf_module.h>
#include <installed/installed_unit.h>

/* What is larger is no script. */
#define SCRIPT_MAX	(1024 * 1024)
#define DIGEST_HEX	16

/* @paths: by path, true if the package also starts without the file */
struct listing {
	const struct conf *conf;
	const struct conf_package *package;
	json_t *paths;
};

/* An open file on the package's storage would keep it from being unmounted. */
static bool path_add(const struct listing *listing, const char *path, bool optional)
{
	if (assist_path_provided(listing->conf, listing->package, path))
		return false;
	utf8_object_set_new(listing->paths, path, json_boolean(optional));
	return true;
}

static void directory_add(const struct listing *listing, const char *directory)
{
	DIR *stream = path_add(listing, directory, false) ? opendir(directory) : NULL;
	char path[BASE_PATH_MAX];
	struct dirent *entry;

	if (!stream)
		return;
	while ((entry = readdir(stream))) {
		base_str_print(path, sizeof(path), "%s/%s", directory, entry->d_name);
		if (*entry->d_name != '.')
			path_add(listing, path, false);
	}
	closedir(stream);
}

static bool unit_file_add(const void *listing, const char *path)
{
	return path_add(listing, path, true);
}

static json_t *paths_list(const struct clconfd *daemon, const struct conf *conf,
			  const struct conf_package *package)
{
	const struct listing listing = { conf, package, json_object() };
	json_auto_t *ignored = json_array(), *programs = json_array();
	const struct conf_item *item = NULL;
	char module[BASE_PATH_MAX];
	const json_t *path;
	size_t at;

	clconfd_check_packages(&(struct clconfd_check){
		daemon, conf, package, NULL, CLCONFD_PROGRAMS, ignored, programs });
	json_array_foreach(programs, at, path)
		path_add(&listing, json_string_value(path), false);
	while ((item = conf_item_next(conf, package, item, "module_name"))) {
		base_str_print(module, sizeof(module), CONF_MODULE_DIR_OWN "/%s",
			       conf_text(conf, item->value));
		directory_add(&listing, module);
	}
	while ((item = conf_item_next(conf, package, item, "service_unit")))
		installed_unit_walk(conf_text(conf, item->value), unit_file_add, &listing);
	return listing.paths;
}

json_t *clconfd_digest_paths(const struct clconfd *daemon, const struct conf *conf,
			     const struct conf_package *package)
{
	json_auto_t *paths = paths_list(daemon, conf, package);
	json_t *list = json_array(), *optional;
	const char *path;

	json_object_foreach(paths, path, optional)
		json_array_append_new(list, utf8_string(path));
	clconfd_trees_watch(daemon, conf, package, list);
	return list;
}

/* Compiled programs are left out: they differ during every rolling upgrade. */
static json_t *digest_of(const char *path, struct stat *st)
{
	char digest[CLCONFD_SHA256_HEX + 1], *text;
	json_t *result = NULL;
	ssize_t size;

	if (stat(path, st) || !S_ISREG(st->st_mode) || st->st_size > SCRIPT_MAX)
		return NULL;
	size = base_file_read(path, SCRIPT_MAX, &text);
	if (size < 0)
		return NULL;
	if (!memchr(text, '\0', (size_t)size)) {
		clconfd_sha256(text, (size_t)size, digest);
		result = utf8_stringn(digest, DIGEST_HEX);
	}
	free(text);
	return result;
}

static json_int_t ms_of(const struct timespec *time)
{
	return (json_int_t)time->tv_sec * 1000 + time->tv_nsec / 1000000;
}

static void file_add(json_t *scripts, json_t *details, const char *path, bool optional)
{
	char *real = realpath(path, NULL);
	json_t *digest = NULL;
	struct stat st;

	/* The toolkits belong to the release, like compiled programs. */
	if (real && strncmp(real, CONF_DIR_LIB "/", strlen(CONF_DIR_LIB "/")))
		digest = digest_of(path, &st);
	if (digest) {
		utf8_object_set_new(scripts, path, digest);
		utf8_object_set_new(details, path, utf8_pack(
			"{s:I, s:I, s:s*, s:o*}", "mtime_ms", ms_of(&st.st_mtim),
			"ctime_ms", ms_of(&st.st_ctim), "target", strcmp(real, path) ? real : NULL,
			"optional", optional ? json_true() : NULL));
	}
	free(real);
}

void clconfd_digest_add(json_t *findings, const struct clconfd *daemon, const struct conf *conf,
			const struct conf_package *package)
{
	json_auto_t *paths = paths_list(daemon, conf, package);
	json_t *scripts = json_object(), *details = json_object(), *optional;
	const char *path;

	json_object_foreach(paths, path, optional)
		file_add(scripts, details, path, json_is_true(optional));
	json_object_set_new(findings, "scripts", scripts);
	json_object_set_new(findings, "details", details);
	json_object_set_new(findings, "trees", clconfd_trees(daemon, conf, package));
}
