/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The halt of a package kills all processes that use its file systems. A command that is given
 * inside such a file system must not be one of them, nor end with the shell that is.
 */
#ifndef TOCSIN_CMD_WORKDIR_H
#define TOCSIN_CMD_WORKDIR_H

/* Calls the next two as @command needs, unless it has files to open first. */
void cmd_workdir_begin(const char *command);

/* Changes to the root directory. Relative paths are of no use afterwards. */
void cmd_workdir_leave(void);

/*
 * For a command that may halt packages, before it catches signals or starts threads. If a parent
 * process works in a package's file system, SIGHUP and SIGPIPE are ignored, as after nohup.
 * Output to a file there is written by another process, which the halt may kill.
 */
void cmd_workdir_survive(void);

/* Does another process write stdout? An error of the stream then means that the halt has come. */
bool cmd_workdir_has_writer(void);

#endif
