/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The packages' clock: base_clock_ns() less the time for which this node's gates have been shut.
 * cmcld stops and starts it in a file that the other daemons map. Without that file it never stops.
 */
#ifndef TOCSIN_BASE_PAUSE_H
#define TOCSIN_BASE_PAUSE_H

#include "base.h"

/* Each change touches it, for inotify's IN_ATTRIB. */
#define BASE_PAUSE_FILE		"/run/tocsin/pause"
#define BASE_RECOVERY_NS_MAX	(30 * BASE_NS_PER_S)

/* Creates and maps the file, before other threads use this clock. Return: 0 or -errno. */
int base_pause_open(const char *path);
/* The same for BASE_PAUSE_FILE; base_clock_ns() of this process then is the packages' clock. */
int base_pause_follow(void);

/* Only one thread of the machine calls it. It does not block. */
void base_pause_set(bool paused);
bool base_pause_holds(void);
/*
 * True in a pause, and for as long again up to BASE_RECOVERY_NS_MAX. TCP and storage need that
 * time to go on, so a check that fails meanwhile proves nothing.
 */
bool base_pause_recovers(void);
/* Never goes backwards in one process. */
u64 base_pause_clock_ns(void);
/* When to look again at a deadline of this clock, on the machine's clock. UINT64_MAX: never. */
u64 base_pause_wake_ns(u64 due_ns);

/*
 * A pause may end in a purge instead of a thaw (membership.rst, rule 35). cmcld asks for that
 * before it starts the clock, cmsrvassistd answers, and the next cmcld sets BASE_PURGE_NONE.
 */
enum base_purge { BASE_PURGE_NONE, BASE_PURGE_ASKED, BASE_PURGE_DONE, BASE_PURGE_FAILED };
#define BASE_PURGE_WHY_MAX	200

/* It does not block. @why: of BASE_PURGE_FAILED, else "". */
void base_purge_set(enum base_purge state, const char *why);
enum base_purge base_purge_state(void);
const char *base_purge_why(void);

/* base_clock.c: the clock that never stops, for time stamps; and what replaces it otherwise. */
u64 base_clock_machine_ns(void);
void base_clock_replace(u64 (*clock_ns)(void));

#endif
