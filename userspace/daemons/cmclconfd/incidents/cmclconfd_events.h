/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What happened, from the journals: of this node, and of all nodes. */
#ifndef CMCLCONFD_EVENTS_H
#define CMCLCONFD_EVENTS_H

#include "cmclconfd.h"

/*
 * "events" {since, until, limit, after, lines, level, about} -> {node, events, cut, cursor,
 * levels}. Times are seconds since 1970. @after: an earlier @cursor; @lines: also the text for
 * people, down to @level; @about: a package; @cut: older events are left out.
 */
void clconfd_events(struct ipc_request *request, json_t *args, void *arg);

/* "cluster-events" {nodes, after: {name: cursor}, ...} -> {nodes}, each as in "events" */
void clconfd_events_all(struct ipc_request *request, json_t *args, void *arg);

/* "cluster-output": the same, with the request "output" (cmclconfd_output.h). */
void clconfd_output_all(struct ipc_request *request, json_t *args, void *arg);

/* May the user see events? Else the job has failed. @conf: NULL: there are no roles yet */
bool clconfd_events_may_look(struct ipc_job *job, const struct conf *conf);

/* Does it ask for more than any user may see? */
bool clconfd_events_all_lines(const json_t *args);

/**
 * clconfd_journal_read - the answer to "events"
 * @directory: of journal files; NULL: this machine's
 * @args: as for clconfd_events()
 * Return: 0 with *answer, or -errno of the journal. Blocks.
 */
int clconfd_journal_read(const char *directory, const json_t *args, json_t **answer);
/* The same for the lines of the units that are the keys of @units. */
int clconfd_journal_units_read(const char *directory, const json_t *units, const json_t *args,
			       json_t **answer);

#endif
