/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The last configurations, and who made them. A change never waits for the history: a job writes
 * it afterwards, and fetches from the other nodes what this one has missed.
 *
 * STORED: an origin has "generation" and, if they are known, "time" (seconds since 1970), "user",
 * "node", "changes" (lines for people), "more" (the number of further lines) and "before" (the
 * generation at which the change began). With "undo", "before" is the generation to which the undo
 * went back. With "step", the change needs a further generation.
 */
#ifndef CMCLCONFD_HISTORY_H
#define CMCLCONFD_HISTORY_H

#include "cmclconfd.h"

/* The origin of the change that a request "install" makes, as a new reference. From its job. */
json_t *clconfd_history_origin(const struct ipc_job *job);

/**
 * clconfd_history_install - replace cmclconfig; the former and the new one join the history
 * @origin: NULL: not known
 * Context: the loop. Return: as base_file_write().
 */
int clconfd_history_install(struct clconfd *daemon, const void *data, size_t size,
			    const json_t *origin);

/*
 * "history-list" {} -> {cluster_id, history: origins, the newest first}; "history" fetches missing
 * generations first. "history-get" {generation} -> {origin, data in hexadecimal}.
 */
void clconfd_history(struct ipc_request *request, json_t *args, void *arg);
void clconfd_history_list(struct ipc_request *request, json_t *args, void *arg);
void clconfd_history_get(struct ipc_request *request, json_t *args, void *arg);

#endif
