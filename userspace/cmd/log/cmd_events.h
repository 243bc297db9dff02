/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Events and log lines of the nodes' journals, for cmwhy and cmreadlog. */
#ifndef TOCSIN_CMD_EVENTS_H
#define TOCSIN_CMD_EVENTS_H

#include <base/jsontext.h>

/**
 * cmd_events_ask - ask nodes what their journals have
 * @args: of "cluster-events" (cmclconfd_events.h), taken over; an empty list of nodes: this
 *	one, which need not be configured
 * @nodes: a list of {"name", "events"} or {"name", "error"}; the caller drops it
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cmd_events_ask(json_t *args, json_t **nodes);
/* The same with "cluster-output", for which an empty list of nodes means all. */
int cmd_output_ask(json_t *args, json_t **nodes);
/* Let the next request with @args return only what is newer than the answer @nodes. */
void cmd_events_go_on(json_t *args, const json_t *nodes);

/**
 * cmd_time_parse - a moment that a user names
 * @text: "2026-12-24 03:10[:30]", "03:10[:30]" (today, or yesterday if that is still to come),
 *	"@SECONDS" since 1970, or how long ago: "90s", "10min", "2h", "3d"
 * Return: 0, or CMD_USAGE after a message.
 */
int cmd_time_parse(const char *text, double *seconds);

/* The same, with a clock that tests can set. -1: not understood. */
int cmd_time_read(const char *text, double now, double *seconds);

#endif
