/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A tally counts incidents whose details are gone, with their downtime. A series is the list of
 * the tallies for one cause and one package or node, the oldest first. @tallies is an object that
 * has all series. A tally is an item of "folded" in why-json.rst.
 */
#ifndef INCIDENT_TALLY_H
#define INCIDENT_TALLY_H

#include "incident_fold.h"

/* Counts the incident for each of its packages, and for each node that has failed in it. */
void incident_tally_add(json_t *tallies, const struct incident *incident);

/* Joins tallies until at most @most are left. If a series must go, @fold gets a gap. */
void incident_tallies_bound(json_t *tallies, size_t most, struct fold *fold);

/* Return: the new list "folded" for the query. */
json_t *incident_tallies_list(const json_t *tallies, const struct incident_query *query);

/* Adds the counters of @tally to those of @sum. */
void incident_tally_sum(json_t *sum, const json_t *tally);

#endif
