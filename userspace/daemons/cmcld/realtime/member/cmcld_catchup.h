/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Until it is a member, this node asks the others for a newer configuration: at its start,
 * every ten seconds, and when pure/member says so (membership.rst, rule 13). With a
 * newer one cmcld starts again; if that lacks this node, cmcld ends.
 */
#ifndef CMCLD_CATCHUP_H
#define CMCLD_CATCHUP_H

#include "cmcld.h"

/* @socket: of cmclconfd; NULL: nobody is asked. Before the membership is created. */
int cmcld_catchup_create(struct cmcld *cmcld, const char *socket);
void cmcld_catchup_destroy(struct cmcld *cmcld);

/* MEMBER_ACTION_ASK_GENERATION. */
void cmcld_catchup_ask(struct cmcld *cmcld);

/* May the node begin to take part? It waits some seconds for the first answer. */
bool cmcld_catchup_allows(const struct cmcld *cmcld, u64 now_ns);

/* What keeps it out. Return: false: nothing. */
bool cmcld_catchup_waits(const struct cmcld *cmcld, struct cmcld_wait *wait);

#endif
