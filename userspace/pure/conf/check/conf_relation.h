/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside pure/conf: relations between scalars of one file, and between objects. */
#ifndef TOCSIN_CONF_RELATION_H
#define TOCSIN_CONF_RELATION_H

#include <conf/conf_report.h>
#include <conf/keyword/conf_keyword.h>

/* Where each scalar was given, by tag, and whether a line about it was at fault; all
 * zero when unknown. */
struct conf_places {
	struct conf_place tag[CONF_TAGS];
	bool faulty[CONF_TAGS];
};

void conf_relation_cluster(const struct conf *conf, const struct conf_places *places,
			   struct conf_report *report);
/* That the interval given was replaced by that of @cluster. */
void conf_relation_interval(u64 given_ns, const struct conf_cluster *cluster,
			    const struct conf_places *places, struct conf_report *report);
void conf_relation_package(const struct conf *conf, const struct conf_package *package,
			   const struct conf_places *places, struct conf_report *report);

/* The tape drives among themselves. */
void conf_relation_tapes(const struct conf *conf, const struct conf_places *places,
			 struct conf_report *report);

/* Who may do what: lines that are missing, or say different things. */
void conf_relation_access(const struct conf *conf, const struct conf_package *package,
			  const struct conf_places *places, struct conf_report *report);

/* All of conf_check() but conf_check_size(). */
void conf_check_content(struct conf *conf, struct conf_report *report);
/* Parts of conf_check(): the packages against the cluster. */
void conf_check_packages(struct conf *conf, struct conf_report *report);
/* Addresses, names and priorities that only one may have. */
void conf_check_unique(const struct conf *conf, struct conf_report *report);
/* What all of it takes together. */
void conf_check_size(const struct conf *conf, struct conf_report *report);

/* Is it one of the quorum server's, as a number in the file or as looked up? */
bool conf_qs_has_address(const struct conf *conf, const struct conf_address *address);

/* The cluster's subnet with this network address, or CONF_NO_SUBNET; a prefix
 * length of 0 fits every one. */
u8 conf_subnet_find(const struct conf *conf, const struct conf_address *network);

#endif
