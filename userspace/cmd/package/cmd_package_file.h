/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Package files without a cluster, for cmmakepkg and cmmigratepkg. */
#ifndef CMD_PACKAGE_FILE_H
#define CMD_PACKAGE_FILE_H

#include <sys/types.h>

#include <conf/conf_print.h>

#define PACKAGE_FILE_MAX	(4 << 20)

/* All: CMD_OK, or CMD_FAILED after a message. */

/* @text: the caller frees it. */
int package_file_read(const char *path, char **text, size_t *length);
/* Make @text the only package of @conf. @path NULL: messages name no lines. */
int package_file_parse(struct conf *conf, const char *path, const char *text, size_t length);
/* @path NULL: to standard output. An existing file is replaced only with @force. */
int package_file_write(const char *path, const char *text, mode_t mode, bool force);
/* Would package_file_write() accept @path? */
int package_file_writable(const char *path, bool force);

#endif
