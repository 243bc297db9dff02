/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The requests that write attributes. */
#ifndef CMCLD_OPS_ATTR_H
#define CMCLD_OPS_ATTR_H

#include "cmcld_job.h"

/* {scope, name, node?, value?, transient?, expected?} -> {written}; see ipc/attribute.h */
void cmcld_op_setattribute(struct cmcld_job *job, json_t *args);
/* {}: open the table without the absent nodes, whose newer values are given up. */
void cmcld_op_openattributes(struct cmcld_job *job, json_t *args);

#endif
