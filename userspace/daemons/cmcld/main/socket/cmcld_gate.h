/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The gate of the local socket: finds out who asks, before anybody judges it.  A user's
 * name is needed only where the configuration names users; while it is looked up, his
 * request waits, and nobody else does.
 */
#ifndef CMCLD_GATE_H
#define CMCLD_GATE_H

#include <systemd/sd-event.h>
#include <ipc/ipc.h>

#include "cmcld_config.h"
#include "cmcld_who.h"

struct cmcld_gate;

/* He is known: @request is to be judged and answered. */
typedef void (*cmcld_gate_pass_fn)(void *arg, struct ipc_request *request, json_t *args,
				   const struct cmcld_who *who);

/**
 * struct cmcld_gate_config
 * @lookup: of names; NULL: the system's
 * @patience_ns: a name that takes longer is given up for this request
 */
struct cmcld_gate_config {
	sd_event *event;
	const struct cmcld_config *config;
	cmcld_users_lookup_fn lookup;
	u64 patience_ns;
	cmcld_gate_pass_fn pass;
	void *arg;
};

/* Return: 0 or -errno. */
int cmcld_gate_create(const struct cmcld_gate_config *config, struct cmcld_gate **gate);
void cmcld_gate_destroy(struct cmcld_gate *gate);

void cmcld_gate_ask(struct cmcld_gate *gate, struct ipc_request *request, json_t *args);

#endif
