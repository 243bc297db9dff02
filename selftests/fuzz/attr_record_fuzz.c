// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: pure/attr pure/conf kmod/core
/*
 * Any bytes as a record, as a message of another node, and as the file of attributes.  What is
 * taken must encode and decode to the same bytes, and every text of the table must end.
 */

#include <conf/conf_replica.h>

#include "attr_private.h"
#include "must.h"

MUST_AGAIN(attr, record, ATTR_MESSAGE_MAX)
MUST_AGAIN(attr, message, ATTR_MESSAGE_MAX)

static struct attr attr;

static void give(const struct attr_event *event)
{
	struct attr_action action;

	attr_step(&attr, 1, event);
	while (attr_next(&attr, &action))
		if (action.type == ATTR_PROPOSE)
			attr_step(&attr, 1, &(struct attr_event){ ATTR_COMMITTED, .key = action.key,
				  .data = action.data, .length = action.length });
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	const struct core_view view = {
		.epoch = 1, .coordinator = 1, .count = 2,
		.member = { { .id = 1, .incarnation = 1 }, { .id = 2, .incarnation = 2 } },
	};
	u32 run;

	if (!size || size > ATTR_MESSAGE_MAX)
		return 0;
	record_again(data, (u16)size);
	message_again(data, (u16)size);
	attr_init(&attr, 1, 1, 0);
	attr_recall(&attr, data, size);
	attr.used = true;
	attr.open = size % 2;
	give(&(struct attr_event){ ATTR_VIEW, .view = &view });
	give(&(struct attr_event){ ATTR_COMMITTED, .key = ATTR_KEY_FIRST, .data = data,
				   .length = (u16)size });
	give(&(struct attr_event){ ATTR_MESSAGE, .from = 2, .data = data, .length = (u16)size });
	give(&(struct attr_event){ ATTR_TIMER, .ok = true });
	for (u16 n = 0; n < 2; n++) {
		const struct attr_entry *entry = &attr.slot[n].entry;

		must(strchr(attr_value(entry), 0) < entry->text + sizeof(entry->text));
		must(conf_score_read(attr_value(entry)) <= CONF_SCORE_MAX);
		must(conf_replica_role_read(attr_value(entry), &run) < CONF_REPLICA_ROLES);
	}
	return 0;
}
