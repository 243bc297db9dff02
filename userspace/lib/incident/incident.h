/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The record is a JSON object that starts empty, and can be stored as it is. It has the cluster's
 * views in their order, and in each the facts that any member has noted. Incidents are derived
 * from it, so nodes that have exchanged their facts tell the same ones (architecture.rst).
 * Every function accepts damaged input.
 */
#ifndef TOCSIN_INCIDENT_H
#define TOCSIN_INCIDENT_H

#include <base/base.h>
#include <base/base_json.h>

/* Adds the next event of this node, as in the answer to "events". */
void incident_note(json_t *record, const json_t *event);

/* Has this text of a spool (log/spool.h) the event that was noted last? */
bool incident_spool_continues(const json_t *record, const char *text);
/* Notes the events of that text which are new. */
void incident_spool_note(json_t *record, const char *text);

/* Adds what a list of events from the journal of any one node tells. */
void incident_import(json_t *record, const json_t *events);

/**
 * incident_note_end - end an outage for which no event has come
 * @package: of the list
 * @live: its part of a status in which it runs; NULL: it is no longer configured
 */
void incident_note_end(json_t *record, const json_t *package, const json_t *live, s64 now_us);

/**
 * incident_note_drill - a step of cmdrill begins, and the step before it has ended
 * @mark: id; action ("move", "kill", "reset" or "end"); node; service; packages, a list; and
 *	limit_s, after which the step counts as ended
 */
void incident_note_drill(json_t *record, const json_t *mark, s64 now_us);

/* By this node's last events: is it a member, and does it hear @node? */
bool incident_is_member(const json_t *record);
bool incident_hears(const json_t *record, const char *node);
/* Has @node been away since cmruncl --powered-off? Then it has facts that no member has. */
bool incident_lacks(const json_t *record, const char *node);
/* Return: a number that grows whenever this node becomes a member. */
s64 incident_joins(const json_t *record);
/* Was @node a member when this node joined, and has this node fetched no record since then? */
bool incident_unfetched(const json_t *record, const char *node);
/* Another node's record was merged.  @joins: incident_joins() before that node was asked */
void incident_note_fetch(json_t *record, s64 joins);

/* Return: a number that grows with each change. */
s64 incident_serial(const json_t *record);
/* Return: a new list of the views and facts that have changed after @serial. */
json_t *incident_export(const json_t *record, s64 serial);
/* Adds such a list of another node, whose clock is @behind_us behind. */
void incident_merge(json_t *record, const json_t *views, s64 behind_us);

/* Return: a copy of the archive if it has replaced facts from after @serial, or else NULL. */
json_t *incident_export_archive(const json_t *record, s64 serial);
/* Takes over another node's archive if that knows more. Merge that node's views first. */
void incident_merge_archive(json_t *record, const json_t *archive, s64 behind_us);

/* The member "drills" has each package's last drill. Of two, the higher "serial" stays. */
void incident_merge_drills(json_t *record, json_t *drills);
/* Return: one of them as a new "drill" of the status. @digest: of the package as it is now */
json_t *incident_drill_summary(const json_t *drill, const char *digest);

/*
 * Keeps at most INCIDENT_FACTS facts, and some more for each package. The incidents of older facts
 * go to an archive of half that size, which only counts those that it has no room for.
 */
#define INCIDENT_FACTS	2000
void incident_trim(json_t *record);

/*
 * @package, @id: NULL for any; @until_us: 0 for now
 * @recent: leave out the archived incidents that are over, which differ between the nodes
 * @left_down: add the object "left_down" to the list. It has "run" and "why" for each failover
 *	package that is down since a failed halt, although nobody had asked for it to be down.
 */
struct incident_query {
	const char *package;
	const char *id;
	s64 since_us, until_us, now_us;
	bool recent, left_down;
};

/* Return: the new list of incidents (why-json.rst), or NULL without memory. */
json_t *incident_list(const json_t *record, const struct incident_query *query);

/**
 * incident_case - the newest incident that matches, for its story
 * Return: a new object, or NULL without memory. If anything matches it has "incident" as in
 * the list, and "package", one of its packages with "before" and "steps": the events of its
 * records. A package that was asked for and has only been started has no incident.
 * "died" names a member of the last view that is known to have gone down, or has "purged".
 * "isolated" is the event of an isolation from which the lost node has not returned.
 * "split" is true if the lost node had gone on as a cluster of its own.
 * "folded" is true if the record has only the number of some later incidents.
 */
json_t *incident_case(const json_t *record, const struct incident_query *query);

/* Why a package was halted or started, as a clause. @text: that of its record */
const char *incident_reason(int reason, const char *text);

#endif
