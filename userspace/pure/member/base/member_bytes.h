/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The common parts of the files of members and arbiters.  They are big-endian. */
#ifndef MEMBER_BYTES_H
#define MEMBER_BYTES_H

#include <bytes/bytes.h>

#include <member/member_message.h>

void member_code_ballot(struct bytes *b, struct member_ballot *ballot);
void member_code_view(struct bytes *b, struct core_view *view);
void member_code_value(struct bytes *b, struct member_value *value);

/* Header: magic, version, length of all, checksum of what follows it. */
#define MEMBER_HEADER_BYTES	24
void member_header_put(struct bytes *to, u32 magic);
void member_header_seal(struct bytes *to);
/* 0, -EINVAL: another kind or version; -EBADMSG: damaged. */
int member_header_get(struct bytes *from, u32 magic);

#endif
