/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The difference between two configurations, for people. */
#ifndef TOCSIN_CMD_CONF_DIFF_H
#define TOCSIN_CMD_CONF_DIFF_H

#include "cmd_conf.h"

/**
 * struct cmd_changes - what conf_diff() found; begin with zeros
 * @any: there is something to install
 * @past: set by the caller for generations of the history
 * @quiet: set by the caller; the lines are only noted
 * @applying: set by the caller; the lines of removed packages and nodes wait in @removals
 * @auto_run: that keyword changes
 * @whole: "package web": one that comes or goes is one line; what is in it is not listed
 * @lines: for the history, without the values that are not for everybody
 * @packages: for each changed package that stays, the keywords that wait for its next start
 */
struct cmd_changes {
	bool any, past, quiet, applying, auto_run;
	char whole[80];
	bool offline;
	char offline_what[160];
	json_t *lines, *packages, *removals;
};

/* Prints the difference and notes it. @old NULL: the cluster is new. */
void cmd_changes_show(struct cmd_changes *changes, const struct conf *old, const struct conf *new);

/* Prints and notes one more line. */
void cmd_changes_say(struct cmd_changes *changes, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Prints what is to be removed; or, once, that it has been removed. */
void cmd_changes_removals_show(struct cmd_changes *changes, bool done);

void cmd_changes_free(struct cmd_changes *changes);

#endif
