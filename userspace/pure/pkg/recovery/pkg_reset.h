/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Coordinator half: may a package reset its node, and what is remembered of that. */
#ifndef PKG_RESET_H
#define PKG_RESET_H

#include <pkg/base/pkg_record.h>

struct pkg_slot;

bool pkg_reset_granted(const struct pkg_record *record);
bool pkg_reset_going_down(const struct pkg *pkg, u16 node);
/* The owner resets its node once @next is committed. */
void pkg_reset_grant(struct pkg_record *next);
/* Would another reset for @slot exceed fail_fast_limit? */
bool pkg_reset_at_limit(struct pkg *pkg, u16 slot);
/* Count a reset of the owner. Return: fail_fast_limit is reached. */
bool pkg_reset_count(struct pkg *pkg, u16 slot, struct pkg_record *next);
bool pkg_reset_answer(struct pkg *pkg, u16 slot, struct pkg_record *next);
void pkg_reset_gone(struct pkg *pkg, u16 slot, struct pkg_record *next);
u16 pkg_reset_by(const struct pkg *pkg, u64 incarnation);
void pkg_reset_seen(struct pkg *pkg, struct pkg_slot *slot, const struct pkg_record *record);
bool pkg_reset_age(struct pkg *pkg, u16 slot, struct pkg_record *next);

#endif
