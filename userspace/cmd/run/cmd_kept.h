/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the nodes have saved for the next cluster (pkg/pkg_kept.h). */
#ifndef TOCSIN_CMD_KEPT_H
#define TOCSIN_CMD_KEPT_H

#include <base/jsontext.h>
#include <pkg/pkg_kept.h>

/* Return: the newest file of @nodes, to be freed; NULL if none has one, or gives it away. */
struct pkg_kept *cmd_kept_newest(const struct conf *conf, const json_t *nodes);

#endif
