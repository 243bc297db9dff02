/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Settings, slots, bits, names. */
#ifndef PKG_TABLE_H
#define PKG_TABLE_H

#include "pkg_private.h"

bool pkg_bit_get(const u8 *bits, u16 bit);
void pkg_bit_set(u8 *bits, u16 bit, bool value);
bool pkg_name_equal(const char *a, const char *b);
u16 pkg_settings_find(const struct pkg *pkg, const char *name);
struct pkg_settings *pkg_slot_settings(struct pkg *pkg, u16 slot);
u16 pkg_slot_free(const struct pkg *pkg);
void pkg_slot_bind(struct pkg *pkg, u16 slot);
void pkg_wake(struct pkg *pkg, u64 at_ns);

#endif
