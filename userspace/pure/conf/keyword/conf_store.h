/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Values into the data model and out of it again, keyword by keyword. */
#ifndef TOCSIN_CONF_STORE_H
#define TOCSIN_CONF_STORE_H

#include "conf_value.h"
#include <conf/conf_item.h>

/**
 * struct conf_cursor - where the next value goes
 * @at: structure of each scope that is open, or NULL
 * @ip_subnet: the one that ip_address lines belong to
 * @partial: monitored_subnet_access PARTIAL came before the subnets
 */
struct conf_cursor {
	struct conf *conf;
	void *at[CONF_SCOPES];
	struct conf_address ip_subnet;
	bool partial;
};

/* At the cluster; no package is open. */
struct conf_cursor conf_cursor_start(struct conf *conf);
/* Open a fresh package with every default in the slot @index. */
void conf_cursor_package(struct conf_cursor *cursor, u16 index);

/* The scope that a keyword opens, or CONF_SCOPES. */
enum conf_scope conf_store_opens(const struct conf_keyword *keyword);
/* In how many blocks it stands: 0 to 2. */
int conf_store_depth(const struct conf_keyword *keyword);

/**
 * conf_store - put a checked value where it belongs
 * Return: 0; -ENOENT: its scope is not open; -ENOSPC: the list is full, see
 * conf_store_limit(); -EEXIST: already in the list; -E2BIG: CONF_PKG_ITEMS_MAX is reached.
 * -EBUSY: "node_name *" beside another node_name.
 */
int conf_store(struct conf_cursor *cursor, const struct conf_keyword *keyword,
	       const struct conf_value *value, struct conf_place place);

/* ---- conf_item.c: values of keywords with CONF_ITEM ---- */

/* As conf_store(); the package is open. */
int conf_item_add(struct conf_cursor *cursor, const struct conf_keyword *keyword,
		  const struct conf_value *value, struct conf_place place);
struct conf_value conf_item_value(const struct conf *conf, const struct conf_item *item);

/* ---- conf_subnet.c: ip_subnet_node ---- */

int conf_subnet_node_add(struct conf_cursor *cursor, const struct conf_keyword *keyword,
			 const struct conf_value *value, struct conf_place place);
/* The name in the next such line of @subnet behind *@item (NULL: in the first), or NULL. */
const char *conf_subnet_node_next(const struct conf *conf, const struct conf_package *package,
				  const struct conf_address *subnet, const struct conf_item **item);

/* How many values the list of a keyword (CONF_LIST) holds. */
u16 conf_store_limit(const struct conf_keyword *keyword);

/* Reads a scalar; false when it was not given, has no value or need not be written. */
bool conf_walk_scalar(const struct conf *conf, const struct conf_keyword *keyword,
		      const void *base, struct conf_value *value);

/* Called for each keyword with its value; stops at the first non-zero. */
typedef int (*conf_visit_t)(void *arg, const struct conf_keyword *keyword,
			    const struct conf_value *value);

/* The whole of the cluster's, a package's or the tape file's parameters in the order of a file,
 * hidden ones included. */
int conf_walk_cluster(const struct conf *conf, conf_visit_t visit, void *arg);
int conf_walk_package(const struct conf *conf, const struct conf_package *package,
		      conf_visit_t visit, void *arg);
int conf_walk_tapes(const struct conf *conf, conf_visit_t visit, void *arg);
/* The same for the text of @package, or with NULL of the cluster file: see conf_default.h. */
int conf_walk_text(const struct conf *conf, const struct conf_package *package,
		   conf_visit_t visit, void *arg);

#endif
