/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Node half. */
#ifndef PKG_NODE_H
#define PKG_NODE_H

#include <pkg/base/pkg_private.h>

void pkg_node_settle(struct pkg *pkg);
void pkg_node_start_begin(struct pkg *pkg, struct pkg_slot *slot, u32 run);
void pkg_node_halt_begin(struct pkg *pkg, struct pkg_slot *slot, u32 run);
void pkg_node_halt_unasked(struct pkg *pkg, struct pkg_slot *slot, struct pkg_local *local);
void pkg_node_report(const struct pkg *pkg, u16 slot, struct pkg_report *report);
void pkg_node_start_done(struct pkg *pkg, const struct pkg_event *event);
void pkg_node_halt_done(struct pkg *pkg, const struct pkg_event *event);
struct pkg_local *pkg_node_local(struct pkg *pkg, u16 index, u32 run, enum pkg_phase phase);
void pkg_node_reset(struct pkg *pkg, u16 index, enum pkg_reason why);
void pkg_node_need(struct pkg *pkg, const struct pkg_event *event);
void pkg_node_status_fill(const struct pkg *pkg, struct pkg_node_status *status);
void pkg_node_status_take(struct pkg *pkg, u16 node, const struct pkg_node_status *status);
void pkg_node_status_own(struct pkg *pkg);
void pkg_node_view(struct pkg *pkg);

#endif
