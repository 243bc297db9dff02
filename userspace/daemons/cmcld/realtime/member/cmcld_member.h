/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Drives the membership library: real events in, its actions carried out.
 * Events may be given at any time, also from within an action: they are taken
 * in order, kernel answers first.
 */
#ifndef CMCLD_MEMBER_H
#define CMCLD_MEMBER_H

#include <member/member.h>

#include "cmcld.h"

/* Prepare, with what the disk says. Return: 0, -ENOMEM, -EINVAL, -ENOSPC. */
int cmcld_member_create(struct cmcld *cmcld, const struct member_disk *disk);
void cmcld_member_destroy(struct cmcld *cmcld);

/* It may join and form from here on. */
void cmcld_member_start(struct cmcld *cmcld);

/* cmruncl: form from these nodes (0: from all configured ones). */
void cmcld_member_form(struct cmcld *cmcld, const u16 *nodes, u16 count);
/* Leave; packages are halted already. Who starts over just then stays away. */
void cmcld_member_leave(struct cmcld *cmcld);
/* The purge has ended, and the kernel has disarmed: start over. */
void cmcld_member_purged(struct cmcld *cmcld);

void cmcld_member_message(struct cmcld *cmcld, const struct member_message *message);
void cmcld_member_gasp(struct cmcld *cmcld, const struct core_event *event,
		       const struct core_gasp *words);
void cmcld_member_kernel_event(struct cmcld *cmcld, const struct core_event *event);
void cmcld_member_session(struct cmcld *cmcld, u16 id, bool up);
/* An event without pointers; its time is filled in. */
void cmcld_member_event(struct cmcld *cmcld, struct member_event *event);
void cmcld_member_disk_done(struct cmcld *cmcld, u64 token, int err);
void cmcld_member_generation(struct cmcld *cmcld, u64 generation);
void cmcld_member_arbiter(struct cmcld *cmcld, bool up);
/* Is all done that the membership wanted, and does member_may_update() say yes? */
bool cmcld_member_may_update(const struct cmcld *cmcld);
/* Order a record; at most @length = MEMBER_VALUE_BYTES_MAX bytes. */
void cmcld_member_propose(struct cmcld *cmcld, u32 key, const void *data, u16 length);

/* For calls that only read. */
const struct member *cmcld_member_library(const struct cmcld *cmcld);
/* Tells the membership what decides a tie now; see cmcld_tie_weigh(). */
void cmcld_member_weigh(struct cmcld *cmcld);
/* Out of the cluster for good, as this incarnation. */
bool cmcld_member_left(const struct cmcld *cmcld);
/* Another node has a newer configuration, so this one stays out. */
bool cmcld_member_outdated(const struct cmcld *cmcld);
enum member_phase cmcld_member_phase(const struct cmcld *cmcld);
/* Installed view or NULL. */
const struct core_view *cmcld_member_view(const struct cmcld *cmcld);
u64 cmcld_member_installed_ns(const struct cmcld *cmcld);
bool cmcld_member_waiting(const struct cmcld *cmcld, u16 node, u64 now_ns);
/* Whom does the forming of a cluster wait for? false: nobody. */
bool cmcld_member_awaits(const struct cmcld *cmcld, struct member_awaited *awaited);
/* Is the wait of anybody still running? */
bool cmcld_member_any_waiting(const struct cmcld *cmcld, u64 now_ns);
/* What is left of the full takeover wait when @peer is safe. */
u64 cmcld_member_rest_ns(const struct cmcld *cmcld, const struct core_member *peer);

/* Fill in all but the seed, from cmcld->conf. */
void cmcld_member_config(const struct cmcld *cmcld, struct member_config *config);
/* As member_configure(), with cmcld->conf, and member_bar(). */
int cmcld_member_configure(struct cmcld *cmcld);
int cmcld_member_bar(struct cmcld *cmcld, const u16 *nodes, u16 count);
int cmcld_member_close(struct cmcld *cmcld, const u16 *nodes, u16 count);
void cmcld_member_open(struct cmcld *cmcld);

#endif
