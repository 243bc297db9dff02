/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the nodes report about the storage of packages, where it is not as usual. */
#ifndef CMCLD_STORAGES_H
#define CMCLD_STORAGES_H

#include <assist/assist.h>

#define CMCLD_STORAGES_MAX	512

/* @run: 0: of @node as a standby; @state: enum pkg_storage */
struct cmcld_storage {
	char package[CONF_NAME_MAX + 1];
	u16 node;
	u8 state;
	u32 run;
	struct assist_storage report;
	u32 latency_ms;		/* of unreserved storage, if above half the margin; else 0 */
	u32 gate_ms;		/* as in struct assist_writes */
};

struct cmcld_storages {
	u16 count;
	struct cmcld_storage entry[CMCLD_STORAGES_MAX];
};

/* Return: the index of the entry for a run or for a standby, or -1. */
static inline int cmcld_storages_find(const struct cmcld_storages *list, const char *package,
				      u16 node, bool standby)
{
	for (int i = 0; i < list->count; i++)
		if (list->entry[i].node == node && !list->entry[i].run == standby &&
		    !strcmp(list->entry[i].package, package))
			return i;
	return -1;
}

#endif
