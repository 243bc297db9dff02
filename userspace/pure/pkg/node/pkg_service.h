/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Node half; services that end, and when they start again. */
#ifndef PKG_SERVICE_H
#define PKG_SERVICE_H

#include <pkg/base/pkg_private.h>

void pkg_service_exit(struct pkg *pkg, const struct pkg_event *event);
void pkg_service_coming(struct pkg *pkg, const struct pkg_found *coming);
u32 pkg_service_restarting(const struct pkg_local *local);
/* The services for @record->failing. In maintenance mode: those that have ended. */
u32 pkg_service_failing(const struct pkg_local *local, const struct pkg_record *record);
void pkg_service_up(struct pkg *pkg, struct pkg_settings *settings);
void pkg_service_settle(struct pkg *pkg, struct pkg_settings *settings);
bool pkg_service_next(struct pkg *pkg, u16 index, struct pkg_action *action);

#endif
