/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks the other nodes' fence devices, and uses them for the membership (rules 31 and 32). */
#ifndef CMCLD_POWER_H
#define CMCLD_POWER_H

#include <member/member.h>

#include "cmcld.h"

/* @socket: for fence_ask(); it outlives the thread. @proofs: may be NULL. Return: 0 or -errno. */
int cmcld_power_create(struct cmcld *cmcld, const char *socket, const char *proofs);
void cmcld_power_destroy(struct cmcld *cmcld);
/* At the start, and after the membership has taken over a new cmcld->conf. */
void cmcld_power_configure(struct cmcld *cmcld);

/* Events of the heartbeat. */
void cmcld_power_kernel_event(struct cmcld *cmcld, const struct core_event *event);
/* MEMBER_ACTION_POWER_OFF */
void cmcld_power_off(struct cmcld *cmcld, const struct member_request *request);
/* CMCLD_OP_POWERED_OFF */
void cmcld_power_request(struct cmcld *cmcld, const struct cmcld_request *request);

void cmcld_power_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

#endif
