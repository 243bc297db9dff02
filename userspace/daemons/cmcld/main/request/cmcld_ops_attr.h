/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The requests that write attributes. */
#ifndef CMCLD_OPS_ATTR_H
#define CMCLD_OPS_ATTR_H

#include "cmcld_job.h"

void cmcld_op_setattribute(struct cmcld_job *job, json_t *args);
void cmcld_op_openattributes(struct cmcld_job *job, json_t *args);

#endif
