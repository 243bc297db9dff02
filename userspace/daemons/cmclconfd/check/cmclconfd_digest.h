/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of a package that have to be the same on its nodes: scripts, units, sync_path. */
#ifndef CMCLCONFD_DIGEST_H
#define CMCLCONFD_DIGEST_H

#include "cmclconfd.h"

/* Return: a new list of the files and directories to watch; none is on the package's storage. */
json_t *clconfd_digest_paths(const struct clconfd *daemon, const struct conf *conf,
			     const struct conf_package *package);

/*
 * Reads the files, and sets in @findings "scripts", {path: digest}; "details", {path: {mtime_ms,
 * ctime_ms, target?, optional?}}; and "trees", as clconfd_trees().
 */
void clconfd_digest_add(json_t *findings, const struct clconfd *daemon, const struct conf *conf,
			const struct conf_package *package);

#endif
