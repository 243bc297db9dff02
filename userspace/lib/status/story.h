/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The story of a failover, out of the events of all nodes.  Pure: events in, story out; no
 * clock, no file, no socket.
 */
#ifndef TOCSIN_STORY_H
#define TOCSIN_STORY_H

#include <base/jsontext.h>
#include <stdbool.h>
#include <stdio.h>

/**
 * story_tell - the last thing that happened to a package, and why
 * @nodes: what cmclconfd answers to "cluster-events": a list of {"name", "events"} or
 *	{"name", "error"}; each may have "crash", its answer to "crash"
 * @package: NULL: the last one that failed or moved; or the last node that was lost
 * Return: a new object (local-sockets.rst, The story), or NULL without memory. Its "kind"
 * is "none" when nothing has happened that is recorded.
 */
json_t *story_tell(const json_t *nodes, const char *package);

/* One event of an answer to "events" in words; false: it is of no interest to people. */
bool story_event_words(const json_t *event, char *text, size_t size);

/* A page for people, in local time; @all: the whole time line. */
void story_page_write(FILE *out, const json_t *story, bool all);

#endif
