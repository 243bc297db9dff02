/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMLOGD_PAUSE_H
#define CMLOGD_PAUSE_H

#include <log/logring.h>

/* So many waiting records end a pause. */
#define CMLOGD_BACKLOG	(LOGRING_CELLS / 32)

/*
 * Sleep until @length_ns after @since_ns, the time of a LOGRING_PAUSE record.  An error, a
 * warning after @since_ns, or a backlog in @ring ends the pause, and so does a signal.
 */
void cmlogd_pause(struct logring *ring, u64 since_ns, u64 length_ns);

#endif
