/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A complete package file from a few options of cmmakepkg. */
#ifndef TOCSIN_CMD_RECIPE_H
#define TOCSIN_CMD_RECIPE_H

#include <conf/conf.h>

#include <getopt.h>

#define RECIPE_PARTS_MAX	256

/* Values of getopt_long(). */
enum recipe_kind {
	RECIPE_UNIT = 1000,
	RECIPE_COMMAND,
	RECIPE_AGENT,
	RECIPE_CONTAINER,
	RECIPE_ENGINE,
	RECIPE_REPLICAS,
	RECIPE_PRIMARY_OF,
	RECIPE_PARAM,
	RECIPE_PROBE,
	RECIPE_ADDRESS,
	RECIPE_VOLUME,
	RECIPE_DIRECTORY,
	RECIPE_FS_TYPE,
	RECIPE_NODE,
	RECIPE_AFTER,
	RECIPE_NEEDS,
	RECIPE_NEEDS_LOCAL,
	RECIPE_CHECKS_OF,
	RECIPE_LISTEN,
	RECIPE_LAG,
	RECIPE_READ_ONLY_OF,
	RECIPE_GUEST,
	/* These two are questions, and no parts. */
	RECIPE_AGENTS,
	RECIPE_DESCRIBE,
};

struct recipe_part {
	enum recipe_kind kind;
	const char *text;
};

/* The options in their order; all zero: none. */
struct recipe {
	unsigned int count;
	struct recipe_part part[RECIPE_PARTS_MAX];
};

extern const struct option recipe_options[];

/* Return: CMD_OK, or CMD_USAGE after a message. @text is borrowed. */
int recipe_add(struct recipe *recipe, enum recipe_kind kind, const char *text);

/**
 * recipe_print - write the file of package @name; the caller has its values checked
 * Subnets come from the installed configuration, or from the prefix length of an address.
 * Return: CMD_OK, or an exit status after a message.
 */
int recipe_print(const struct recipe *recipe, const char *name, char *text, size_t size);

#endif
