/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The outline of a package: the part of its definition that cmcld needs for as long as a run
 * lasts. It outlives its configuration, and is saved and sent as it is. Pure.
 *
 * It is a list of parts: kind (1 byte), flag (1), number (4, little-endian), two texts with a NUL
 * each. The first is CONF_PART_PACKAGE. Readers skip kinds that they do not know.
 */
#ifndef TOCSIN_CONF_OUTLINE_H
#define TOCSIN_CONF_OUTLINE_H

#include "conf_resource.h"

#define CONF_OUTLINE_MAX	(128 * 1024)

enum conf_part_kind {
	CONF_PART_PACKAGE,	/* name; flag: node_fail_fast; number: digest of all the rest */
	CONF_PART_SCRIPTS,	/* run_script, halt_script */
	CONF_PART_MONITORED,	/* subnet */
	CONF_PART_RESOURCE,	/* name, criteria; flag: before the start */
	/* From here on: claims, which two runs cannot share unless the configuration says so. */
	CONF_PART_SERVICE,	/* name; flag: fail-fast; number: restarts */
	CONF_PART_ADDRESS,	/* address, subnet; flag: it is used on this node */
	CONF_PART_UNIT,
	CONF_PART_AGENT,	/* number: digest of its parameters */
	/* The other numbers are in conf_storage_kinds[]. A tape drive: serial number, name */
	CONF_PART_DIRECTORY = 12,	/* of the file system before it */
};

struct conf_part {
	u8 kind;
	bool flag;
	u32 number;
	const char *text, *more;
};

/* @size 0: there is none. */
struct conf_outline {
	const u8 *byte;
	u32 size;
};

/* Writes that of @package (NULL: none) on @node into @room. */
struct conf_outline conf_outline_make(const struct conf *conf, const struct conf_package *package,
				      const char *node, u8 room[CONF_OUTLINE_MAX]);
bool conf_outline_same(struct conf_outline a, struct conf_outline b);
/* Names a definition in requests. It is never 0. */
u32 conf_outline_digest(struct conf_outline outline);
/* The same for all nodes, and without an outline. STORED: a later release must keep it. */
u32 conf_outline_definition(const struct conf *conf, const struct conf_package *package);

/* The functions below take any bytes. */

/* Begin with *@at 0. Return: false at the end, or at a part that is cut off. */
bool conf_outline_next(struct conf_outline outline, u32 *at, struct conf_part *part);
/* What the package file calls a claim. */
const char *conf_part_name(const struct conf_part *part);
/* A package that belongs to no configuration, and so has its own lists. */
struct conf_unpacked {
	struct conf_package package;
	struct conf_service service[CONF_SERVICES_MAX];
	struct conf_package_address address[CONF_PKG_ADDRESSES_MAX];
	struct conf_monitored_subnet monitored[CONF_PKG_SUBNETS_MAX];
};

/* The package's name; "" if the outline is damaged. */
const char *conf_outline_name(struct conf_outline outline);
/* Return: a package in @room with name, fail-fast, services, addresses and monitored subnets. */
const struct conf_package *conf_outline_unpack(struct conf_outline outline,
					       struct conf_unpacked *room);
/* Its monitored subnets, as a mask over those that @conf still has. */
u32 conf_outline_monitored(struct conf_outline outline, const struct conf *conf);
/* As conf_resource_next(), with *@at 0 at first. */
bool conf_outline_resource(struct conf_outline outline, u32 *at, struct conf_resource *resource);

#endif
