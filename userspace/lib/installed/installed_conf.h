/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reading the binary configuration, cmclconfig, from its file. Callers word the message. */
#ifndef TOCSIN_INSTALLED_CONF_H
#define TOCSIN_INSTALLED_CONF_H

#include <conf/conf.h>

/**
 * installed_conf_load - read and decode a binary configuration
 * @conf: set to a configuration that the caller frees with free(); NULL on failure
 * @reason: set on failure to a text that is not to be freed; may be NULL
 * Return: 0; -ENOENT: there is no such file, so this node is in no cluster; an error of
 * conf_decode(), see installed_conf_damaged(); -ENOMEM; another -errno of reading the file.
 */
int installed_conf_load(const char *path, struct conf **conf, const char **reason);

/**
 * installed_conf_read - the same into the caller's memory
 * @staged: the file is one that cmclconfd has prepared; its first line is skipped
 */
int installed_conf_read(const char *path, bool staged, struct conf *conf, const char **reason);

/* As installed_conf_load(), but keeps @conf, NULL or an earlier result, if the file is the same. */
int installed_conf_renew(const char *path, struct conf **conf, const char **reason);

/* Does this error mean that the file was read, but is damaged or of a later release? */
bool installed_conf_damaged(int err);

#endif
