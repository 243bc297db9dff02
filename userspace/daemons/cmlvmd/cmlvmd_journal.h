/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What each node remembers of the mirrors that it has started, across boots.  A node writes
 * its own journal only, before it starts a mirror and after it has stopped it; the others read
 * it in "status".  All functions may be called from any thread.
 *
 *	{"version": 1, "stamp": S, "entries": {ID of the hold: {"stamp": S, "clean": bool,
 *	 "seen": {node: S}, "forced": {mirror: slots}}}}
 *
 * A stamp is a random text, new at each change of its entry; the outer one stands for entries
 * that do not exist.  "seen" has the stamps of all other nodes at this node's last clean stop.
 * While they are unchanged, no node has started the mirror since.
 */
#ifndef CMLVMD_JOURNAL_H
#define CMLVMD_JOURNAL_H

#include "cmlvmd_work.h"

/* This node's journal, for the caller to drop; NULL: it cannot be kept. */
json_t *lvmd_journal_get(const struct lvmd *daemon);

/**
 * lvmd_journal_started - from now on no earlier clean stop counts
 * @forced: {mirror: slots} of a start that the administrator has forced, or NULL; borrowed
 * Return: 0; -errno: nothing may be started, and the job has its text.
 */
int lvmd_journal_started(struct lvmd_work *work, json_t *forced);

/* Forgets clean stops and forced starts: the legs are being overwritten, or there are none. */
void lvmd_journal_reset(struct lvmd_work *work);

/* All legs are in sync, and none is active. The stop is clean if every node answers. */
void lvmd_journal_stopped(struct lvmd_work *work);

/* {node: its journal, or null without an answer}, of all nodes; NULL: cmclconfd is silent. */
json_t *lvmd_journals_ask(const struct lvmd_work *work);

/* Was the last use a clean stop? If that is not known, @why has the reason. */
bool lvmd_journals_clean(json_t *journals, const char *id, char why[LVMD_TEXT_MAX]);

/* The node that forced @mirror to start on none of @slots, and has seen no repair; or NULL. */
const char *lvmd_journals_forced(json_t *journals, const char *id, const char *mirror, u64 slots);

#endif
