/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Dependencies and capacities let a command for one package halt, move or start others.  A user
 * whose role covers only some packages gets a preview first, and needs the role for all it affects.
 */
#ifndef CMCLD_GUARD_H
#define CMCLD_GUARD_H

#include "cmcld_job.h"

/* As cmcld_job_ask() for a request about a package, or ends @job with EACCES.  @args: borrowed. */
void cmcld_guard_ask(struct cmcld_job *job, json_t *args, struct cmcld_request *request,
		     cmcld_job_next_fn next);

/* The same with a preview for every user: its refusal is the answer. */
void cmcld_guard_preview(struct cmcld_job *job, json_t *args, const struct cmcld_request *request,
			 cmcld_job_next_fn next);

#endif
