// SPDX-License-Identifier: GPL-2.0-or-later
#include <bytes/bytes_sum.h>

#include "member_bytes.h"

#define FORMAT_VERSION	1u

void member_code_ballot(struct bytes *b, struct member_ballot *ballot)
{
	BYTES_FIELD(b, ballot->counter, 8);
	BYTES_FIELD(b, ballot->node, 2);
}

void member_code_view(struct bytes *b, struct core_view *view)
{
	core_assert(view->count <= CORE_VIEW_MEMBERS_MAX);
	BYTES_FIELD(b, view->count, 2);
	bytes_require(b, view->count <= CORE_VIEW_MEMBERS_MAX);
	if (b->bad)
		view->count = 0;
	if (!view->count)
		return;
	BYTES_FIELD(b, view->epoch, 8);
	BYTES_FIELD(b, view->hash, 8);
	BYTES_FIELD(b, view->arbiter, 8);
	BYTES_FIELD(b, view->state, 8);
	BYTES_FIELD(b, view->coordinator, 2);
	for (u16 i = 0; i < view->count; i++) {
		BYTES_FIELD(b, view->member[i].id, 2);
		BYTES_FIELD(b, view->member[i].incarnation, 8);
	}
	if (!b->out)
		bytes_require(b, !core_view_check(view));
}

void member_code_value(struct bytes *b, struct member_value *value)
{
	member_code_ballot(b, &value->ballot);
	BYTES_FIELD(b, value->formed, 1);
	member_code_view(b, &value->view);
	bytes_require(b, value->ballot.counter && value->ballot.node && value->view.count);
}

void member_header_put(struct bytes *to, u32 magic)
{
	bytes_constant(to, magic, 4);
	bytes_constant(to, FORMAT_VERSION, 4);
	bytes_skip(to, MEMBER_HEADER_BYTES - 8);
}

void member_header_seal(struct bytes *to)
{
	struct bytes file = bytes_writer(to->out, to->at, BYTES_BIG);

	bytes_skip(&file, 8);
	bytes_constant(&file, file.size, 8);
	bytes_checksum(&file);
}

int member_header_get(struct bytes *from, u32 magic)
{
	bytes_constant(from, magic, 4);
	bytes_constant(from, FORMAT_VERSION, 4);
	if (from->bad)
		return -EINVAL;
	bytes_constant(from, from->size, 8);
	bytes_checksum(from);
	return from->bad ? -EBADMSG : 0;
}
