// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_save.h"
#include "cmd_conf_files.h"
#include "cmd_conf_pgconf.h"
#include "cmd_sync.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include <base/base_save.h>
#include <base/base_space.h>
#include <base/child.h>
#include <installed/installed_tree.h>

#define SAVED_TAPES	"tapes.ascii"
#define SAVED_PACKAGES	"packages"
/* STORED: releases before 0.7 wrote no such file, and had other defaults. */
#define SAVED_FORMAT	"format"
#define FORMAT		"2\n"
#define TAR_NS		(300 * BASE_NS_PER_S)

static const char *below(const char *directory, const char *name, char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%s/%s", directory, name);
	return path;
}

static bool has_suffix(const char *name, const char *suffix)
{
	return !strcmp(strrchr(name, '.') ?: "", suffix);
}

static int is_visible(const struct dirent *entry)
{
	return *entry->d_name != '.';
}

static bool is_package_file(const char *name)
{
	return has_suffix(name, ".pkg") || has_suffix(name, ".conf");
}

/* Calls @visit with the path of each entry of @directory, until it fails. */
static int files_walk(const char *directory, int (*visit)(const char *path, void *arg), void *arg)
{
	char path[BASE_PATH_MAX];
	struct dirent **entries;
	int count = scandir(directory, &entries, is_visible, versionsort), code = CMD_OK;

	if (count < 0)
		return cmd_error("%s: %s; name a directory that tocsin save has written",
				 directory, strerror(errno));
	for (int i = 0; i < count; i++) {
		code = code ?: visit(below(directory, entries[i]->d_name, path), arg);
		free(entries[i]);
	}
	free(entries);
	return code;
}

/* ---- save ---- */

/* @listed: the paths that @list has, in hexadecimal */
struct listing {
	const struct conf *conf;
	FILE *list;
	json_t *listed;
	unsigned int files;
};

static bool file_list(void *arg, const char *path, const struct stat *st)
{
	json_auto_t *hex = ipc_bytes_of_text(path);
	struct listing *listing = arg;

	if (sync_storage_owner(listing->conf, path) ||
	    json_object_get(listing->listed, json_string_value(hex)))
		return false;
	utf8_object_set_new(listing->listed, json_string_value(hex), json_true());
	if (S_ISREG(st->st_mode) && st->st_size > INSTALLED_FILE_MAX) {
		cmd_error("warning: %s is not saved: it has more than %d MiB", path,
			  INSTALLED_FILE_MAX >> 20);
		return false;
	}
	fprintf(listing->list, "%s%c", path, '\0');
	listing->files += !S_ISDIR(st->st_mode);
	return true;
}

/* What cmsync would copy, as names for tar. Return: the number of files. */
static unsigned int scripts_list(const struct conf *conf, FILE *list)
{
	const struct installed_dirs dirs = { CMD_ETC, CMD_RUN, BASE_SPACE_STATE };
	json_auto_t *paths = json_object(), *listed = json_object();
	struct listing listing = { .conf = conf, .list = list, .listed = listed };
	const char *hex;
	json_t *nodes;

	sync_monitors_add(conf, paths);
	for (u16 i = 0; i < conf->package_count; i++)
		sync_scripts_add(conf, &conf->package[i], paths);
	json_object_foreach(paths, hex, nodes) {
		char path[BASE_PATH_MAX] = "";
		struct stat status;

		base_hex_read(hex, path, strlen(hex) / 2);
		if (lstat(path, &status))
			cmd_error("warning: %s is not saved: on this node: %s", path,
				  strerror(errno));
		else
			installed_tree_walk(&dirs, path, file_list, &listing);
	}
	return listing.files;
}

int cmd_conf_save_scripts(const struct conf *conf, const char *directory, unsigned int *count)
{
	char archive[BASE_PATH_MAX], names[BASE_PATH_MAX];
	const char *const argv[] = {
		"tar", "-cPf", below(directory, CMD_SAVED_SCRIPTS, archive), "--null",
		"--no-recursion", "--transform=s,^/*,,S", "-T", below(directory, "names", names),
		NULL
	};
	struct child_run tar = { .timeout_ns = TAR_NS, .output_max = CHILD_SAID_MAX };
	FILE *list = fopen(names, "we");
	int code;

	if (list)
		*count = scripts_list(conf, list);
	if (!list || fclose(list))
		return cmd_error("%s: %s", names, strerror(errno));
	code = child_exec(&tar, argv, NULL);
	free(tar.output);
	unlink(names);
	chmod(archive, 0600);
	if (code == CHILD_CANNOT)
		return cmd_error("tar cannot be run: install it");
	return code ? cmd_error("%s: %s", archive, code < 0 ? strerror(-code) : tar.said) : CMD_OK;
}

static int format_save(const char *directory)
{
	char path[BASE_PATH_MAX];
	int err = base_file_save(below(directory, SAVED_FORMAT, path), FORMAT, strlen(FORMAT), 0600,
				 false);

	return err ? cmd_error("%s: %s", path, strerror(-err)) : CMD_OK;
}

static bool is_directory(const char *path)
{
	struct stat status;

	return !stat(path, &status) && S_ISDIR(status.st_mode);
}

/* Moves a file or a tree into the directory @into, and replaces only files of the same name. */
static int merge(const char *path, void *into)
{
	char target[BASE_PATH_MAX];

	below(into, strrchr(path, '/') + 1, target);
	if (is_directory(path) && is_directory(target))
		return files_walk(path, merge, target);
	return rename(path, target) ? cmd_error("%s: %s", target, strerror(errno)) : CMD_OK;
}

/* Hides a package file that the directory @fresh lacks. It may be somebody's only copy. */
static int stale_hide(const char *path, void *fresh)
{
	const char *name = strrchr(path, '/') + 1;
	char other[BASE_PATH_MAX];

	if (!is_package_file(name) || !access(below(fresh, name, other), F_OK))
		return CMD_OK;
	base_str_print(other, sizeof(other), "%.*s.%s.old", (int)(name - path), path, name);
	if (rename(path, other))
		return cmd_error("%s: %s", path, strerror(errno));
	printf("%s is no part of this configuration, and is renamed to %s\n", path, other);
	return CMD_OK;
}

/* Puts the files of @temporary into a directory that exists, such as a checkout of git. */
static int update(const char *temporary, const char *directory)
{
	char packages[BASE_PATH_MAX], fresh[BASE_PATH_MAX];

	below(temporary, SAVED_PACKAGES, fresh);
	if (is_directory(below(directory, SAVED_PACKAGES, packages)) &&
	    files_walk(packages, stale_hide, fresh))
		return CMD_FAILED;
	/* The packages are first: a cluster file without them would ask for their deletion. */
	if (merge(fresh, (void *)directory) || files_walk(temporary, merge, (void *)directory))
		return CMD_FAILED;
	cmd_conf_directory_remove(temporary);
	return CMD_OK;
}

static int publish(const char *temporary, const char *directory, bool exists)
{
	int fd = open(temporary, O_RDONLY | O_CLOEXEC), code;

	if (fd < 0 || syncfs(fd) || (!exists && rename(temporary, directory)))
		code = cmd_error("%s: %s", directory, strerror(errno));
	else
		code = exists ? update(temporary, directory) : CMD_OK;
	if (!code && syncfs(fd))
		code = cmd_error("%s: %s", directory, strerror(errno));
	if (fd >= 0)
		close(fd);
	return code;
}

/* Refuses a directory that has the files of another cluster. */
static int owner_check(const struct conf *conf, const char *directory)
{
	struct conf_report *report = calloc(1, sizeof(*report));
	struct conf *saved = malloc(sizeof(*saved));
	int code = report && saved ? CMD_OK : cmd_error("out of memory");
	char path[BASE_PATH_MAX], *text = NULL;
	ssize_t size = base_file_read(below(directory, CMD_SAVED_CLUSTER, path), CMD_CONF_FILE_MAX,
				      &text);

	if (!code && size >= 0) {
		conf_init(saved);
		conf_parse_cluster(saved, text, (size_t)size, 0, report);
		if (*saved->cluster.name && strcmp(saved->cluster.name, conf->cluster.name))
			code = cmd_error("nothing was saved: %s describes cluster %s, not %s", path,
					 saved->cluster.name, conf->cluster.name);
	}
	free(text);
	free(saved);
	free(report);
	return code;
}

int cmd_conf_save(const struct conf *conf, const char *directory)
{
	char temporary[BASE_PATH_MAX], path[BASE_PATH_MAX];
	bool exists = is_directory(directory);
	unsigned int scripts = 0;

	if (remote_path(directory, path) || owner_check(conf, directory))
		return CMD_FAILED;
	base_str_print(temporary, sizeof(temporary), "%s%s.XXXXXX", path, exists ? "/.saving" : "");
	if (!mkdtemp(temporary))
		return cmd_error("%s: %s", directory, strerror(errno));
	/* The cluster file is last, so that what an interruption leaves cannot be restored. */
	if (cmd_conf_write_packages(conf, below(temporary, SAVED_PACKAGES, path)) ||
	    cmd_conf_write_tapes(conf, below(temporary, SAVED_TAPES, path)) ||
	    cmd_conf_save_scripts(conf, temporary, &scripts) ||
	    cmd_conf_pgconf_save(conf, temporary) || format_save(temporary) ||
	    cmd_conf_write(conf, NULL, below(temporary, CMD_SAVED_CLUSTER, path)) ||
	    publish(temporary, directory, exists)) {
		cmd_conf_directory_remove(temporary);
		return cmd_error(exists ? "the save is not complete" : "nothing was saved");
	}
	printf("cluster %s: generation %llu is saved in %s (packages: %u, scripts: %u)\n",
	       conf->cluster.name, (unsigned long long)conf->cluster.generation, directory,
	       conf->package_count, scripts);
	return CMD_OK;
}

/* ---- restore ---- */

static int package_file_take(const char *path, void *run)
{
	char saved[BASE_PATH_MAX];

	if (has_suffix(path, ".pkg")) {
		base_str_print(saved, sizeof(saved), "%.*s.conf", (int)(strrchr(path, '.') - path),
			       path);
		if (!access(saved, F_OK)) {
			cmd_error("warning: %s is not read, because %s exists", path, saved);
			return CMD_OK;
		}
	} else if (!has_suffix(path, ".conf")) {
		cmd_error("warning: %s is not read; name a package file NAME.conf or NAME.pkg",
			  path);
		return CMD_OK;
	}
	return cmd_conf_add_package(run, strdup(path));
}

static int stray_file_warn(const char *path, void *unused)
{
	if (is_package_file(path))
		cmd_error("warning: %s is not read; package files belong into the subdirectory "
			  SAVED_PACKAGES, path);
	return CMD_OK;
}

/* Packages that have no file are deleted. */
static int compose(struct cmd_conf *run)
{
	struct conf *conf = run->conf;
	u16 kept = 0;

	if (run->report->errors)
		return CMD_OK;
	if (run->old && strcmp(run->old->cluster.name, conf->cluster.name))
		return cmd_error("this node is in cluster %s, not in %s: nothing was changed",
				 run->old->cluster.name, conf->cluster.name);
	for (u16 i = 0; i < conf->package_count; i++)
		if (conf->package[i].place.line)
			conf->package[kept++] = conf->package[i];
	conf->package_count = kept;
	return CMD_OK;
}

int cmd_conf_restore(struct cmd_conf *run, const char *directory, bool force)
{
	static char cluster[BASE_PATH_MAX], tapes[BASE_PATH_MAX];
	char packages[BASE_PATH_MAX], absolute[BASE_PATH_MAX];
	bool has_format = !access(below(directory, SAVED_FORMAT, absolute), F_OK);
	int code = CMD_OK;

	/* git keeps no empty directory. */
	if (is_directory(below(directory, SAVED_PACKAGES, packages)) || !has_format)
		code = files_walk(packages, package_file_take, run);
	code = code ?: files_walk(directory, stray_file_warn, NULL);
	run->returning = true;
	run->cluster_file = below(directory, CMD_SAVED_CLUSTER, cluster);
	/* Each release has saved a tape file, so a directory without one was written by hand. */
	run->tape_file = access(below(directory, SAVED_TAPES, tapes), F_OK) ? NULL : tapes;
	run->saved_earlier = run->tape_file && !has_format;
	/* Applying the files leaves the working directory. */
	if (code || remote_path(directory, absolute))
		return code ?: CMD_FAILED;
	code = cmd_conf_apply_with(run, compose, NULL, force);
	if (code && code != CMD_DIFFERENT)
		return code;
	return cmd_conf_pgconf_restore(run, absolute, force) ?: code;
}
