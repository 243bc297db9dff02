/* SPDX-License-Identifier: GPL-2.0-or-later */
/* attribute: a program reads and writes the cluster's attributes through cmcld. */
#ifndef TOCSIN_ATTRIBUTE_H
#define TOCSIN_ATTRIBUTE_H

#include "ipc.h"

#define ATTRIBUTE_WHY_MAX	512

/**
 * struct attribute
 * @node: NULL: of the cluster
 * @value: NULL or "": it is deleted
 * @expected: only if this is its value, or @value is; "": if it is not set; NULL: in any case
 */
struct attribute {
	const char *scope;
	const char *node;
	const char *name;
	const char *value;
	const char *expected;
	bool transient;
};

/**
 * attribute_write - return when it is committed, and a durable one is on every member's disk
 * @socket: of cmcld
 * @why: set to the cause of a failure
 * Return: 0; -ECANCELED: it has another value than @expected; -EAGAIN: the table is closed; or
 * another -errno.  After -ETIMEDOUT and -ECONNRESET the write may still take effect.
 */
int attribute_write(const char *socket, const struct attribute *attribute,
		    char why[ATTRIBUTE_WHY_MAX]);

/**
 * attribute_read - the answer to the request "attributes" (cmcld_server.c)
 * @scope: NULL: all
 * @seen: not NULL: wait up to @wait_ns for another answer than this one
 * Return: a table that is open, for the caller to drop; or NULL, and @why.
 */
json_t *attribute_read(const char *socket, const char *scope, const json_t *seen, u64 wait_ns,
		       char why[ATTRIBUTE_WHY_MAX]);

/* The value in @table that @attribute's node, name and lifetime have; NULL: it is not set. */
const char *attribute_value(const json_t *table, const struct attribute *attribute);

#endif
