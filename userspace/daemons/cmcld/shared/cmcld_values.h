/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The values of generic resources on all nodes. */
#ifndef CMCLD_VALUES_H
#define CMCLD_VALUES_H

#include <string.h>
#include <conf/conf_resource.h>

/* Other nodes are told these numbers. */
enum cmcld_monitor_state {
	CMCLD_MONITOR_UNKNOWN,
	CMCLD_MONITOR_HALTED,
	CMCLD_MONITOR_RUNNING,
	CMCLD_MONITOR_RESTARTING,
	CMCLD_MONITOR_FAILED,
	CMCLD_MONITOR_STATES,
};

/* Of a GENERIC_RESOURCE_CMD on one node. */
struct cmcld_monitor_status {
	u32 state : 4;
	u32 restarts : 28;
};

/**
 * struct cmcld_values
 * @name: begins with those of the cluster file, in its order
 * @value, @monitor: by index in conf_cluster.node, then by index in @name
 */
struct cmcld_values {
	u16 count;
	char name[CONF_RESOURCES_MAX][CONF_NAME_MAX + 1];
	bool extended[CONF_RESOURCES_MAX];
	s32 value[CONF_NODES_MAX][CONF_RESOURCES_MAX];
	struct cmcld_monitor_status monitor[CONF_NODES_MAX][CONF_RESOURCES_MAX];
};

/* Return: the index of @name, or -1. */
static inline int cmcld_values_find(const struct cmcld_values *values, const char *name)
{
	for (int i = 0; i < values->count; i++)
		if (!strcmp(values->name[i], name))
			return i;
	return -1;
}

/* As conf_resource_status(), on the node with this id. */
static inline int cmcld_values_status(const struct cmcld_values *values, const struct conf *conf,
				      u16 id, const struct conf_resource *resource)
{
	const struct conf_node *node = id ? conf_node_by_id(conf, id) : NULL;
	int at = cmcld_values_find(values, resource->name);

	/* A run may have it as the other kind. */
	if (!node || at < 0 || values->extended[at] != !!resource->criteria)
		return CONF_RESOURCE_UNKNOWN;
	return conf_resource_status(resource, values->value[node - conf->cluster.node][at]);
}

#endif
