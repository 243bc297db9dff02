/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Maintenance mode and detached packages at the local socket. */
#ifndef CMCLD_OPS_MANUAL_H
#define CMCLD_OPS_MANUAL_H

#include "cmcld_job.h"

/* Fills @manual from the operation and its arguments.  Return: false if the job has ended. */
bool cmcld_manual_read(struct cmcld_job *job, const json_t *args, struct pkg_manual *manual);

/* "detach" {leave?}: detach this node's packages; a second request with @leave then leaves. */
void cmcld_op_detach(struct cmcld_job *job, json_t *args);

/* Adds to a package's status that the cluster leaves it alone, if so.  Return: @json. */
json_t *cmcld_manual_of_package(const struct cmcld_snapshot *snapshot, int index, json_t *json);

#endif
