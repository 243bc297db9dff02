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

static int scripts_save(const struct conf *conf, const char *directory, unsigned int *count)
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

static int publish(const char *temporary, const char *directory)
{
	int fd = open(temporary, O_RDONLY | O_CLOEXEC), code = CMD_OK;

	if (fd < 0 || syncfs(fd) || rename(temporary, directory) || syncfs(fd))
		code = cmd_error("%s: %s; name a new directory", directory, strerror(errno));
	if (fd >= 0)
		close(fd);
	return code;
}

int cmd_conf_save(const struct conf *conf, const char *directory)
{
	char temporary[BASE_PATH_MAX], path[BASE_PATH_MAX];
	unsigned int scripts = 0;

	if (remote_path(directory, path))
		return CMD_FAILED;
	base_str_print(temporary, sizeof(temporary), "%s.XXXXXX", path);
	if (!mkdtemp(temporary))
		return cmd_error("%s: %s", directory, strerror(errno));
	/* The cluster file is last, so that what an interruption leaves cannot be restored. */
	if (cmd_conf_write_packages(conf, below(temporary, SAVED_PACKAGES, path)) ||
	    cmd_conf_write_tapes(conf, below(temporary, SAVED_TAPES, path)) ||
	    scripts_save(conf, temporary, &scripts) ||
	    cmd_conf_pgconf_save(conf, temporary) || format_save(temporary) ||
	    cmd_conf_write(conf, NULL, below(temporary, CMD_SAVED_CLUSTER, path)) ||
	    publish(temporary, directory)) {
		cmd_conf_directory_remove(temporary);
		return cmd_error("nothing was saved");
	}
	printf("cluster %s: generation %llu is saved in %s (packages: %u, scripts: %u)\n",
	       conf->cluster.name, (unsigned long long)conf->cluster.generation, directory,
	       conf->package_count, scripts);
	return CMD_OK;
}

/* ---- restore ---- */

static bool has_suffix(const char *name, const char *suffix)
{
	return !strcmp(strrchr(name, '.') ?: "", suffix);
}

static int is_visible(const struct dirent *entry)
{
	return *entry->d_name != '.';
}

static int package_file_take(struct cmd_conf *run, const char *path)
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

static int stray_file_warn(struct cmd_conf *run, const char *path)
{
	if (has_suffix(path, ".pkg") || has_suffix(path, ".conf"))
		cmd_error("warning: %s is not read; package files belong into the subdirectory "
			  SAVED_PACKAGES, path);
	return CMD_OK;
}

static int files_walk(struct cmd_conf *run, const char *directory,
		      int (*visit)(struct cmd_conf *run, const char *path))
{
	char path[BASE_PATH_MAX];
	struct dirent **entries;
	int count = scandir(directory, &entries, is_visible, versionsort), code = CMD_OK;

	if (count < 0)
		return cmd_error("%s: %s; name a directory that cmgetconf --save has written",
				 directory, strerror(errno));
	for (int i = 0; i < count; i++) {
		code = code ?: visit(run, below(directory, entries[i]->d_name, path));
		free(entries[i]);
	}
	free(entries);
	return code;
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
	int code = files_walk(run, below(directory, SAVED_PACKAGES, packages), package_file_take) ?:
		   files_walk(run, directory, stray_file_warn);

	run->returning = true;
	run->saved_earlier = access(below(directory, SAVED_FORMAT, absolute), F_OK) != 0;
	run->cluster_file = below(directory, CMD_SAVED_CLUSTER, cluster);
	run->tape_file = below(directory, SAVED_TAPES, tapes);
	/* Applying the files leaves the working directory. */
	if (code || remote_path(directory, absolute))
		return code ?: CMD_FAILED;
	code = cmd_conf_apply_with(run, compose, NULL, force);
	if (code && code != CMD_DIFFERENT)
		return code;
	return cmd_conf_pgconf_restore(run, absolute, force) ?: code;
}
