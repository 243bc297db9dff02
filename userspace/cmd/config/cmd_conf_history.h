/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The history of the configuration, which cmclconfd keeps. These return an exit status. */
#ifndef TOCSIN_CMD_CONF_HISTORY_H
#define TOCSIN_CMD_CONF_HISTORY_H

#include "cmd_conf.h"

/* Reads the number of a generation from the command line. */
int cmd_history_number(const char *text, u64 *generation);

/* The list includes the changes of cmpgconf for the packages of @conf. */
int cmd_history_list(const struct conf *conf, bool json);
/* The difference between two generations. @from 0: the one before the change that made @to. */
int cmd_history_show(u64 from, u64 to);
/* @conf: set to an earlier configuration, which the caller frees */
int cmd_history_load(u64 generation, struct conf **conf);

/* Sets @conf to the newest generation that fits. Return: false if there is none. */
bool cmd_history_find(struct conf *conf, bool (*fits)(const struct conf *conf, const void *arg),
		      const void *arg);
/* cmapplyconf --undo. @generation 0: the one before the last change that is not undone. */
int cmd_history_undo(struct cmd_conf *run, u64 generation, bool force);

/**
 * cmd_history_origin - what "install" records of @run
 * @changes: its lines for people; @last: this generation ends the change
 */
json_t *cmd_history_origin(const struct cmd_conf *run, const json_t *changes, bool last);

#endif
