/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is asked for, checked before anything is begun. */
#ifndef CMCLD_ASKED_H
#define CMCLD_ASKED_H

#include "cmcld_job.h"

/**
 * struct cmcld_asked
 * @args: borrowed
 * @preview: only what would happen is asked for
 * @what: for the log, "": nothing that changes the cluster
 */
struct cmcld_asked {
	const struct cmcld_job_op *op;
	json_t *args;
	bool preview;
	char what[CMCLD_WHAT_MAX];
};

#define CMCLD_ASKED_ERROR_MAX	ROLE_WHY_MAX

struct cmcld_asker {
	const struct conf *conf;
	const struct cmcld_who *who;
	bool peer;			/* another node asks */
};

/**
 * cmcld_asked_read - @op and @args as they came
 * A preview is asked for with "preview": true in the arguments, or with the operation
 * "preview" {"op", "args"}.
 * Return: 0, or a positive errno with @error; EACCES: his role does not allow it.
 */
int cmcld_asked_read(struct cmcld_asked *asked, const struct cmcld_job_op *ops,
		     const struct cmcld_asker *asker, const char *op, json_t *args,
		     char error[CMCLD_ASKED_ERROR_MAX]);

#endif
