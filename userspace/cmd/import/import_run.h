/* SPDX-License-Identifier: GPL-2.0-or-later */
/* From a CIB to files and a report, all in memory. */
#ifndef TOCSIN_IMPORT_RUN_H
#define TOCSIN_IMPORT_RUN_H

#include "import_tree.h"

#include <conf/conf.h>

#define IMPORT_CLUSTER_FILE	"cluster.ascii"
#define IMPORT_SCRIPT		"attributes.sh"

/**
 * struct import_input
 * @corosync: NULL: not given
 * @cluster: the text of a cluster file that has the nodes' networks, or NULL
 * @quorum_server: NULL: not given
 * @file_read: returns the text of a guest's definition, or NULL
 */
struct import_input {
	struct tree *cib, *corosync;
	const char *cluster;
	const char *quorum_server;
	const char *(*file_read)(struct arena *arena, const char *path);
};

/**
 * struct import_file
 * @origin: for each line, the element that it comes from; NULL: none in particular
 * @definition: of a package's guest: a further file; or NULL
 */
struct import_file {
	const char *name;
	char *text;
	size_t length, size;
	struct element **origin;
	size_t lines, lines_size;
	struct import_file *definition;
};

/**
 * struct import_result
 * @file: the cluster file, then the package files; together they have passed conf_check()
 * @script: the text of IMPORT_SCRIPT; NULL: none is needed
 * @complete: nothing is "not possible"
 * @fault: why there is no result; printable
 */
struct import_result {
	struct arena arena;
	struct import_file *file;
	unsigned int file_count;
	char *report, *script;
	bool complete;
	const char *fault;
};

/**
 * import_run - translate
 * @conf: room for the checks; on success it holds what the files say
 * @result: zeroed by the caller, who frees its arena in any case
 * Return: false with @result->fault set.
 */
bool import_run(const struct import_input *input, struct conf *conf, struct import_result *result);

#endif
