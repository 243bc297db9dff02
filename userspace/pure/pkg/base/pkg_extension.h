/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The members of struct pkg_record that follow its 200 fixed bytes, as FIELD(type, name) with
 * bool or an unsigned integer type.  Only append.  A node of an earlier release can reset a field
 * to zero: see package-manager.rst, Adding a field to the record.
 */
#ifndef PKG_EXTENSION_H
#define PKG_EXTENSION_H

#define PKG_EXTENSION(FIELD) \
	FIELD(bool, restart) \
	FIELD(u8, held)		/* enum pkg_held */ \
	FIELD(bool, owed)	/* this and the next: pkg_drain.h */ \
	FIELD(u16, left) \
	FIELD(u64, barred)	/* pkg_bar_ordered() */ \
	FIELD(u8, sight)	/* enum pkg_sight */ \
	FIELD(u8, recovery)	/* enum pkg_recovery */ \
	FIELD(u8, repeats)	/* number of the last repeated halt; it wraps */ \
	FIELD(u8, retries)	/* pauses since the package last ran steadily */ \
	FIELD(u16, blocker)	/* slot plus 1 of the package that forbids the reset */ \
	FIELD(bool, evacuated)	/* the start is owed because of an evacuation */ \
	FIELD(bool, undoes)	/* the recovery follows a failed start */ \
	FIELD(u8, migration)	/* its stage; this and the rest: struct pkg_migration */ \
	FIELD(u8, setback) \
	FIELD(u8, migration_why) \
	FIELD(u8, copied) \
	FIELD(u16, attempt) \
	FIELD(u16, paused_ms) \
	FIELD(u16, receiver) \
	FIELD(u64, receiver_incarnation) \
	FIELD(bool, commanded)	/* pkg_asker.h */ \
	FIELD(u8, recheck)	/* enum pkg_recheck */ \
	FIELD(u8, attempts)	/* this and the next: pkg_attempt.h */ \
	FIELD(u16, circumstances) \
	FIELD(bool, untried)	/* this and the next two: pkg_tried.h */ \
	FIELD(bool, has_reset) \
	FIELD(u32, definition) \
	FIELD(u16, unguarded)	/* pkg_unguarded_node() */ \
	FIELD(u32, failed_on)	/* pkg_ready_bit() of each node whose last start has failed */

#endif
