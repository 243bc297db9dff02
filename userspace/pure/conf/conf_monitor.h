/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Generic resources of the cluster file, whose monitors the cluster runs on every member. */
#ifndef TOCSIN_CONF_MONITOR_H
#define TOCSIN_CONF_MONITOR_H

#include "conf_placement.h"

#define CONF_RESOURCES_MAX	100	/* different names in a cluster, with those of packages */

/**
 * struct conf_monitor - a block GENERIC_RESOURCE_NAME
 * @cmd: a conf_text_t; 0: something outside the cluster reports the resource
 * @restart, @halt_timeout_ns: as in struct conf_service
 * @extended: it has a number, not a status
 * @scope: always 0, for "node"
 */
struct conf_monitor {
	char name[CONF_LABEL_SIZE];
	u32 cmd;
	u32 restart;
	u64 halt_timeout_ns;
	bool extended;
	u8 scope;
	struct conf_place place;
};

struct conf_monitors {
	u16 count;
	struct conf_monitor entry[CONF_RESOURCES_MAX];
};

/* Return: the block of this resource, or NULL. */
const struct conf_monitor *conf_monitor_find(const struct conf_monitors *monitors,
					     const char *name);

#endif
