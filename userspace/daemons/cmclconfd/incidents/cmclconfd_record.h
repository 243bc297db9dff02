/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This node's copy of the record of incidents (incident/incident.h). For any thread. */
#ifndef CMCLCONFD_RECORD_H
#define CMCLCONFD_RECORD_H

#include "cmclconfd.h"

#include <incident/incident.h>

/* Return: 0 or -errno. */
int clconfd_record_start(struct clconfd *daemon);

/* Return: a number that changes when the list may have. */
u64 clconfd_record_stamp(void);
/* Return: a new list of all incidents; NULL while this node still fetches what it has missed. */
json_t *clconfd_record_list(const struct clconfd *daemon);
/* Return: as incident_case(). @package, @id: NULL for any */
json_t *clconfd_record_case(const struct clconfd *daemon, const char *package, const char *id);
/* Adds "cluster_down" and "left_down" to the answer to "standby". It does not wait. */
void clconfd_record_report(json_t *answer);

/* Return: the record with this node's newest events. The first call reads the disk. */
json_t *clconfd_record_lock(const struct clconfd *daemon);
void clconfd_record_unlock(void);
/* Writes the file now; not with the lock. Return: 0 or -errno. */
int clconfd_record_save(void);
s64 clconfd_record_now_us(void);

/* ---- cmclconfd_incidents.c ---- */

/* Fetches the news of other nodes. Return: a new list of those that were asked in vain. */
json_t *clconfd_incidents_fetch(const struct clconfd *daemon, const struct conf *conf);

/*
 * "incidents" {since, until, package, incident, case, local} -> as in why-json.rst. @case: the raw
 * data of a story instead; @local: without asking the other nodes first.
 */
void clconfd_incidents(struct ipc_request *request, json_t *args, void *arg);
/* "facts" {name, serial} of the last answer -> {name, serial, now_us, views}: what is new */
void clconfd_incidents_facts(struct ipc_request *request, json_t *args, void *arg);

#endif
