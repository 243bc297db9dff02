/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is known of each configured node, for people: log lines and snapshots. */
#ifndef CMCLD_NODES_H
#define CMCLD_NODES_H

#include <member/member_value.h>

#include "cmcld.h"

int cmcld_nodes_create(struct cmcld *cmcld);
void cmcld_nodes_destroy(struct cmcld *cmcld);

/* A view was installed; @left: who is out since the former one. */
void cmcld_nodes_installed(struct cmcld *cmcld, const struct core_view *view,
			   const struct member_wait *left, u16 left_count);
/* A member has asked to leave: it is halted then, not failed. */
void cmcld_nodes_leaver(struct cmcld *cmcld, u16 id);
/* The takeover wait for an excluded incarnation is over. */
void cmcld_nodes_safe(struct cmcld *cmcld, const struct core_member *peer);
/* Events of the heartbeat. */
void cmcld_nodes_kernel_event(struct cmcld *cmcld, const struct core_event *event);
void cmcld_nodes_connected(struct cmcld *cmcld, u16 id, bool connected);
bool cmcld_nodes_has_session(struct cmcld *cmcld, u16 id);
/* The newest life that is known of the node has left cleanly. Its module may still be heard. */
bool cmcld_nodes_has_left(struct cmcld *cmcld, u16 id);
/* A node has announced @features (net/feature.h) and its @version. */
void cmcld_nodes_features(struct cmcld *cmcld, u16 id, u32 features, const char *version);
bool cmcld_nodes_has(struct cmcld *cmcld, u16 id, u32 features);
/* A node gets no session, because its @version is too old. */
void cmcld_nodes_refuse(struct cmcld *cmcld, u16 id, const char *version);
/* Such a node is heard. */
bool cmcld_nodes_is_too_old(struct cmcld *cmcld, u16 id);
/* Such a node is a member, so that this one cannot join. Return: false: none is. */
bool cmcld_nodes_waits(struct cmcld *cmcld, struct cmcld_wait *wait);

/* MEMBER_PEER_* of a heartbeat event. */
u32 cmcld_nodes_flags(const struct core_event *event);

/* Fill the nodes of a snapshot whose view is filled already. */
void cmcld_nodes_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

/* cmcld->conf has replaced @old. */
void cmcld_nodes_configure(struct cmcld *cmcld, const struct conf *old);
/* Bit p: heartbeat path p to this node is up. */
u8 cmcld_nodes_paths_up(struct cmcld *cmcld, u16 id);

#endif
