/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Coordinator half. */
#ifndef PKG_DECIDE_H
#define PKG_DECIDE_H

#include <pkg/base/pkg_private.h>

bool pkg_may_decide(const struct pkg *pkg);
bool pkg_may_propose(const struct pkg *pkg, u16 slot);
void pkg_propose(struct pkg *pkg, u16 slot, const struct pkg_record *next);
void pkg_cluster_propose(struct pkg *pkg, enum pkg_cluster_state state, u16 owner,
			 u64 incarnation);
void pkg_decide_all(struct pkg *pkg);
void pkg_record_start(struct pkg *pkg, struct pkg_record *next, u16 node);
void pkg_record_halt(struct pkg_record *next, enum pkg_reason why, enum pkg_halt_reason reason);
void pkg_record_failed(struct pkg_record *next, const struct pkg_report *report);
void pkg_record_step(struct pkg_record *next, const struct pkg_report *report);
void pkg_record_release(struct pkg_record *next, enum pkg_reason why);
/* What cmhaltpkg does to AUTO_RUN, and the opposite. */
void pkg_record_hold(const struct pkg_settings *settings, struct pkg_record *next);
void pkg_record_unhold(struct pkg_record *next);
void pkg_record_stuck(struct pkg_record *next, enum pkg_reason why);

#endif
