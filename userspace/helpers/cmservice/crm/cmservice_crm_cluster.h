/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tools for nodes and resources.  Functions return an exit code of Pacemaker. */
#ifndef CMSERVICE_CRM_CLUSTER_H
#define CMSERVICE_CRM_CLUSTER_H

#include <base/base.h>

/* Fills replica_view: with the package's nodes for a replica, otherwise with all nodes. */
int crm_view_read(void);
/* Return: the id of the first node of @set; 0: it is empty. */
int crm_node_id(u64 set);
/* Sets @node to the node that -N names, or to this node. */
int crm_node_choose(const char **node);

int crm_node_run(void);
int crm_resource_run(void);
int crm_mon_run(void);

#endif
