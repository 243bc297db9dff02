/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The configuration as people read it: files, differences, faults. */
#ifndef TOCSIN_CONF_PRINT_H
#define TOCSIN_CONF_PRINT_H

#include "conf.h"

/**
 * conf_print_cluster, conf_print_package, conf_print_tapes - write a file that reads back the same
 * @buf: ends with NUL
 * Return: length without the NUL, or -ENOSPC.
 */
int conf_print_cluster(const struct conf *conf, char *buf, size_t size);
int conf_print_package(const struct conf *conf, const struct conf_package *package,
		       char *buf, size_t size);
int conf_print_tapes(const struct conf *conf, char *buf, size_t size);

/*
 * As conf_print_package(), but without lines for the defaults that cmclconfig has no record of.
 * STORED: the results of drills have a digest of this text, so it must not change.
 */
int conf_print_records(const struct conf *conf, const struct conf_package *package, char *buf,
		       size_t size);

/* As conf_print_cluster() and conf_print_package(), but only with what everybody may see. */
int conf_print_cluster_hidden(const struct conf *conf, char *buf, size_t size);
int conf_print_package_hidden(const struct conf *conf, const struct conf_package *package,
			      char *buf, size_t size);

/**
 * conf_print_error - one line without line feed: "file:line:column: error: ..."
 * Return: length; what does not fit is cut.
 */
int conf_print_error(const struct conf_report *report, const struct conf_error *error,
		     char *buf, size_t size);

#define CONF_ERROR_TEXT_MAX 1000

/**
 * struct conf_change - one difference between two configurations
 * @where: "NODE_NAME n1, NETWORK_INTERFACE eth1" or "package web"; "" for the
 *	cluster
 * @of_waits: it is about the longer takeover waits while a timeout is being changed
 * @old, @new: as in a file; NULL where there is none
 * @old_shown, @new_shown: the same for everybody, with "(hidden)" for a value that is not
 * @offline: may be applied only while the cluster is down
 * @moved: the line now stands before one that it followed
 * @package: its name, or NULL; @at_start: a run of it keeps the former value
 */
struct conf_change {
	const char *where;
	const char *keyword;
	const char *old;
	const char *new;
	const char *old_shown;
	const char *new_shown;
	bool offline;
	bool moved;
	bool at_start;
	bool of_waits;
	const char *package;
};

/**
 * conf_diff - call @visit for each difference, removed and changed ones first
 * Both have passed conf_check(). The texts are valid during the call only.
 * Needs 1.2 MB of stack.
 * Return: number of differences; 0 exactly if cluster, tapes and each package encode the same.
 */
u32 conf_diff(const struct conf *old, const struct conf *new,
	      void (*visit)(void *arg, const struct conf_change *change), void *arg);

/* The same for one @package, or with NULL for the cluster and its tapes. */
void conf_diff_file(const struct conf *old, const struct conf *new, const char *package,
		    void (*visit)(void *arg, const struct conf_change *change), void *arg);

#endif
