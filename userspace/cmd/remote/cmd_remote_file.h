/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Files on nodes: lists of them, and copies from one node to another. */
#ifndef TOCSIN_CMD_REMOTE_FILE_H
#define TOCSIN_CMD_REMOTE_FILE_H

#include "cmd_remote.h"

/* The time limit for a piece of a file. */
#define REMOTE_PIECE_S	60

enum remote_list_flag {
	REMOTE_RECURSIVE = 1,
	REMOTE_FOLLOW	 = 2,	/* if the path itself is a symbolic link */
	REMOTE_DIGESTS	 = 4,	/* needed to compare or copy files */
	REMOTE_FOR_ALL	 = 8,	/* other nodes are to get it under the same name */
};

/* A file or directory, and what is below it. @entries: cmexecd's; empty: nothing is there. */
struct remote_tree {
	struct remote_node *node;
	char path[BASE_PATH_MAX];
	json_t *entries;
};

/* All of these return CMD_OK, or CMD_FAILED after a message. */

/* Make a path of this node absolute, and drop slashes at its end. */
int remote_path(const char *given, char path[BASE_PATH_MAX]);

/* Fill in @tree->entries, which the caller drops; with REMOTE_FOLLOW the path may change. */
int remote_list(struct remote_tree *tree, unsigned int flags);

/* Copy one entry of @from to the same place below @to, all of it or nothing. */
int remote_copy(const struct remote_tree *from, const json_t *entry, const struct remote_tree *to);

/* Write a text of at most IPC_BYTES_PIECE to a file of root's on @node, all of it or nothing. */
int remote_write(struct remote_node *node, const char *path, const char *text, mode_t mode);

/* The path of an entry below @tree, for messages; valid until the next call. */
const char *remote_entry_path(const struct remote_tree *tree, const json_t *entry);

/* Is @entry @directory itself, or below it? NULL has nothing. */
bool remote_entry_within(const json_t *entry, const json_t *directory);

#endif
