/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The installed configuration as files. Failures are printed. */
#ifndef TOCSIN_CMD_CONF_FILES_H
#define TOCSIN_CMD_CONF_FILES_H

#include <conf/conf.h>

/* The file of @package, or with NULL of the cluster, allocated; or NULL. @conf may be NULL. */
char *cmd_conf_text(const struct conf *conf, const char *package);

/* These return CMD_OK or CMD_FAILED. @path NULL: standard output. */
int cmd_conf_write(const struct conf *conf, const char *package, const char *path);
int cmd_conf_write_tapes(const struct conf *conf, const char *path);
int cmd_conf_write_packages(const struct conf *conf, const char *directory);

/* Removes a temporary directory with its content. */
void cmd_conf_directory_remove(const char *directory);

#endif
