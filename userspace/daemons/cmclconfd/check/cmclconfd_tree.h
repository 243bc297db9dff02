/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Digests of the files and directories that sync_path names, or that cmsync has copied. */
#ifndef CMCLCONFD_TREE_H
#define CMCLCONFD_TREE_H

#include "cmclconfd.h"

/**
 * clconfd_trees - read the files that have changed since the last call
 * @package: NULL takes the paths that cmsync has copied
 * Context: any thread that may wait for a disk.
 * Return: a new object, {path: {digest, key, scripts?, details?}}. The digests are HMACs, so they
 *	tell nothing about the content; @key is the id of the cluster's key behind them.
 */
json_t *clconfd_trees(const struct clconfd *daemon, const struct conf *conf,
		      const struct conf_package *package);

/* Appends to @watched the paths whose times show a change of that result. It opens no file. */
void clconfd_trees_watch(const struct clconfd *daemon, const struct conf *conf,
			 const struct conf_package *package, json_t *watched);

#endif
