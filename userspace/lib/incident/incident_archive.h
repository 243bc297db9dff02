/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The member "archive" of a record stands for all facts up to a position, the horizon. It has:
 *
 *	view, key	the hash of the horizon's view and the key of its fact, which both stay in
 *			the record. Without a key the horizon is the beginning of the view.
 *	state		the result of reading up to the horizon (incident_state.h)
 *	tallies		for the incidents that were dropped from the state (incident_tally.h)
 *	serial		a node that has fetched the record up to this serial has all those facts
 */
#ifndef INCIDENT_ARCHIVE_H
#define INCIDENT_ARCHIVE_H

#include "incident_fact.h"

/*
 * Moves the horizon forward, but not into a view of a side that was given up in a split.
 * @room: for the facts of settled incidents, and also for tallies
 */
void incident_archive_advance(json_t *record, struct position horizon, size_t room);

#endif
