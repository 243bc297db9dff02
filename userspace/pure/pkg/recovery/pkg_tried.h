/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Has a package run with its definition, and since the reset that it caused? If not, the fault is
 * in the package, and a reset would not help. The record has the digest of the run's definition.
 * Each member remembers the last digest that has run, and saves it with the kept records.
 *
 * A run does not count if a service exits by itself within 2 s, or a command without a probe within
 * 60 s and with a status from 1 to 127. A coordinator that was away during a change may take the
 * definition for untried.
 */
#ifndef PKG_TRIED_H
#define PKG_TRIED_H

#include <pkg/base/pkg_record.h>

struct pkg_settings;

/* All members: the committed record of @slot has changed, or its package's settings have. */
void pkg_tried_seen(struct pkg *pkg, u16 slot);

/* Coordinator half.  @digest: of the run; 0: not known.  Return: @next was changed. */
bool pkg_tried_define(const struct pkg_settings *settings, struct pkg_record *next, u32 digest);
/* Notes that a package which is up has now run for long enough.  Return: @next was changed. */
bool pkg_tried_decide(struct pkg *pkg, u16 slot, struct pkg_record *next);
/*
 * For each proposal: a run that ends earlier counts too, unless a service has given up early.
 * If it has done so even after a restart, the start on that node has failed.
 */
void pkg_tried_advance(struct pkg *pkg, u16 slot, struct pkg_record *next);
/* Would the definition still be untried after the failure that the owner of @slot has reported? */
bool pkg_tried_fails(struct pkg *pkg, u16 slot);
/* Is the run's definition untried, and has the configuration another one by now? */
bool pkg_tried_is_corrected(const struct pkg *pkg, u16 slot, const struct pkg_record *record);
/* Has the package reset a node, and not run since? */
bool pkg_tried_has_reset(const struct pkg *pkg, u16 slot);

#endif
