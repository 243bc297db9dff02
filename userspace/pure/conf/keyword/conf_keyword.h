/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Every keyword, once: parser, printer, binary form and messages all read this
 * table.  A new scalar parameter is one line here, a field in conf.h and a
 * default in conf_init(). A default that differs from the meaning of a missing record, or that
 * follows from other lines, is a row in conf_default.c.
 */
#ifndef TOCSIN_CONF_KEYWORD_H
#define TOCSIN_CONF_KEYWORD_H

#include <conf/base/conf_tag.h>
#include <conf/conf_out.h>

/* Where a keyword belongs; the structure its field lies in. */
enum conf_scope {
	CONF_SCOPE_CLUSTER,		/* struct conf_cluster */
	CONF_SCOPE_NODE,		/* struct conf_node */
	CONF_SCOPE_INTERFACE,		/* struct conf_interface */
	CONF_SCOPE_SUBNET,		/* struct conf_subnet */
	CONF_SCOPE_PACKAGE,		/* struct conf_package */
	CONF_SCOPE_SERVICE,		/* struct conf_service */
	CONF_SCOPE_IP_SUBNET,		/* nothing stored: see conf_cursor */
	CONF_SCOPE_RESOURCE,		/* items */
	CONF_SCOPE_TAPE,		/* struct conf_tape */
	CONF_SCOPE_FS,			/* items */
	CONF_SCOPE_RAID,		/* items */
	CONF_SCOPE_LUKS,		/* items */
	CONF_SCOPE_POLICY,		/* struct conf_policy, of the cluster or a package */
	CONF_SCOPE_CAPACITY,		/* struct conf_amount, of a node */
	CONF_SCOPE_DEFAULT_WEIGHT,	/* struct conf_amount, of the cluster */
	CONF_SCOPE_WEIGHT,		/* struct conf_amount, of a package */
	CONF_SCOPE_DEPENDENCY,		/* struct conf_dependency */
	CONF_SCOPE_MONITOR,		/* struct conf_monitor */
	CONF_SCOPE_FENCE,		/* struct conf_fence_device */
	CONF_SCOPES,
};

enum conf_kind {
	CONF_KIND_CLUSTER_NAME,
	CONF_KIND_NODE_NAME,		/* or "*" in a package */
	CONF_KIND_NAME,
	CONF_KIND_INTERFACE_NAME,
	CONF_KIND_HOST,			/* name or address of another host */
	CONF_KIND_ADDRESS,
	CONF_KIND_NETWORK,		/* address; host bits must be zero */
	CONF_KIND_TIME,
	CONF_KIND_TIMEOUT,		/* time or no_timeout */
	CONF_KIND_NUMBER,
	CONF_KIND_AMOUNT,		/* number with up to three decimals */
	CONF_KIND_PRIORITY,		/* number or no_priority */
	CONF_KIND_RESTART,		/* none, unlimited or a number */
	CONF_KIND_YES_NO,
	CONF_KIND_ON_OFF,
	CONF_KIND_CHOICE,		/* one of @names */
	CONF_KIND_TEXT,
	CONF_KIND_PATH,			/* absolute */
	CONF_KIND_COMMAND,		/* first word absolute */
	CONF_KIND_SERIAL,		/* of a device: printable, no white space */
	CONF_KIND_VOLUME_GROUP,		/* also as /dev/<name> */
	CONF_KIND_DEVICE,		/* of a file system: what mount takes */
	CONF_KIND_SERVICE,		/* a text whose syntax conf_service_value.c knows */
	CONF_KIND_USERS,		/* names of users, or ANY_USER */
	CONF_KIND_VGCHANGE,		/* checked, and not kept: all that is allowed is the same */
};

#define CONF_REQUIRED	0x01
#define CONF_REPEAT	0x02		/* may be given more than once in its scope */
#define CONF_HIDDEN	0x04		/* only in the binary form */
#define CONF_LIST	0x08		/* appends to a list: conf_store.c knows it */
#define CONF_OFFLINE	0x10		/* may change only while the cluster is down */
#define CONF_LETTERS	0x20		/* its longest length is in letters, not in bytes */
#define CONF_SPARSE	0x40		/* a number that is written only when it is not @usual:
					 * releases that do not know the keyword read the rest */
#define CONF_ITEM	0x80		/* for cmsrvassistd alone: a struct conf_item */
#define CONF_SCRIPT	0x100		/* the path of a script with start, stop and validate */
#define CONF_AT_ONCE	0x200		/* an item of cmcld that is no part of a run */
#define CONF_SECRET	0x400		/* its value is not for everybody: see conf_redact.h */

/**
 * struct conf_keyword
 * @name: as printed; read in any case
 * @offset, @size: of the field in the structure of @scope (not for CONF_LIST)
 * @min, @max: range of a number or time; longest length of a text
 * @usual: of CONF_SPARSE: what a missing record means
 * @names: of CONF_KIND_CHOICE, ended by NULL
 * @step: of CONF_ITEM: what cmsrvassistd calls it, NULL: as the keyword
 * @most: of CONF_ITEM with CONF_LIST: how many a package may have
 */
struct conf_keyword {
	const char *name;
	u16 tag;
	u8 scope;
	u8 kind;
	u16 flags;
	u16 size;
	u16 most;
	u32 offset;
	u64 min;
	u64 max;
	u64 usual;
	const char *const *names;
	const char *step;
};

/* Is its value NAME=VALUE, a parameter of an agent? */
static inline bool conf_keyword_is_parameter(const struct conf_keyword *keyword)
{
	return keyword->tag == CONF_TAG_OCF_PARAM || keyword->tag == CONF_TAG_FENCE_PARAM;
}

enum conf_file_type {
	CONF_FILE_CLUSTER,
	CONF_FILE_PACKAGE,
	CONF_FILE_TAPES,
	CONF_FILES,
};

#define CONF_KEYWORDS_MAX	128	/* in one table */

/* The keywords of one kind of file, in the order in which they are printed. */
const struct conf_keyword *conf_keywords(enum conf_file_type type, size_t *count);
/* By name (any case; also pev_...), NULL: none. */
const struct conf_keyword *conf_keyword_find(enum conf_file_type type, const char *name,
					     size_t length);
const struct conf_keyword *conf_keyword_by_tag(u16 tag);
/* The keyword most like a misspelt one, or NULL when nothing is close. */
const struct conf_keyword *conf_keyword_nearest(enum conf_file_type type, const char *name,
						size_t length);

/* Letters to change to make one name of the other, or more than @most. */
u8 conf_keyword_distance(const char *a, size_t la, const char *b, size_t most);

#endif
