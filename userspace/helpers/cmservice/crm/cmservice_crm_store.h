/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where the tools keep attributes.  Functions return an exit code of Pacemaker. */
#ifndef CMSERVICE_CRM_STORE_H
#define CMSERVICE_CRM_STORE_H

#include <ipc/attribute.h>

/*
 * The local values belong to all agents of this node.  They need no cmcld, which may be gone when
 * an agent is stopped, and take no room in the cluster's table.
 */
json_t *crm_local_values(void);
/* An empty @value, or NULL, deletes it. */
int crm_local_put(const char *name, const char *value);

/* The transient attributes of an agent that is no replica are local, all others in the table. */
int crm_store_put(struct attribute attribute);
/* Sets @attribute->value. */
int crm_store_get(struct attribute *attribute);

#endif
