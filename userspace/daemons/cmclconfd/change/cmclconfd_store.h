/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Files below /etc/tocsin; written from the loop only.
 *
 *	cmclconfig		the installed configuration
 *	cmclconfig.staged	one that was prepared: a line of JSON (id, coordinator,
 *				generation, sha256, optional, deputies), then its bytes
 *
 * A node that has prepared waits for commit or abort.  The coordinator commits
 * on itself first: that is the decision.  A node left alone asks the coordinator
 * (cmclconfd_resolve.c).
 */
#ifndef CMCLCONFD_STORE_H
#define CMCLCONFD_STORE_H

#include "cmclconfd.h"
#include "cmclconfd_decoded.h"

/* What the first line of cmclconfig.staged says. */
struct clconfd_staged {
	char id[CLCONFD_ID_MAX];
	char coordinator[CONF_NAME_MAX + 1];
	u64 generation;
	char sha256[CLCONFD_SHA256_HEX + 1];
	u64 optional, deputies;		/* see struct conf_roles */
};

void clconfd_sha256(const void *data, size_t size, char out[CLCONFD_SHA256_HEX + 1]);

/**
 * clconfd_store_current - read the installed configuration
 * @data: the caller frees it; NULL when only the head is wanted
 * Return: its size; -ENOENT: none; -EINVAL: damaged (reason is set).
 */
ssize_t clconfd_store_current(const struct clconfd *daemon, char **data,
			      struct conf_binary_head *head, const char **reason);

/* The same, as clconfd_conf_decode() shares it. NULL: none, or damaged. */
const struct conf *clconfd_conf_installed(const struct clconfd *daemon);

/* Is one prepared? 0, -ENOENT, or -EINVAL: damaged. @data may be NULL. */
int clconfd_store_staged(const struct clconfd *daemon, struct clconfd_staged *staged,
			 char **data, size_t *size);

/* Write cmclconfig.staged, synced. */
int clconfd_store_prepare(struct clconfd *daemon, const struct clconfd_staged *staged,
			  const void *data, size_t size);

/* Make the staged one the installed one; also ends an interrupted commit. @origin may be NULL. */
int clconfd_store_commit(struct clconfd *daemon, const json_t *origin);
int clconfd_store_abort(struct clconfd *daemon);

/* Take the configuration away: this node is no longer in the cluster. */
int clconfd_store_retire(struct clconfd *daemon);

/* Have tocsin-guard.service run, after cmclconfig has changed. */
void clconfd_store_guards_request(const struct clconfd *daemon);

/* Make the names in the directory durable. */
int clconfd_store_sync(const struct clconfd *daemon);

/* After a reboot, have the summary of an unfinished cmdo --rolling written again. Blocks. */
void clconfd_store_rolling_recall(const struct clconfd *daemon);

#endif
