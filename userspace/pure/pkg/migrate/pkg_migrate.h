/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Live migration: the record and the coordinator half. */
#ifndef PKG_MIGRATE_H
#define PKG_MIGRATE_H

#include <pkg/base/pkg_private.h>

/* Would a voluntary move of slot @n be a migration now? */
bool pkg_migrate_possible(const struct pkg *pkg, u16 n);
void pkg_migrate_begin(struct pkg *pkg, struct pkg_record *next, enum pkg_reason why, u16 node);
/* Does each of the two nodes take part in less than PKG_MIGRATIONS_MAX? */
bool pkg_migrate_has_room(const struct pkg *pkg, u16 owner, u16 receiver);

/**
 * pkg_migrate_or_halt - take a package off a node that leaves, or is in standby
 * Return: false if @next is unchanged, because the package waits for a migration.
 */
bool pkg_migrate_or_halt(struct pkg *pkg, u16 n, struct pkg_record *next, enum pkg_reason why);

/* The plan moves slot @n.  Return: true if a migration takes the place of its halt. */
bool pkg_migrate_planned(struct pkg *pkg, u16 n);
/* Enters slot @n into the plan that is being made. */
void pkg_migrate_plan(struct pkg *pkg, u16 n);
/* Applies the owner's report.  Return: @next has changed. */
bool pkg_migrate_report(struct pkg *pkg, u16 n, struct pkg_record *next);
/* Ends a migration that the rest of the proposal @next has overtaken. */
void pkg_migrate_advance(const struct pkg_slot *slot, struct pkg_record *next);
/* On every member, before @record replaces that of slot @n. */
void pkg_migrate_seen(struct pkg *pkg, u16 n, const struct pkg_record *record);
/* Ends a request whose migration has failed.  Return: false if none has. */
bool pkg_migrate_ask_failed(const struct pkg *pkg, struct pkg_ask *ask);
struct pkg_migration pkg_migrate_status(const struct pkg_record *record);

#endif
