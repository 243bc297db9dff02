/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside pure/conf: the pool of texts, and defaults. */
#ifndef TOCSIN_CONF_POOL_H
#define TOCSIN_CONF_POOL_H

#include <conf/conf.h>

/* Keep a copy. An empty text is kept too. One for which there is no room is replaced
 * by another text, and conf->pool_full makes conf_check() refuse the whole. */
conf_text_t conf_pool_add(struct conf *conf, const char *text, size_t length);

/* A cluster with every default, without a name. */
void conf_cluster_init(struct conf_cluster *cluster);

/* A package with every default, without a name. Its lists may grow until the next call. */
void conf_package_init(struct conf *conf, struct conf_package *package);

/* Sets the stored_sum of each package to 0. */
void conf_sums_forget(struct conf *conf);

/* Renew conf->by_name. */
void conf_names_index(struct conf *conf);

#endif
