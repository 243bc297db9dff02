/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A package's DRBD resource, and the attributes that say which node may use it. */
#ifndef TOCSIN_CONF_DRBD_H
#define TOCSIN_CONF_DRBD_H

#include "conf.h"
#include "conf_dirs.h"

#define CONF_DRBD_NAME_MAX	32
/* With the resource's name after it: the scope of its attributes, and its name at cmlvmd. */
#define CONF_DRBD_SCOPE		"drbd:"
/* The mark, durable, of the cluster. Its first word is the only node that has all writes. */
#define CONF_DRBD_MARK		"data"
/* Transient, of each node: the state of its disk, in DRBD's words. */
#define CONF_DRBD_DISK		"disk"
#define CONF_DRBD_HANDLER	CONF_DIR_SBIN "/cmdrbd --fence-peer"

/* Return: the name of the package's resource, or NULL. */
const char *conf_drbd_resource(const struct conf *conf, const struct conf_package *package);
/* Would @package, of @old, lose its resource in @new, or get another? */
bool conf_drbd_changes(const struct conf *old, const struct conf_package *package,
		       const struct conf *new);
bool conf_drbd_mark_names(const char *mark, const char *node);

#endif
