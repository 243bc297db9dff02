/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef PKG_RECALL_H
#define PKG_RECALL_H

#include <pkg/base/pkg_private.h>

void pkg_recall_begin(struct pkg *pkg, const struct pkg_saved *saved, u16 count);
void pkg_recall_settle(struct pkg *pkg);
/* Coordinator.  Return: true when each saved record that counts has been proposed. */
bool pkg_recall_gather(struct pkg *pkg);
bool pkg_recall_gathers(const struct pkg *pkg);
/* The new cluster has no record at all, so the saved standby may still come. */
bool pkg_recall_awaits_standby(const struct pkg *pkg);
/* Makes a saved record the first of a new cluster.  Return: false if it does not count. */
bool pkg_recall_revive(const struct pkg *pkg, struct pkg_record *record);
void pkg_recall_message(struct pkg *pkg, u16 from, const struct pkg_message *message);
/* Return: the node to which @message is to be sent; 0: there is none. */
u16 pkg_recall_next(struct pkg *pkg, struct pkg_message *message);

#endif
