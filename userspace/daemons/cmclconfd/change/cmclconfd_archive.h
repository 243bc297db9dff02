/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The files of the history, /var/lib/tocsin/history/CLUSTER_ID-GENERATION. Each has a line of
 * JSON, its origin (scripting.rst, Other commands), and then the bytes of that cmclconfig.
 * One job at a time may call these.
 */
#ifndef CMCLCONFD_ARCHIVE_H
#define CMCLCONFD_ARCHIVE_H

#include "cmclconfd.h"

#define CLCONFD_ARCHIVE_MAX	50

/* Any thread may call this.  Return: @path */
const char *clconfd_archive_directory(const struct clconfd *daemon, char path[BASE_PATH_MAX]);

/**
 * clconfd_archive_get - read one generation
 * @bytes: NULL, or set to the configuration as ipc_bytes()
 * Return: its origin with "generation"; NULL: it is missing or damaged.
 */
json_t *clconfd_archive_get(const struct clconfd *daemon, u64 cluster_id, u64 generation,
			    json_t **bytes);

/* An @origin without a time replaces no file. Return: 0 or -errno. */
int clconfd_archive_put(const struct clconfd *daemon, const json_t *origin, const void *data,
			size_t size);

/* Does @generation belong to the history of the generation @installed? */
bool clconfd_archive_covers(u64 installed, u64 generation);

/* The origins of these generations, the newest first. */
json_t *clconfd_archive_list(const struct clconfd *daemon,
			     const struct conf_binary_head *installed);

/* Removes what is too old beside @installed, or of another cluster. */
void clconfd_archive_prune(const struct clconfd *daemon, const struct conf_binary_head *installed);

#endif
