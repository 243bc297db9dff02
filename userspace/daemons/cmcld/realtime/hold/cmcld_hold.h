/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Drives pure/hold: real events in, its actions carried out; what people are told. */
#ifndef CMCLD_HOLD_H
#define CMCLD_HOLD_H

#include <member/member.h>

#include "cmcld.h"

/* Return: 0, -ENOMEM, -ENOSPC. */
int cmcld_hold_create(struct cmcld *cmcld);
void cmcld_hold_destroy(struct cmcld *cmcld);

/* From the membership (cmcld_records.h): contract of hold.h, points 1 to 4. */
void cmcld_hold_committed(struct cmcld *cmcld, const struct member_record *record);
void cmcld_hold_failed(struct cmcld *cmcld, u32 key);
void cmcld_hold_view(struct cmcld *cmcld, const struct core_view *view,
		     const struct member_wait *left, u16 left_count);
void cmcld_hold_safe(struct cmcld *cmcld, const struct core_member *peer);

/* From another node, by a session. */
void cmcld_hold_message(struct cmcld *cmcld, u16 from, const void *data, size_t size);

/* Requests HOLD and RELEASE, while there is room; their answers go to cmcld_admin. */
bool cmcld_hold_room(const struct cmcld *cmcld);
void cmcld_hold_ask(struct cmcld *cmcld, const struct cmcld_request *request);
void cmcld_hold_cancel(struct cmcld *cmcld, u64 id);

const struct hold *cmcld_hold_library(const struct cmcld *cmcld);
void cmcld_hold_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

/* cmcld->conf is another one. */
void cmcld_hold_configure(struct cmcld *cmcld);
/* As hold_solo_allow(); from the loop. */
void cmcld_hold_solo_allow(struct cmcld *cmcld, bool allow);
/* As hold_no_quorum(). */
void cmcld_hold_no_quorum(struct cmcld *cmcld);

#endif
