/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside pure/conf: storage parameters. */
#ifndef TOCSIN_CONF_STORAGE_H
#define TOCSIN_CONF_STORAGE_H

#include <conf/conf_report.h>
#include <conf/keyword/conf_value.h>

/* Is a value of a kind of its own allowed? */
bool conf_storage_value(const struct conf_keyword *keyword, const struct conf_value *value,
			const char **hint);

/* Companions that are missing, or do not fit each other. */
void conf_check_storage(const struct conf *conf, const struct conf_package *package,
			struct conf_report *report);

/* The same of layers; conf_layer.c. */
void conf_check_layers(const struct conf *conf, const struct conf_package *package,
		       struct conf_report *report);

/* Begins a complaint about @item. */
struct conf_error conf_storage_error(const struct conf_package *package,
				     const struct conf_item *item, enum conf_severity severity);

#endif
