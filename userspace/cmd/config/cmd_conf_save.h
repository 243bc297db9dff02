/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The whole configuration as a directory of files, which may be edited for other machines. */
#ifndef TOCSIN_CMD_CONF_SAVE_H
#define TOCSIN_CMD_CONF_SAVE_H

#include "cmd_conf.h"

#define CMD_SAVED_CLUSTER	"cluster.ascii"
#define CMD_SAVED_SCRIPTS	"scripts.tar"

/*
 * cmgetconf --save. A new @directory appears complete, or not at all; in one that exists each file
 * does. Return: CMD_OK or CMD_FAILED.
 */
int cmd_conf_save(const struct conf *conf, const char *directory);
/* Writes only CMD_SAVED_SCRIPTS there. @count: set to the number of files in it */
int cmd_conf_save_scripts(const struct conf *conf, const char *directory, unsigned int *count);

/* cmapplyconf --restore. Return: as cmd_conf_apply(). */
int cmd_conf_restore(struct cmd_conf *run, const char *directory, bool force);

#endif
