// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: pure/hold kmod/core
/*
 * Any bytes as the record of a hold (first byte even) or as a message of another node.
 * What is taken must encode and decode to the same bytes; pure/hold must live with it, and
 * still give out another thing.
 */

#include "hold_record.h"
#include "must.h"

#define SELF	1
#define OTHER	2

static bool granted;

MUST_AGAIN(hold, record, HOLD_MESSAGE_MAX)
MUST_AGAIN(hold, message, HOLD_MESSAGE_MAX)

static void give(struct hold *hold, u64 now_ns, const struct hold_event *event)
{
	struct hold_event committed = { .type = HOLD_COMMITTED };
	struct hold_status status;
	struct hold_action action;

	hold_step(hold, now_ns, event);
	while (hold_next(hold, &action)) {
		granted |= action.type == HOLD_RESULT && action.result == HOLD_DONE;
		if (action.type != HOLD_PROPOSE)
			continue;
		committed.committed.key = action.key;
		committed.committed.data = action.data;
		committed.committed.length = action.length;
		hold_step(hold, now_ns, &committed);
	}
	for (u16 n = 0; n < HOLD_SLOTS; n++)
		if (hold_status_get(hold, n, &status))
			must(status.node && *status.thing.id);
}

static struct hold *begin(void)
{
	static struct hold *hold;
	struct core_view view = { .epoch = 1, .coordinator = SELF, .count = 2 };
	const struct hold_event event = { .type = HOLD_VIEW, .view = &view, .no_waits = true };

	if (!hold)
		hold = malloc(hold_size());
	must(hold);
	view.member[0] = (struct core_member){ .id = SELF, .incarnation = 11 };
	view.member[1] = (struct core_member){ .id = OTHER, .incarnation = 22 };
	view.hash = core_view_hash(&view);
	hold_init(hold, SELF, 11, CORE_NS_PER_S);
	give(hold, 1, &event);
	return hold;
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	const struct hold_thing thing = { .kind = HOLD_TAPE, .id = "nobody else's" };
	struct hold_event event = { .type = HOLD_COMMITTED };
	struct hold *hold;

	if (size < 2 || size > HOLD_MESSAGE_MAX)
		return 0;
	hold = begin();
	if (data[0] & 1) {
		message_again(data + 1, (u16)(size - 1));
		event.type = HOLD_MESSAGE;
		event.message.from = OTHER;
		event.message.data = data + 1;
		event.message.length = (u16)(size - 1);
	} else {
		record_again(data + 1, (u16)(size - 1));
		event.committed.key = HOLD_KEY_FIRST;
		event.committed.data = data + 1;
		event.committed.length = (u16)(size - 1);
	}
	give(hold, 2, &event);
	event = (struct hold_event){ .type = HOLD_ASK, .ask = { .id = 1, .thing = &thing } };
	granted = false;
	give(hold, 3, &event);
	for (u64 now_ns = CORE_NS_PER_S; now_ns < 4 * CORE_NS_PER_S; now_ns += CORE_NS_PER_S) {
		event = (struct hold_event){ .type = HOLD_TIMER, .may_update = true };
		give(hold, now_ns, &event);
	}
	must(granted);
	return 0;
}
