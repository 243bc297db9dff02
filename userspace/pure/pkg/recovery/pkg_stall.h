/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A halt that hangs on storage; see pkg_stall.c. */
#ifndef PKG_STALL_H
#define PKG_STALL_H

#include <pkg/base/pkg_local.h>

struct pkg_slot;

/* Node half. */
void pkg_stall_event(struct pkg *pkg, const struct pkg_event *event);
void pkg_stall_settle(struct pkg *pkg, const struct pkg_slot *slot);
/* Does the owner want a reset? */
bool pkg_stalled(const struct pkg_record *record, const struct pkg_local *local);

/* Does the record answer a stall of this run? */
bool pkg_stall_open(const struct pkg_record *record);

/* Coordinator half. Return: @next was changed. */
bool pkg_stall_answer(struct pkg *pkg, u16 slot, struct pkg_record *next);
bool pkg_stall_withdraw(struct pkg_record *next);

#endif
