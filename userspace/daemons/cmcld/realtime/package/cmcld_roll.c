// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_roll.h"

#include <stdlib.h>

#include <bytes/bytes.h>
#include <pkg/pkg_roll.h>

#include "cmcld_member.h"
#include "cmcld_pkg.h"

/* A message has QUESTION or an enum pkg_roll_answer, then the number of the roll call. */
#define QUESTION	0
#define MESSAGE_BYTES	(1 + sizeof(u64))

/* The question of one node. @asked_ns: 0 unless it waits for a probe of the arbiter. */
struct cmcld_roll {
	u64 number, asked_ns;
};

static void message_send(struct cmcld *cmcld, u16 to, u8 kind, u64 number)
{
	u8 bytes[MESSAGE_BYTES] = { kind };

	bytes_store(bytes + 1, number, sizeof(number), BYTES_BIG);
	cmcld_session_send(cmcld->session, to, NET_SESSION_ROLL, bytes, sizeof(bytes));
}

static void answer_give(struct cmcld *cmcld, u16 to, enum pkg_roll_answer answer)
{
	u64 number = cmcld->rolls[to].number;

	if (to == cmcld->self)
		pkg_roll_take(cmcld_pkg_library(cmcld), number, to, answer);
	else
		message_send(cmcld, to, answer, number);
}

bool cmcld_roll_provable(struct cmcld *cmcld)
{
	const struct core_view *view = cmcld_member_view(cmcld);

	if (!view || !core_view_by_power(view))
		return false;
	if (conf_node_by_id(cmcld->conf, cmcld->self)->fence_count &&
	    member_power_partner_drilled(cmcld_member_library(cmcld)))
		return true;
	return cmcld_kernel_has_words(cmcld->kernel,
				      view->member[view->member[0].id == cmcld->self].id);
}

static void question_take(struct cmcld *cmcld, u16 from, u64 number)
{
	const struct core_view *view = cmcld_member_view(cmcld);

	if (!view || cmcld_member_left(cmcld))
		return;
	cmcld->rolls[from] = (struct cmcld_roll){ .number = number };
	answer_give(cmcld, from, PKG_ROLL_PRESENT);
	if (cmcld_roll_provable(cmcld))
		answer_give(cmcld, from, PKG_ROLL_ARBITER);
	if (!core_view_arbiter(view) || view->count % 2)
		return;
	cmcld->rolls[from].asked_ns = base_clock_ns();
	/* The answer to this query arrives before that to the probe. */
	cmcld_member_event(cmcld, &(struct member_event){ .type = MEMBER_EVENT_ARBITER_CHECK });
	cmcld_session_probe(cmcld->session);
}

void cmcld_roll_probed(struct cmcld *cmcld)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	bool own = false;

	if (!view || cmcld->qs.state != NET_QS_UP || cmcld->qs.arbiter != view->arbiter ||
	    member_arbiter_refusal(cmcld_member_library(cmcld)))
		return;
	for (u16 i = 0; i < view->count; i++) {
		u16 id = view->member[i].id;
		struct cmcld_roll *roll = &cmcld->rolls[id];

		if (!roll->asked_ns || cmcld->qs.probed_ns < roll->asked_ns)
			continue;
		roll->asked_ns = 0;
		answer_give(cmcld, id, PKG_ROLL_ARBITER);
		own |= id == cmcld->self;
	}
	if (own)
		cmcld_pkg_event(cmcld, &(struct pkg_event){ .type = PKG_TIMER });
}

void cmcld_roll_send(struct cmcld *cmcld)
{
	u64 number = pkg_roll_next(cmcld_pkg_library(cmcld));
	const struct core_view *view = number ? cmcld_member_view(cmcld) : NULL;

	for (u16 i = 0; view && i < view->count; i++) {
		u16 id = view->member[i].id;

		if (id == cmcld->self)
			question_take(cmcld, id, number);
		else
			message_send(cmcld, id, QUESTION, number);
	}
}

void cmcld_roll_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size)
{
	struct bytes from = bytes_reader(data, size, BYTES_BIG);
	u64 kind = bytes_number(&from, 0, 1);
	u64 number = bytes_number(&from, 0, sizeof(number));

	if (from.bad || kind > PKG_ROLL_ARBITER || peer > CORE_NODE_ID_MAX)
		return;
	if (kind == QUESTION) {
		question_take(cmcld, peer, number);
		return;
	}
	pkg_roll_take(cmcld_pkg_library(cmcld), number, peer, (enum pkg_roll_answer)kind);
	cmcld_pkg_event(cmcld, &(struct pkg_event){ .type = PKG_TIMER });
}

int cmcld_roll_create(struct cmcld *cmcld)
{
	cmcld->rolls = calloc(CORE_NODE_ID_MAX + 1, sizeof(*cmcld->rolls));
	if (!cmcld->rolls)
		return -ENOMEM;
	pkg_roll_enable(cmcld_pkg_library(cmcld));
	return 0;
}

void cmcld_roll_destroy(struct cmcld *cmcld)
{
	free(cmcld->rolls);
	cmcld->rolls = NULL;
}
