/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What users other than root may have asked of other nodes: see role.h. */
#ifndef CMCLCONFD_ROLE_H
#define CMCLCONFD_ROLE_H

#include "cmclconfd.h"

#include <role/role.h>

/* Is there a role that allows it? @inner: of "cmcld", what is asked of that; or NULL */
bool clconfd_role_given(const char *op, const char *inner);

/**
 * clconfd_role_args - judge a request for another node; from a job, it may wait
 * @self: name of this node
 * Return: its arguments, with the user on whose behalf the other cmcld is asked; NULL: his
 * role does not allow it, @why says what is missing.
 */
json_t *clconfd_role_args(const struct ipc_request *request, const struct conf *conf,
			  const char *self, const char *op, json_t *args,
			  char why[CLCONFD_TEXT_MAX]);

/* Does root ask for himself, or another node? */
bool clconfd_role_is_root(const struct ipc_request *request);

/* Takes out of the result of @job what the user who asks may not read; it may wait. */
void clconfd_role_redact(struct ipc_job *job, const struct conf *conf);

/**
 * clconfd_role_outgoing - the ipc_outgoing_t for other nodes
 * A release up to 0.6 would show quotations to everybody, so only a request with the argument
 * "quotes" gets them.
 */
json_t *clconfd_role_outgoing(void *daemon, const char *op, const json_t *args, json_t *reply);

/**
 * clconfd_role_log - a line in the journal: who asked for a change, and how it ended
 * From a job, it may wait. @what: an operation; those that change nothing, or whose line
 * another daemon writes, have none. @error: 0 or -errno
 */
void clconfd_role_log(const struct ipc_request *request, const char *what, int error);

/* Who asks, behind sudo or su too; from a job. Return: false: nobody but root is known. */
bool clconfd_role_person(const struct ipc_request *request, char *name, size_t size);

/* Operation "nodes": their names, for who may not read the configuration. */
void clconfd_role_nodes(struct ipc_request *request, json_t *args, void *arg);

#endif
