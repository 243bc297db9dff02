/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Texts leave this daemon without the secrets of the installed configuration.  That includes what
 * an earlier release has stored, and what a node that runs one sends.  Context: any thread.
 */
#ifndef CMCLCONFD_SECRET_H
#define CMCLCONFD_SECRET_H

#include "cmclconfd.h"

struct secrets;

/* As secrets_hide_json(), but it takes over @value. */
json_t *clconfd_secrets_hide(const struct clconfd *daemon, json_t *value);

/* Adds the secrets of the configurations in the history, for a text that a package has written. */
void clconfd_secrets_add_former(const struct clconfd *daemon, struct secrets *secrets);

/* The ipc_outgoing_t of the local and the remote server. */
json_t *clconfd_secrets_outgoing(void *daemon, const char *op, const json_t *args, json_t *reply);

#endif
