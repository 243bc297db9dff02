/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What an agent gets for the actions receive, send and discard (package-manager.rst, Live
 * migration).  The start that resumes a guest also has ASSIST_MIGRATION_ATTEMPT.
 */
#ifndef TOCSIN_ASSIST_MIGRATION_H
#define TOCSIN_ASSIST_MIGRATION_H

#define ASSIST_MIGRATION_ATTEMPT	"TOCSIN_MIGRATION"
#define ASSIST_MIGRATION_NODE		"TOCSIN_MIGRATION_NODE"
#define ASSIST_MIGRATION_TIMEOUT	"TOCSIN_MIGRATION_TIMEOUT_MS"
/* 0: migration_max_pause is not set. */
#define ASSIST_MIGRATION_MAX_PAUSE	"TOCSIN_MIGRATION_MAX_PAUSE_MS"
/* "yes" or empty.  With the second, the source leaves the cluster even if send fails. */
#define ASSIST_MIGRATION_AUTO_CONVERGE	"TOCSIN_MIGRATION_AUTO_CONVERGE"
#define ASSIST_MIGRATION_LEAVES		"TOCSIN_MIGRATION_LEAVES"
/* The package's volume groups, each followed by a blank. */
#define ASSIST_MIGRATION_GROUPS		"TOCSIN_MIGRATION_GROUPS"
/* Set if the package has no storage of its own, which QEMU must close before the halt. */
#define ASSIST_MIGRATION_UNHELD		"TOCSIN_MIGRATION_UNHELD"
/* Paths.  send writes "PERCENT PAUSED_MS" to the first, and aborts when the second appears. */
#define ASSIST_MIGRATION_PROGRESS	"TOCSIN_MIGRATION_PROGRESS"
#define ASSIST_MIGRATION_ABORT		"TOCSIN_MIGRATION_ABORT"
/* receive may put a FIFO at this path.  It gets the attempt's number when the guest may resume. */
#define ASSIST_MIGRATION_RESUME		"TOCSIN_MIGRATION_RESUME"

/* Follows the package's name in the name of the note that a discard needs. */
#define ASSIST_MIGRATION_SUFFIX		".migration"

#endif
