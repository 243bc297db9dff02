// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_files.h"
#include "cmd.h"
#include "cmd_conf.h"

#include <ftw.h>
#include <stdlib.h>
#include <base/base_save.h>

static char printed[CMD_CONF_FILE_MAX];

/* Into @printed. */
static int print(const struct conf *conf, const char *name)
{
	const struct conf_package *package = conf && name ? conf_package_by_name(conf, name) : NULL;
	int length;

	if (!conf)
		return cmd_error("no cluster is configured on this node");
	if (name && !package)
		return cmd_error("there is no package '%s' in cluster %s", name,
				 conf->cluster.name);
	length = package ? conf_print_package(conf, package, printed, sizeof(printed)) :
		 conf_print_cluster(conf, printed, sizeof(printed));
	return length < 0 ? cmd_error("%s: %s", name ?: "the cluster", strerror(-length)) : CMD_OK;
}

char *cmd_conf_text(const struct conf *conf, const char *package)
{
	char *text;

	if (print(conf, package))
		return NULL;
	text = strdup(printed);
	if (!text)
		cmd_error("out of memory");
	return text;
}

static int write_printed(const char *path)
{
	int err;

	if (!path) {
		fputs(printed, stdout);
		return CMD_OK;
	}
	err = base_file_save(path, printed, strlen(printed), 0600, true);
	return err ? cmd_error("%s: %s", path, strerror(-err)) : CMD_OK;
}

int cmd_conf_write(const struct conf *conf, const char *package, const char *path)
{
	return print(conf, package) ?: write_printed(path);
}

int cmd_conf_write_tapes(const struct conf *conf, const char *path)
{
	int length = conf_print_tapes(conf, printed, sizeof(printed));

	if (length < 0)
		return cmd_error("the tape drives: %s", strerror(-length));
	return write_printed(path);
}

int cmd_conf_write_packages(const struct conf *conf, const char *directory)
{
	int code = CMD_OK;

	if (mkdir(directory, 0755) && errno != EEXIST)
		return cmd_error("%s: %s", directory, strerror(errno));
	for (u16 i = 0; i < conf->package_count && !code; i++) {
		char path[BASE_PATH_MAX];

		base_str_print(path, sizeof(path), "%s/%s.conf", directory, conf->package[i].name);
		code = cmd_conf_write(conf, conf->package[i].name, path);
	}
	return code;
}

static int remove_one(const char *path, const struct stat *status, int type, struct FTW *walk)
{
	return remove(path);
}

void cmd_conf_directory_remove(const char *directory)
{
	if (nftw(directory, remove_one, 4, FTW_DEPTH | FTW_PHYS))
		cmd_error("warning: %s was not removed: %s", directory, strerror(errno));
}
