/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Drives the table of attributes (attr/attr.h), and keeps its file. */
#ifndef CMCLD_ATTR_H
#define CMCLD_ATTR_H

#include <member/member.h>

#include "cmcld.h"

/* @path: of the file; NULL: nothing is saved. */
int cmcld_attr_create(struct cmcld *cmcld, const char *path);
void cmcld_attr_destroy(struct cmcld *cmcld);
/* After the package manager has taken over a new configuration. */
void cmcld_attr_configure(struct cmcld *cmcld);

/* As struct cmcld_consumer has them. */
void cmcld_attr_committed(struct cmcld *cmcld, const struct member_record *record);
void cmcld_attr_failed(struct cmcld *cmcld, u32 key);
void cmcld_attr_view(struct cmcld *cmcld, const struct core_view *view,
		     const struct member_wait *left, u16 left_count);
void cmcld_attr_message(struct cmcld *cmcld, u16 from, const void *data, size_t size);

void cmcld_attr_request(struct cmcld *cmcld, const struct cmcld_request *request);
void cmcld_attr_cancel(struct cmcld *cmcld, u64 id);
void cmcld_attr_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

#endif
