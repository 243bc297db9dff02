/* SPDX-License-Identifier: GPL-2.0-or-later */
/* stored-print reads a file with the product's own reader, and prints what that has found. */
#ifndef STORED_H
#define STORED_H

#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* The working directory stands for the root directory of this node. */
#define NODE_NAME	"node1"
#define NODE_ID		1
#define ETC		"etc/tocsin"
#define STATE		"var/lib/tocsin"
#define RUN		"run/tocsin"

/* Ends the program if a reader has refused the file. */
#define MUST(condition) do { \
	if (!(condition)) { \
		printf("%s:%d: %s\n", __FILE__, __LINE__, #condition); \
		exit(1); \
	} \
} while (0)

/* @pattern: for fnmatch(3); NULL ends a table */
struct stored_reader {
	const char *pattern;
	void (*print)(const char *path);
};

extern const struct stored_reader stored_cmclconfd[], stored_cmcld[], stored_packages[];

const struct conf *stored_conf(void);
/* The whole file, with a NUL after it. */
char *stored_bytes(const char *path, size_t *size);
/* Prints a line with the @members of @object, up to a NULL.  Absent ones are left out. */
void stored_members_print(const json_t *object, const char *const members[]);
#define MEMBERS_PRINT(object, ...) \
	stored_members_print(object, (const char *const[]){ __VA_ARGS__, NULL })

#endif
