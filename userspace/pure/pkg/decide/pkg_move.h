/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmmovepkg (package-manager.rst, Moves).  A move is in the records: pkg_record.move, with the
 * next node in @target and the former one in @home.  One such record is enough for any
 * coordinator to complete it, so neither the command nor the node that asked is needed.
 */
#ifndef PKG_MOVE_H
#define PKG_MOVE_H

#include <pkg/admin/pkg_ask.h>

/**
 * struct pkg_party - packages that have to be on one node, and so move together
 * @has: a bit for each package; it may have those of other parties, too
 */
struct pkg_party {
	u16 count;
	u16 package[CONF_PACKAGES_MAX];
	u8 has[(CONF_PACKAGES_MAX + 7) / 8];
};

/**
 * pkg_party_collect - @package, and those that same_node dependencies tie to it
 * Only packages that run or move count.  @party->has must be initialised.
 * @remote: also those that need one of them on any node or on another node
 */
void pkg_party_collect(const struct pkg *pkg, u16 package, bool remote, struct pkg_party *party);
/* The latest record of a failover package. */
const struct pkg_record *pkg_move_record(const struct pkg *pkg, u16 package);
/* Sends it to @node.  If it runs, it is halted for @reason. */
void pkg_move_send(struct pkg_record *next, enum pkg_move move, u16 node,
		   enum pkg_halt_reason reason);
/* It goes neither on nor back. */
void pkg_move_cancel(struct pkg_record *next);
/* For each proposal: ends a move, or turns it round if its start did not succeed. */
void pkg_move_advance(const struct pkg_record *before, struct pkg_record *next);
/* Each party follows its moving packages.  Return: false if a proposal has to wait. */
bool pkg_move_gather(struct pkg *pkg);
/* Does the plan halt @package only because one that it needs was sent somewhere? */
bool pkg_move_interrupts(const struct pkg *pkg, u16 package);
/* The plan has no place for it on its target.  Return: false if it is to wait. */
bool pkg_move_give_up(const struct pkg *pkg, u16 package, struct pkg_record *next);

#endif
