/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmsync and cmcompare share: files of this node against those of the others. */
#ifndef TOCSIN_CMD_SYNC_H
#define TOCSIN_CMD_SYNC_H

#include "cmd_remote_file.h"

#include <installed/installed_tree.h>

enum sync_mode {
	SYNC_COMPARE,
	SYNC_PREVIEW,		/* as SYNC_COMPARE, but only what SYNC_COPY would change */
	SYNC_COPY,
	SYNC_FORGET,
};

/* The whole command, from its arguments to its exit status. */
int sync_main(int argc, char **argv, enum sync_mode mode, const struct cmd_help *help);

/**
 * sync_scripts_add - find the administrator's scripts and units of a package, and its sync_path
 * @paths: an object; a key for each path in hexadecimal, whose value has a bit for each node that
 *	needs it, by its index in the configuration
 */
void sync_scripts_add(const struct conf *conf, const struct conf_package *package, json_t *paths);
/* The same for the monitors of generic resources, which all nodes need. */
void sync_monitors_add(const struct conf *conf, json_t *paths);
/* Adds the files to which the links below @paths lead. */
void sync_linked_add(const struct conf *conf, json_t *paths);

/**
 * sync_record_change - add @path to the node's list of what cmsync has copied, or remove it
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int sync_record_change(struct remote_node *node, const char *path, bool add);

/* The package whose file system has @path, or NULL. */
const char *sync_storage_owner(const struct conf *conf, const char *path);

#endif
