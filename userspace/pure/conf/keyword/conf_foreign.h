/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside pure/conf: keywords of the files that this format comes from. */
#ifndef TOCSIN_CONF_FOREIGN_H
#define TOCSIN_CONF_FOREIGN_H

#include "conf_keyword.h"

/**
 * struct conf_topic - what several foreign keywords ask for together; a file gets one
 * error about it
 * @unread: CONF_UNREAD_ of what cannot be judged while it is there
 */
struct conf_topic {
	u8 unread;
	const char *why;
	const char *remedy;
};

/**
 * struct conf_foreign - a keyword of the files this format comes from that is not a
 * parameter here
 * @topic: NULL: nothing depends on it
 * @detail: it only says how, and asks for nothing without the others of its topic
 * @idle: the line asks for nothing when its value contains this; may be NULL
 */
struct conf_foreign {
	const char *name;
	const struct conf_topic *topic;
	bool detail;
	const char *idle;
};

const struct conf_foreign *conf_foreign_find(enum conf_file_type type, const char *name,
					     size_t length);
/* The foreign keyword most like a misspelt one, or NULL. */
const struct conf_foreign *conf_foreign_nearest(enum conf_file_type type, const char *name,
						size_t length);
/* What toolkits' modules ask for: unknown keywords beside them are theirs. */
extern const struct conf_topic conf_topic_toolkit;
/* The same in a file that has XFS, the exports of this module. */
#define CONF_MODULE_NFS "tkit/nfs/nfs"
extern const struct conf_topic conf_topic_nfs;

#endif
