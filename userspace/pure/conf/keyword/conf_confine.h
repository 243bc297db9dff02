/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Inside pure/conf: the keyword unconfined. Only "no" has an item, so a package of release 0.6 is
 * unconfined. The binary form has that item as a pev_ record with a reserved name, which 0.6 reads.
 */
#ifndef TOCSIN_CONF_CONFINE_H
#define TOCSIN_CONF_CONFINE_H

#include "conf_store.h"

#define CONF_CONFINE_PEV	"pev_tocsin_confined"
#define CONF_CONFINE_VALUE	"yes"

/* Is this line or record "unconfined no", or that pev_? */
bool conf_confine_is(const struct conf_keyword *keyword, const struct conf_value *value);

/* Stores the item, unless the package has it. Return: as conf_item_add(). */
int conf_confine_add(struct conf_cursor *cursor, struct conf_place place);

/* Calls @visit with that record. */
int conf_confine_as_pev(conf_visit_t visit, void *arg);

#endif
